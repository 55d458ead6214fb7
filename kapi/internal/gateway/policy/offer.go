package policy

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/auth"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// This file decides which versions a gateway offers: those that its policy can judge, and that its broker has too.

var (
	errNotConfinable    = errors.New("it could get past Gateway.Allow and Gateway.Tenant")
	errIDsNotConfinable = errors.New("it relies on topic IDs, which could get past Gateway.Allow and Gateway.Tenant")
	errUsesTopicIDs     = errors.New("it relies on topic IDs, which a check of names would miss (see Gateway.TopicIDs)")
)

// A Policy describes the code that judges a gateway's requests.
type Policy struct {
	TopicIDs bool // Gateway.TopicIDs
	Inspects bool // it has Gateway.Inspect
	Confines bool // it has Gateway.Allow or Gateway.Tenant
	Handlers Handlers
}

// Handlers are the APIs that a gateway serves.
type Handlers interface {
	// Handler returns a request of the type that the gateway decodes for an API, or nil, and whether the program handles it.
	Handler(key kafka.Key) (req kwire.Message, isHandled bool)
}

// WantsNames reports whether the program may judge the requests of an API by the names of their topics.
func (p Policy) WantsNames(key kafka.Key) bool {
	switch {
	case p.TopicIDs || auth.IsPublic(key):
		return false
	case p.Inspects || p.Confines:
		return true
	case key == kafka.KeyShareGroupHeartbeat || key == kafka.KeyShareFetch || key == kafka.KeyShareAcknowledge:
		// They stand or fall together, and are another way to fetch.
		return p.handles(kafka.KeyFetch) || p.handles(kafka.KeyShareFetch) || p.handles(kafka.KeyShareAcknowledge)
	}
	return p.handles(key)
}

func (p Policy) handles(key kafka.Key) bool {
	_, isHandled := p.Handlers.Handler(key)
	return isHandled
}

// LastVersion returns the highest version of an API that the policy can judge, or -1, and why.
func (p Policy) LastVersion(key kafka.Key) (last int16, why error) {
	if !p.WantsNames(key) {
		return math.MaxInt16, nil
	}

	req, _ := p.Handlers.Handler(key)
	if p.Confines && (req == nil || apis.BelongsTo(req, key)) {
		return lastConfinable(key), errNotConfinable
	}
	return LastWithNames(key, req), errUsesTopicIDs
}

// LastWithNames returns the version before the first in which req has only the IDs of its topics. req may be nil.
func LastWithNames(key kafka.Key, req kwire.Message) int16 {
	switch {
	case req == nil || !apis.BelongsTo(req, key): // only its handler knows what its IDs mean
	case key == kafka.KeyMetadata || key == kafka.KeyConsumerGroupHeartbeat: // their IDs lead to no records
	case key == kafka.KeyDeleteTopics: // see CheckIDs
	default:
		if schema, err := kreflect.Of(req); err == nil {
			return lastWithoutTopicID(schema.Body)
		}
	}
	return math.MaxInt16
}

// CheckIDs refuses the requests in which IDs do not depend on the version. A share consumer could not fetch
// anyway, but hiding its first request too would tell the log nothing.
func (p Policy) CheckIDs(key kafka.Key, req kwire.Message) error {
	usesIDs := key == kafka.KeyShareGroupHeartbeat || key == kafka.KeyDeleteTopics && HasTopicIDs(req)
	if !usesIDs || !p.WantsNames(key) {
		return nil
	}

	why := errUsesTopicIDs
	if p.Confines { // TopicIDs is no way out
		why = errIDsNotConfinable
	}
	return fmt.Errorf("%v request refused, because %w: %w", key, why, kerror.UnsupportedVersion.Err())
}

// lastWithoutTopicID returns the version before the first in which s has a topic's ID.
func lastWithoutTopicID(s *kreflect.Struct) int16 {
	last := int16(math.MaxInt16)
	for _, f := range s.Fields {
		if f.Struct != nil {
			last = min(last, lastWithoutTopicID(f.Struct))
		} else if isTopicID(f, s) && !f.Versions.Empty() {
			last = min(last, f.Versions.Low-1)
		}
	}
	return last
}

// isTopicID also recognizes a field of s that a fork has renamed, if it takes the place of a topic's name.
func isTopicID(f *kreflect.Field, s *kreflect.Struct) bool {
	return f.Name == "TopicId" || f.Kind == kreflect.UUID && slices.ContainsFunc(s.Fields, func(name *kreflect.Field) bool {
		return name.Entity == kreflect.TopicName && name.Versions.High == f.Versions.Low-1
	})
}
