package proxy

import (
	"fmt"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// Data in the formats of consumers, in version 0 with null user data.
const (
	subscription       = "\x00\x00" + "\x00\x00\x00\x02\x00\x01a\x00\x05red.b" + "\xff\xff\xff\xff"
	assignment         = "\x00\x00" + "\x00\x00\x00\x01\x00\x05red.b\x00\x00\x00\x00" + "\xff\xff\xff\xff"
	prefixedAssignment = "\x00\x00" + "\x00\x00\x00\x01\x00\x09red.red.b\x00\x00\x00\x00" + "\xff\xff\xff\xff"
)

// roundTrip passes req and resp through a session, and replaces them with what arrives.
func roundTrip(s *session, req, resp kwire.Message, version int16) {
	content := orPanic(s.request(orPanic(kafka.AppendRequest(nil, 7, "client", req, version))[4:]))
	_, size, err := kafka.DecodeRequestHeader(content)
	orPanic(size, err)
	orPanic(req, req.Decode(content[size:], version))

	content = orPanic(s.response(orPanic(kafka.AppendResponse(nil, 7, resp, version))[4:]))
	orPanic(kafka.DecodeResponse(content, resp, version))
}

func joinRequest(protocolType string, metadata ...string) *kafka.JoinGroupRequest {
	req := kafka.NewJoinGroupRequest()
	req.GroupId, req.ProtocolType = "g", protocolType
	for _, data := range metadata {
		kwire.Add(&req.Protocols).Metadata = []byte(data)
	}
	return req
}

func syncRequest(group, member string) *kafka.SyncGroupRequest {
	req := kafka.NewSyncGroupRequest()
	req.GroupId, req.MemberId = group, member
	kwire.Add(&req.Assignments).Assignment = []byte(assignment)
	return req
}

// The group's protocol reuses the formats of consumers.
func TestOtherProtocolsStayIntact(t *testing.T) {
	for version := range int16(10) {
		t.Run(fmt.Sprint("JoinGroup v", version), func(t *testing.T) {
			s := &session{Proxy: &Proxy{Prefix: "red."}}
			join, joined := joinRequest("workers", subscription, "not a subscription"), kafka.NewJoinGroupResponse()
			joined.MemberId, joined.ProtocolName = "m", kwire.StringOf("range")
			kwire.Add(&joined.Members).Metadata = []byte(subscription)
			roundTrip(s, join, joined, version)
			if got := string(join.Protocols[0].Metadata); got != subscription {
				t.Errorf("JoinGroup: the broker gets %q, want %q", got, subscription)
			}
			if got := string(joined.Members[0].Metadata); got != subscription {
				t.Errorf("JoinGroup: the leader gets %q, want %q", got, subscription)
			}

			sync, synced := syncRequest("g", "m"), &kafka.SyncGroupResponse{Assignment: []byte(assignment)}
			roundTrip(s, sync, synced, min(version, 5))
			if got := string(sync.Assignments[0].Assignment); got != assignment {
				t.Errorf("SyncGroup: the broker gets %q, want %q", got, assignment)
			}
			if got := string(synced.Assignment); got != assignment {
				t.Errorf("SyncGroup: the member gets %q, want %q", got, assignment)
			}
		})
	}
}

// joinAs has a member ask to join the group g, and the broker respond with code.
func joinAs(s *session, protocolType, member string, code kerror.Code) {
	joined := &kafka.JoinGroupResponse{ErrorCode: code, MemberId: member, ProtocolName: kwire.StringOf("range")}
	roundTrip(s, joinRequest(protocolType), joined, 5)
}

// The member m keeps its protocol, whatever happens between its JoinGroup and its SyncGroup.
func TestMembersKeepTheirProtocol(t *testing.T) {
	for name, meanwhile := range map[string]func(s *session){
		"second member on the connection": func(s *session) { joinAs(s, "workers", "n", kerror.None) },
		"new connection":                  func(s *session) { *s = session{Proxy: s.Proxy} },
		"rejected consumer": func(s *session) {
			joinAs(s, "consumer", "m", kerror.InconsistentGroupProtocol)
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := &session{Proxy: &Proxy{Prefix: "red."}}
			joinAs(s, "workers", "m", kerror.None)
			meanwhile(s)

			sync, synced := syncRequest("g", "m"), &kafka.SyncGroupResponse{Assignment: []byte(assignment)}
			roundTrip(s, sync, synced, 3)
			if sent, got := string(sync.Assignments[0].Assignment), string(synced.Assignment); sent != assignment || got != assignment {
				t.Errorf("SyncGroup: the broker gets %q and the member %q, want %q", sent, got, assignment)
			}
		})
	}
}

func TestOnlyRecentMembersAreRemembered(t *testing.T) {
	var set memberSet
	nth := func(n int) member { return member{"g", fmt.Sprint(n)} }
	for n := range 3 * maxMembers {
		set.add(nth(n))
		if oldest := nth(max(0, n+1-maxMembers)); !set.has(oldest) {
			t.Fatalf("after adding %v, the set lacks %v", nth(n), oldest)
		}
	}

	if size := len(set.recent) + len(set.older); size > 2*maxMembers {
		t.Errorf("the set has %d members, want at most %d", size, 2*maxMembers)
	}

	if set.remove(nth(maxMembers)); set.has(nth(maxMembers)) {
		t.Error("the set has an old member after remove")
	}
}

func TestConsumersAreRenamedBesideOtherProtocols(t *testing.T) {
	for name, test := range map[string]struct {
		joins         []string // the protocol types with which m joins g
		result        kerror.Code
		group, member string
	}{
		"other group":      {[]string{"workers"}, kerror.None, "h", "m"},
		"other member":     {[]string{"workers"}, kerror.None, "g", "n"},
		"failed join":      {[]string{"workers"}, kerror.InconsistentGroupProtocol, "g", "m"},
		"changed protocol": {[]string{"workers", "consumer"}, kerror.None, "g", "m"},
	} {
		t.Run(name, func(t *testing.T) {
			s := &session{Proxy: &Proxy{Prefix: "red."}}
			for _, protocolType := range test.joins {
				joinAs(s, protocolType, "m", test.result)
			}

			sync := syncRequest(test.group, test.member)
			roundTrip(s, sync, kafka.NewSyncGroupResponse(), 3)
			if got := string(sync.Assignments[0].Assignment); got != prefixedAssignment {
				t.Errorf("SyncGroup: the broker gets %q, want %q", got, prefixedAssignment)
			}
		})
	}
}
