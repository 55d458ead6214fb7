package policy

import (
	"cmp"
	"errors"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/gateway/names"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// A Call confines one request and its response.
type Call struct {
	Scope    Scope
	Session  *FetchSession // of the client's connection
	Key      kafka.Key     // apis.PrivateKey for an API of the program's
	Version  int16
	MaxNames int

	req    kwire.Message // with the client's names
	denied []string      // the topics that the request has lost
}

var errTooManyNames = errors.New("the request has more names than Server.MaxElements")

var refusals = map[kreflect.Entity]kerror.Code{
	kreflect.TopicName:       kerror.TopicAuthorizationFailed,
	kreflect.GroupID:         kerror.GroupAuthorizationFailed,
	kreflect.TransactionalID: kerror.TransactionalIdAuthorizationFailed,
}

// emptyIDRefusals has Kafka's codes for a member without a group ID, and for an empty transactional ID. A prefix would
// make those valid, so that programs with an unset variable would share one. Kafka does accept commits without a group.
var emptyIDRefusals = map[kafka.Key]kerror.Code{
	kafka.KeyJoinGroup:              kerror.InvalidGroupId,
	kafka.KeyConsumerGroupHeartbeat: kerror.InvalidRequest,
	kafka.KeyInitProducerId:         kerror.InvalidRequest,
}

// ToBroker returns a copy of req with the broker's names, or the reason to refuse it. If topics fail alone in its API, the
// copy lacks the denied ones, even if that leaves none. req must have passed [Excess].
//
// ToBroker removes from h and req themselves what could reach more than req names.
func (c *Call) ToBroker(h *kafka.RequestHeader, req kwire.Message) (kwire.Message, error) {
	c.req = req
	c.Scope = c.Scope.withLastingVerdicts()

	// As in Kafka, members exchange any topic's name. Only the leader watches the group's topics,
	// so it would never assign a topic that was hidden from it, even once it may use the topic.
	c.Scope.hasAnyTopic = c.Key == kafka.KeyJoinGroup || c.Key == kafka.KeySyncGroup

	if c.Key != apis.PrivateKey { // whose handler knows what it reaches
		h.UnknownTags = kwire.Tags{}
		dropUnknownTags(req)
	}
	if c.Key == kafka.KeyFetch {
		if err := c.Session.limit(req); err != nil {
			return nil, err
		}
	}

	inner, err := c.renameRequest(req)
	if err == nil && c.Key == kafka.KeyFetch && len(c.denied) > 0 {
		err = leaveSession(inner) // because the client's would have other topics than the broker's
	}
	return inner, err
}

func (c *Call) renameRequest(req kwire.Message) (kwire.Message, error) {
	var refusal error
	room := c.MaxNames
	if c.Key == kafka.KeyMetadata && HasTopicIDs(req) {
		req = withoutNamesForIDs(req)
	}

	rename := func(kind kreflect.Entity, name string) (renamed string, keep bool) {
		room--
		isTenantsEmptyID := name == "" && kind != kreflect.TopicName && c.Scope.Prefix != ""
		switch {
		case refusal != nil:
		case room < 0: // subscriptions hold more than decoding has counted
			refusal = errTooManyNames
		case isTenantsEmptyID && emptyIDRefusals[c.Key] != kerror.None:
			refusal = emptyIDRefusals[c.Key].Err()
		case c.Scope.has(kind, name):
			return c.Scope.Prefix + name, true
		case kind == kreflect.TopicName && topicsFailAlone(c.Key):
			c.denied = append(c.denied, name)
			return name, false
		default:
			refusal = refusals[kind].Err()
		}
		return name, true
	}

	inner, err := names.Rename(req, req, c.Version, rename)
	return inner, cmp.Or(refusal, err)
}

// ToClient is the counterpart of ToBroker. It does not modify whole, which a handler may share.
func (c *Call) ToClient(whole kwire.Message) (kwire.Message, error) {
	if c.Key == kafka.KeyFetch {
		c.Session.id = byname.Int(byname.Field(whole, "SessionId"))
	}
	if c.Key != apis.PrivateKey {
		whole = withoutUnknownTags(whole)
	}

	var hasLostName bool
	resp, err := names.Rename(whole, c.req, c.Version, func(kind kreflect.Entity, name string) (renamed string, keep bool) {
		renamed, keep = c.Scope.toClient(kind, name)
		hasLostName = hasLostName || !keep
		return renamed, keep
	})
	if err != nil {
		return nil, err
	}
	return c.complete(resp, hasLostName)
}

// complete keeps the client's copy of a response from misleading it by what it omits, and from showing a name
// outside the fields for names.
func (c *Call) complete(resp kwire.Message, hasLostName bool) (kwire.Message, error) {
	switch {
	case c.Key == kafka.KeyMetadata:
		failHiddenTopics(resp, c.req, c.denied)
	case len(c.denied) > 0:
		return c.failDeniedTopics(resp)
	case c.Key == kafka.KeyFetch && hasLostName:
		c.Session.id = 0 // so the client must name its topics again, and learns that it has lost one

	case c.Key == kafka.KeyCreateTopics:
		c.Scope.hideCollisions(resp)
	case c.Key == kafka.KeyDescribeGroups && c.Scope.Allow != nil: // a sticky assignor lists its topics there
		for data := range names.MemberDataIn(resp) {
			data.DropUserData()
		}
	}
	return resp, nil
}
