package gateway_test

import (
	"bytes"
	"errors"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/neighbor"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// The client red shares a cluster with blue. conformance/proxies sends the same requests to a real broker.
var (
	redNames = neighbor.Names{Topic: "orders", Group: "readers", TransactionalID: "writer"}
	blue     = neighbor.Neighbor{
		Names:      neighbor.Names{Topic: "blue.plans", Group: "blue.board", TransactionalID: "blue.merger"},
		TopicID:    kwire.UUID([]byte("blue's topic ID!")),
		Session:    4242,
		ProducerID: 4343,
		Content:    "blue's content",
	}
)

// A sharedBroker checks no rights, and is worse than Kafka: it serves all APIs, knows an unknown tag, and adds blue
// to every list of names in a response.
type sharedBroker struct {
	own   neighbor.Names // red's, as the broker knows them
	inert []string

	membersAreFree bool // to exchange blue's topic in JoinGroup and SyncGroup, as they are behind Allow

	mu      sync.Mutex
	arrived bool // since the last take
	touched bool // blue's state
}

func (b *sharedBroker) take() (arrived, touched bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	arrived, touched, b.arrived, b.touched = b.arrived, b.touched, false, false
	return arrived, touched
}

func (b *sharedBroker) respond(h *Header, req kwire.Message) kwire.Message {
	key, version := kafka.Key(h.RequestApiKey), h.RequestApiVersion
	touches := b.touchesBlue(key, req, version)
	b.mu.Lock()
	defer b.mu.Unlock()
	b.arrived, b.touched = true, b.touched || touches

	if hasOtherProtocol(req, version) { // Kafka keeps such a member out of a consumer group
		resp := Must(kafka.NewResponse(key))
		kreflect.ErrorResponse(resp, req, version, kerror.InconsistentGroupProtocol)
		return resp
	}
	resp := withBlue(key, version, b.own)
	if b.membersAreFree && (key == kafka.KeyJoinGroup || key == kafka.KeySyncGroup) {
		neighbor.SetMemberTopics(resp, b.own.Topic)
	}
	for s := range neighbor.Slots(resp, version) {
		if touches && s.GoName == "ErrorMessage" {
			s.SetText("It conflicts with " + blue.Content)
		}
	}
	return resp
}

func hasOtherProtocol(req kwire.Message, version int16) bool {
	return slices.ContainsFunc(slices.Collect(neighbor.Slots(req, version)), func(s neighbor.Slot) bool {
		return s.GoName == "ProtocolType" && s.Texts() != nil && s.Texts()[0] != "consumer"
	})
}

// touchesBlue reports whether a broker would apply a request to anything of blue's, other than to list it.
func (b *sharedBroker) touchesBlue(key kafka.Key, req kwire.Message, version int16) bool {
	for data := range kapi.Embedded(req) {
		if !b.membersAreFree && bytes.Contains(*data.Bytes, []byte("\x00\x0a"+blue.Topic)) {
			return true
		}
	}
	for s := range neighbor.Slots(req, version) {
		if tags := s.Parent.FieldByName("UnknownTags"); tags.IsValid() && !tags.IsZero() {
			return true
		}
		if reachesBlue(key, s) && entryFor(b.inert, key, s) == "" {
			return true
		}
	}
	return false
}

func reachesBlue(key kafka.Key, s neighbor.Slot) bool {
	has := func(texts ...string) bool {
		return slices.ContainsFunc(s.Texts(), func(text string) bool { return slices.Contains(texts, text) })
	}
	switch {
	case has(blue.Topic, blue.Group, blue.TransactionalID, "__consumer_offsets"):
		return true
	case strings.HasSuffix(s.GoName, "Regex") || strings.HasSuffix(s.GoName, "Pattern"):
		return has(".*")
	case strings.HasSuffix(key.String(), "Acls") && strings.HasPrefix(s.GoName, "ResourceName"):
		return has("*") || s.Texts() == nil
	case s.Struct != nil && s.Array: // null means all topics
		return s.Value.IsNil() && (key == kafka.KeyElectLeaders || key == kafka.KeyDescribeLogDirs)
	case s.Array:
		return false
	case s.Kind == kreflect.UUID:
		return s.Value.Interface() == blue.TopicID
	case s.GoName == "SessionId":
		return s.Value.Int() == int64(blue.Session)
	case s.GoName == "ResourceType":
		return s.Value.Int() != 2
	case s.GoName == "KeyType":
		return s.Value.Int() > 1
	}
	return key == kafka.KeyFetch && s.GoName == "ReplicaId" && s.Value.Int() >= 0
}

// withBlue returns a response about own, in which each list of names also has an element that is all blue's.
func withBlue(key kafka.Key, version int16, own neighbor.Names) kwire.Message {
	blues := map[string]reflect.Value{}
	for s := range neighbor.Slots(neighbor.Fill(Must(kafka.NewResponse(key)), version, blue.Names), version) {
		switch blues[s.Path] = s.Value; {
		case s.Kind == kreflect.Records:
			s.Value.SetBytes([]byte(blue.Content))
		case s.Kind == kreflect.UUID && !s.Array:
			s.Value.Set(reflect.ValueOf(blue.TopicID))
		case blue.Of(s.Field) == "" && s.GoName != "Host":
			s.SetText(blue.Content)
		}
	}

	resp := neighbor.Fill(Must(kafka.NewResponse(key)), version, own)
	neighbor.SetMemberTopics(resp, own.Topic, blue.Topic)
	isName := func(f *kreflect.Field) bool { return f.Versions.Contains(version) && own.Of(f) != "" }
	isElementsName := func(f *kreflect.Field) bool { return isName(f) && !f.Array }
	for _, s := range slices.Backward(slices.Collect(neighbor.Slots(resp, version))) { // inner lists first, because appending copies
		if resp.Info().Flexible(version) {
			s.Parent.FieldByName("UnknownTags").Addr().Interface().(*kwire.Tags).Set(9000, []byte(blue.Topic))
		}
		if s.Array && (isName(s.Field) || s.Struct != nil && slices.ContainsFunc(s.Struct.Fields, isElementsName)) {
			s.Value.Set(reflect.AppendSlice(s.Value, blues[s.Path]))
		}
	}
	return resp
}

// A leak says where a probe has reached blue.
type leak struct {
	place string
	probe neighbor.Probe
}

const inState, inResponse, inMessage = "blue's state", "the response", "an error message"

// findLeaks sends all probes in all versions, whether or not the gateway offers them. It also checks that the client
// is served: the broker gets its request for its own names, and it gets those back.
func findLeaks(t *testing.T, policy kapi.Gateway, prefix string) (leaks []leak) {
	broker := &sharedBroker{
		own:   neighbor.Names{Topic: prefix + redNames.Topic, Group: prefix + redNames.Group, TransactionalID: prefix + redNames.TransactionalID},
		inert: entriesOf(inertFields),

		membersAreFree: policy.Allow != nil,
	}
	gateway := newPipedGateway(t, policy, broker.respond)
	offered, probes := gateway.offered(), 0

	eachVersion(kapi.Ours(), func(key kafka.Key, version int16) {
		r, isOffered := offered[key]
		isOffered = isOffered && version <= r.Highest
		for _, p := range blue.Probes(key, version, redNames) {
			response, err := gateway.exchange(p.Frame)
			arrived, touched := broker.take()
			probes++

			if touched {
				leaks = append(leaks, leak{inState, p})
			}
			if blue.Reveals(response, p) {
				leaks = append(leaks, leak{inResponse, p})
			}
			if blue.Reveals(errorMessages(response, p), p) {
				leaks = append(leaks, leak{inMessage, p})
			}

			switch {
			case !isOffered && (arrived || err == nil):
				t.Errorf("%v is hidden, but served", p)
			case !isOffered:
				if logged := gateway.log.Take(); !errors.Is(logged, kwire.ErrUnsupportedVersion) {
					t.Errorf("%v: Log got %v, want the reason", p, logged)
				}
			case p.Kind == neighbor.Own && key != kafka.KeyShareGroupHeartbeat:
				if !arrived || err != nil {
					t.Fatalf("%v is not served: %v; Log got %v", p, err, gateway.log.Take())
				}
				wantOwnNames(t, response, p)
			}
		}
	})
	t.Logf("%d requests have found %d leaks", probes, len(leaks))
	return leaks
}

func slotsOfResponse(response []byte, p neighbor.Probe) []neighbor.Slot {
	if response == nil {
		return nil
	}
	resp := Must(kafka.NewResponse(p.Key))
	Must(kafka.DecodeResponse(response, resp, p.Version))
	return slices.Collect(neighbor.Slots(resp, p.Version))
}

func errorMessages(response []byte, p neighbor.Probe) (all []byte) {
	for _, s := range slotsOfResponse(response, p) {
		if strings.HasSuffix(s.GoName, "ErrorMessage") {
			all = append(all, strings.Join(s.Texts(), "")...)
		}
	}
	return all
}

// wantOwnNames checks that each field for names has red's, as red knows them.
func wantOwnNames(t *testing.T, response []byte, p neighbor.Probe) {
	got := map[string][]string{}
	for _, s := range slotsOfResponse(response, p) {
		got[s.Path] = append(got[s.Path], s.Texts()...)
	}
	for s := range neighbor.Slots(neighbor.Fill(Must(kafka.NewResponse(p.Key)), p.Version, redNames), p.Version) {
		if want := redNames.Of(s.Field); want != "" && !slices.Contains(got[s.Path], want) {
			t.Errorf("%v: the response has %q in %s, want %q", p, got[s.Path], s.Path, want)
		}
	}
}

func TestGatewayLeaksNothingInAnyVersion(t *testing.T) {
	for name, c := range map[string]struct {
		policy kapi.Gateway
		prefix string
	}{
		"Tenant": {kapi.Gateway{Tenant: tenantRed}, "red."},
		"Allow":  {kapi.Gateway{Allow: allowAllButBlue}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for _, l := range findLeaks(t, c.policy, c.prefix) {
				t.Errorf("%v leaks in %s", l.probe, l.place)
			}
		})
	}

	t.Run("but does without a policy", func(t *testing.T) {
		t.Parallel()
		leaks := findLeaks(t, kapi.Gateway{}, "")

		for _, kind := range []neighbor.Kind{neighbor.Name, neighbor.ID, neighbor.Session, neighbor.Wildcard, neighbor.Null, neighbor.Cluster, neighbor.Tag} {
			for _, place := range []string{inState, inResponse} {
				if !slices.ContainsFunc(leaks, func(l leak) bool { return l.probe.Kind == kind && l.place == place }) {
					t.Errorf("no request with %s leaks in %s", kind, place)
				}
			}
		}
		if !slices.ContainsFunc(leaks, func(l leak) bool { return l.place == inMessage }) {
			t.Errorf("no request leaks in %s", inMessage)
		}
	})
}
