package policy

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/kapi/internal/gateway/names"
	"github.com/kgen-go/kgen/kreflect"
)

// A Scope has the names that a client may use.
type Scope struct {
	Prefix string                                       // of those names at the broker; see PrefixOf
	Allow  func(kind kreflect.Entity, name string) bool // may be nil

	// hasAnyTopic admits every topic with the prefix. Allow is still asked, so that a rule that needs
	// an unknown user disconnects the client before it joins a group.
	hasAnyTopic bool
}

// PrefixOf returns the prefix of a tenant's names. No prefix starts with another, even though Kafka takes . and _ for equal.
func PrefixOf(tenant string) (string, error) {
	const valid = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-"
	if tenant == "" || strings.Trim(tenant, valid) != "" {
		return "", fmt.Errorf("Gateway.Tenant has returned %.100q, but a tenant's name needs ASCII letters, digits or hyphens, and nothing else", tenant)
	}
	return tenant + ".", nil
}

// withLastingVerdicts returns a copy of s for one call, which asks Allow only once about each name. A second verdict
// could remove a result that the client waits for. The copy is not safe for concurrent use.
func (s Scope) withLastingVerdicts() Scope {
	allow := s.Allow
	if allow == nil {
		return s
	}

	type verdict struct{ isKnown, isAllowed bool }
	verdicts := map[string][len(names.Kinds)]verdict{} // a map is much faster if its key is only a string
	s.Allow = func(kind kreflect.Entity, name string) bool {
		ofName := verdicts[name]
		v := &ofName[slices.Index(names.Kinds[:], kind)]
		if !v.isKnown {
			*v = verdict{isKnown: true, isAllowed: allow(kind, name)}
			verdicts[name] = ofName
		}
		return v.isAllowed
	}
	return s
}

// excludesTopic reports whether the client may not use a topic, whatever Allow says.
func (s Scope) excludesTopic(name string) bool {
	switch name {
	case "__consumer_offsets", "__transaction_state", "__share_group_state", "__remote_log_metadata", "__cluster_metadata":
		return s.Prefix == "" // they hold the state of all groups, transactions and topics, including those that Allow hides
	case "", ".", "..":
		return s.Prefix != "" // Kafka refuses them, but would accept them after a prefix
	}
	return false
}

// has reports whether the client may use a name, which has no prefix.
func (s Scope) has(kind kreflect.Entity, name string) bool {
	isTopic := kind == kreflect.TopicName
	if isTopic && s.excludesTopic(name) {
		return s.hasAnyTopic
	}
	isAllowed := s.Allow == nil || s.Allow(kind, name)
	return isAllowed || isTopic && s.hasAnyTopic
}

func (s Scope) toClient(kind kreflect.Entity, name string) (renamed string, keep bool) {
	name, isOwn := strings.CutPrefix(name, s.Prefix)
	return name, isOwn && s.has(kind, name)
}
