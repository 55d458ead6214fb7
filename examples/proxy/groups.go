package proxy

import (
	"sync"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kframe"
	"github.com/kgen-go/kgen/kwire"
)

// Members of a group exchange data in JoinGroup and SyncGroup, which the proxy understands
// only in consumer groups. Old versions name the group's protocol type only in the JoinGroup
// request. kapi.TopicNames takes the other three messages for those of consumers, so the
// proxy has to remember who has joined with another type.
//
// It remembers members rather than groups, because an empty group can change its type
// unnoticed, as through another proxy. Kafka gives the new members new IDs.

const consumerProtocol = "consumer"

// maxMembers is the number of recent members of other protocols that the proxy is sure to
// remember. A member is needed only from its JoinGroup to its SyncGroup.
const maxMembers = 10_000

type groupRequest struct {
	GroupId, MemberId string
	ProtocolType      kwire.NullString
}

type joinResult struct {
	ErrorCode kerror.Code
	MemberId  string
}

var (
	groupRequests = kframe.Join(
		kframe.Must(kframe.Fields[groupRequest](&kafka.JoinGroupRequest{}, "")),
		kframe.Must(kframe.Fields[groupRequest](&kafka.SyncGroupRequest{}, "")),
	)
	joinResults = kframe.Must(kframe.Fields[joinResult](&kafka.JoinGroupResponse{}, ""))
)

// groupOf returns the group ID of a JoinGroup or SyncGroup request, and reports whether the
// group has another protocol than that of consumers. A SyncGroup request without a protocol
// type is a consumer's, unless the proxy remembers its member.
func (p *Proxy) groupOf(request kframe.Frame) (group string, isOtherProtocol bool, err error) {
	r, found, err := groupRequests.First(request)
	if err != nil || !found {
		return "", false, err
	}

	if r.ProtocolType.Valid {
		return r.GroupId, r.ProtocolType.Value != consumerProtocol, nil
	}
	return r.GroupId, p.otherMembers.has(member{r.GroupId, r.MemberId}), nil
}

// noteJoin updates otherMembers if a JoinGroup has succeeded. It relies on the response, so
// that a consumer cannot exempt its assignments by claiming another type.
func (p *Proxy) noteJoin(c call, response kframe.Frame) error {
	result, found, err := joinResults.First(response)
	if err != nil || !found || result.ErrorCode != kerror.None {
		return err
	}

	if m := (member{c.group, result.MemberId}); c.isOtherProtocol {
		p.otherMembers.add(m)
	} else {
		p.otherMembers.remove(m) // some brokers reuse IDs
	}
	return nil
}

type member struct{ group, id string }

// A memberSet holds the last maxMembers members that were added, and at most as many older ones.
type memberSet struct {
	mu            sync.Mutex
	recent, older map[member]bool
}

func (s *memberSet) add(m member) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.recent == nil || len(s.recent) == maxMembers {
		s.recent, s.older = map[member]bool{}, s.recent
	}
	s.recent[m] = true
}

func (s *memberSet) remove(m member) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.recent, m)
	delete(s.older, m)
}

func (s *memberSet) has(m member) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.recent[m] || s.older[m]
}
