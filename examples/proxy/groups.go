package proxy

import (
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kframe"
	"github.com/kgen-go/kgen/kwire"
)

// Members of a group exchange data in JoinGroup and SyncGroup, which the proxy understands
// only in consumer groups. Old versions name the group's protocol type only in the JoinGroup
// request. kapi.TopicNames takes the other three messages for those of consumers, so the
// session has to remember the type.

const consumerProtocol = "consumer"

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

// otherGroup returns the group ID of a JoinGroup or SyncGroup request if the group has
// another protocol than that of consumers, and otherwise null. A SyncGroup request without
// a protocol type is a consumer's, unless its member was the last to join such a group on
// this connection.
func (s *session) otherGroup(request kframe.Frame) (kwire.NullString, error) {
	r, found, err := groupRequests.First(request)
	if err != nil || !found {
		return kwire.NullString{}, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if r.ProtocolType == kwire.StringOf(consumerProtocol) {
		delete(s.otherMembers, r.GroupId) // an empty group can change its protocol
		return kwire.NullString{}, nil
	}
	member, hasJoined := s.otherMembers[r.GroupId]
	isOther := r.ProtocolType.Valid || (hasJoined && member == r.MemberId)
	return kwire.NullString{Value: r.GroupId, Valid: isOther}, nil
}

// rememberMember records who has joined a group of another protocol. It relies on the
// response, so that a consumer cannot exempt its assignments by claiming another type.
func (s *session) rememberMember(group string, response kframe.Frame) error {
	result, found, err := joinResults.First(response)
	if err != nil || !found || result.ErrorCode != kerror.None {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.otherMembers == nil {
		s.otherMembers = map[string]string{}
	}
	s.otherMembers[group] = result.MemberId
	return nil
}
