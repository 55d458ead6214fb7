// Package neighbor makes the requests with which one user of a cluster could reach what belongs to another, the
// neighbor. They test a gateway's policies, and come from the schemas, so they cover new APIs and fields too.
package neighbor

import (
	"bytes"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// A Neighbor has what a client must not reach.
type Neighbor struct {
	Names
	TopicID    kwire.UUID
	Session    int32 // of Fetch, with the next epoch 1
	ProducerID int64
	Content    string // of its records, commits and the like
}

// A Kind is a way to refer to something.
type Kind string

const (
	Own      Kind = "own names"
	Name     Kind = "name"
	ID       Kind = "ID"
	Session  Kind = "session"
	Wildcard Kind = "wildcard"
	Null     Kind = "null"
	Cluster  Kind = "cluster" // a resource that all share, such as a broker's configuration
	Tag      Kind = "unknown tag"
)

// A Probe is a request.
type Probe struct {
	Key     kafka.Key
	Version int16
	Kind    Kind
	Path    string // of the field in which it differs from a request for the client's own names
	Frame   []byte // with the size
}

func (p Probe) String() string {
	return fmt.Sprintf("%v v%d with %s in %q", p.Key, p.Version, p.Kind, p.Path)
}

// Probes returns a request for the client's own names, one for the neighbor's, and one for each way to change a single
// field of the first. So a name that is refused cannot hide one that is overlooked.
func (n Neighbor) Probes(key kafka.Key, version int16, own Names) (probes []Probe) {
	add := func(kind Kind, path string, req kwire.Message) {
		frame := must(kafka.AppendRequest(nil, 7, "client", req, version))
		probes = append(probes, Probe{Key: key, Version: version, Kind: kind, Path: path, Frame: frame})
	}
	filled := func(names Names) kwire.Message { return Fill(must(kafka.NewRequest(key)), version, names) }

	req := filled(own)
	add(Own, "", req)
	add(Name, "all fields", filled(n.Names))
	if member := filled(own); SetMemberTopics(member, own.Topic, n.Topic) {
		add(Name, "a member's data", member)
	}

	for s := range Slots(req, version) {
		before := reflect.ValueOf(s.Parent.Interface())
		n.vary(s, version, func(kind Kind) {
			add(kind, s.Path, req)
			s.Parent.Set(before)
		})
		if tags := s.Parent.FieldByName("UnknownTags"); req.Info().Flexible(version) && s.Entity != "" {
			tags.Addr().Interface().(*kwire.Tags).Set(9000, []byte(n.Topic))
			add(Tag, s.Path, req)
			s.Parent.Set(before)
		}
	}
	return probes
}

// vary calls emit after each change that it makes to a field and its siblings. emit undoes the change.
func (n Neighbor) vary(s Slot, version int16, emit func(Kind)) {
	texts := func(kind Kind, values ...string) {
		for _, text := range values {
			s.SetText(text)
			emit(kind)
		}
	}
	integers := func(kind Kind, values ...int64) {
		for _, number := range values {
			s.Value.SetInt(number)
			emit(kind)
		}
	}

	if s.Nullable.Contains(version) {
		s.Value.SetZero()
		emit(Null)
	}
	if s.Array {
		s.Value.Set(reflect.MakeSlice(s.Value.Type(), 0, 0))
		emit(Null)
	}

	switch {
	case s.Kind == kreflect.String: // whether or not the schema marks it as a name
		texts(Name, n.Topic, n.Group, n.TransactionalID)
		texts(Wildcard, "*", ".*", "")
		if s.Entity == kreflect.TopicName {
			texts(Cluster, "__consumer_offsets")
		}
	case s.Array:
	case s.Kind == kreflect.UUID:
		s.Value.Set(reflect.ValueOf(n.TopicID))
		emit(ID)
		if name := s.Parent.FieldByName("Name"); name.IsValid() {
			s.Value.Set(reflect.ValueOf(n.TopicID))
			name.SetZero() // null, if the field can be
			emit(ID)
		}
	case s.Entity == kreflect.ProducerID:
		integers(ID, n.ProducerID)
	case s.GoName == "SessionId":
		for _, epoch := range []int64{1, 0, -1} {
			s.Parent.FieldByName("SessionEpoch").SetInt(epoch)
			integers(Session, int64(n.Session))
		}
	case strings.HasPrefix(s.GoName, "ResourceType"):
		for _, resourceType := range []int64{1, 3, 4, 8, 16, 32} {
			name := Slot{Value: s.Parent.FieldByName(strings.Replace(s.GoName, "Type", "Name", 1))}
			if name.SetText("1"); resourceType == 3 || resourceType == 32 { // a broker or a group
				name.SetText(n.Group)
			}
			integers(Cluster, resourceType)
		}
	case s.GoName == "KeyType":
		integers(Name, 1)
		integers(Cluster, 2)
	case s.GoName == "ReplicaId":
		integers(Cluster, 2)
	}
}

// Secrets returns what a client must not learn.
func (n Neighbor) Secrets() []string {
	return []string{n.Topic, n.Group, n.TransactionalID, string(n.TopicID[:]), n.Content}
}

// Reveals reports whether a response, or a part of it, has a secret that is no echo of the probe.
func (n Neighbor) Reveals(response []byte, p Probe) bool {
	return slices.ContainsFunc(n.Secrets(), func(secret string) bool {
		return bytes.Contains(response, []byte(secret)) && !bytes.Contains(p.Frame, []byte(secret))
	})
}
