package kapi

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"reflect"
	"strings"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/byname"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// Gateway.Allow and Gateway.Tenant confine a client to some names. For the tenant red:
//
//	the client sends    DeleteGroups [a]       the broker gets    [red.a]
//	the broker sends    ListGroups [red.a b]   the client gets    [a]
//
// gateway_reach.go keeps out the requests that reach more than they name.

func (g *gateway) confines() bool { return g.Allow != nil || g.Tenant != nil }

// confine serves a request within Gateway.Allow and Gateway.Tenant.
func (call *serverCall) confine(ctx context.Context, h *RequestHeader, req kwire.Message) (kwire.Message, error) {
	scope, err := call.server.gateway.scopeOf(ctx)
	if err == nil {
		err = call.limitReach(h, req)
	}
	if err != nil {
		return call.refuse(ctx, h, req, err)
	}
	inner, denied, err := call.toBroker(scope, req)
	if err != nil {
		return call.refuse(ctx, h, req, err)
	}

	whole, err := call.deliver(ctx, h, inner)
	if err != nil {
		return nil, err
	}
	resp, err := renamer{version: call.version, rename: scope.toClient}.apply(call.limitResponse(whole), req)
	if err != nil {
		return nil, err
	}

	switch key := call.kafkaKey(); {
	case key == kafka.KeyMetadata:
		failHiddenTopics(resp, req, denied)
	case key == kafka.KeyFetch && byname.Len(byname.Field(resp, "Responses")) < byname.Len(byname.Field(whole, "Responses")):
		call.conn.fetchSession = 0 // so the client must name its topics again, and learns that it has lost one
	}
	return resp, nil
}

// A nameScope has the names that a client may use.
type nameScope struct {
	prefix string                                       // of those names at the broker
	allow  func(kind kreflect.Entity, name string) bool // may be nil
}

func (g *gateway) scopeOf(ctx context.Context) (s nameScope, err error) {
	if g.Allow != nil {
		s.allow = func(kind kreflect.Entity, name string) bool { return g.Allow(ctx, kind, name) }
	}
	if g.Tenant != nil {
		s.prefix, err = prefixOf(g.Tenant(ctx))
	}
	return s, err
}

// prefixOf returns the prefix of a tenant's names. No prefix starts with another, even though Kafka takes . and _ for equal.
func prefixOf(tenant string) (string, error) {
	const valid = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-"
	if tenant == "" || strings.Trim(tenant, valid) != "" {
		return "", fmt.Errorf("Gateway.Tenant has returned %.100q, but a tenant's name needs ASCII letters, digits or hyphens, and nothing else", tenant)
	}
	return tenant + ".", nil
}

// internalTopics hold the state of all groups, transactions and topics, including those that Allow hides.
var internalTopics = map[string]bool{
	"__consumer_offsets":    true,
	"__transaction_state":   true,
	"__share_group_state":   true,
	"__remote_log_metadata": true,
	"__cluster_metadata":    true,
}

// has reports whether the client may use a name, which has no prefix.
func (s nameScope) has(kind kreflect.Entity, name string) bool {
	isInternal := s.prefix == "" && kind == kreflect.TopicName && internalTopics[name]
	return !isInternal && (s.allow == nil || s.allow(kind, name))
}

func (s nameScope) toClient(kind kreflect.Entity, name string) (renamed string, keep bool) {
	name, isOwn := strings.CutPrefix(name, s.prefix)
	return name, isOwn && s.has(kind, name)
}

var errTooManyNames = errors.New("the request has more names than Server.MaxElements")

var refusals = map[kreflect.Entity]kerror.Code{
	kreflect.TopicName:       kerror.TopicAuthorizationFailed,
	kreflect.GroupID:         kerror.GroupAuthorizationFailed,
	kreflect.TransactionalID: kerror.TransactionalIdAuthorizationFailed,
}

// toBroker returns req with the broker's names, or the reason to refuse it. Metadata loses its denied topics
// instead, because a producer keeps such a topic in all its later requests.
func (call *serverCall) toBroker(s nameScope, req kwire.Message) (inner kwire.Message, denied []string, err error) {
	var refusal error
	room, isMetadata := call.server.maxElements(), call.kafkaKey() == kafka.KeyMetadata
	hasIDs := isMetadata && hasTopicIDs(req)
	rename := func(kind kreflect.Entity, name string) (renamed string, keep bool) {
		room--
		standsForID := hasIDs && name == "" // the response has the name
		switch {
		case refusal != nil:
		case room < 0: // subscriptions hold more than decoding has counted
			refusal = errTooManyNames
		case standsForID || s.has(kind, name):
			return s.prefix + name, true
		case isMetadata:
			denied = append(denied, name)
			return name, false
		default:
			refusal = refusals[kind].Err()
		}
		return name, true
	}

	inner, err = renamer{version: call.version, rename: rename}.apply(req, req)
	return inner, denied, cmp.Or(refusal, err)
}

// failHiddenTopics completes the client's copy of a Metadata response, so that each requested topic has a result.
// The ID of a hidden topic gets the same one as an ID that does not exist.
func failHiddenTopics(resp, req kwire.Message, denied []string) {
	topics := byname.Field(resp, "Topics")
	if byname.Len(byname.Field(req, "Topics")) == len(denied) && len(denied) > 0 {
		topics.SetZero() // version 0 cannot ask for no topics, and has got all
	}
	fail := func(key string, value any, code kerror.Code) {
		topic := byname.Push(topics, byname.NewElement(topics))
		topic.FieldByName("Name").SetZero() // null
		byname.Assign(topic.FieldByName(key), reflect.ValueOf(value))
		byname.SetInt(topic.FieldByName("ErrorCode"), int64(code))
	}

	unanswered := map[kwire.UUID]bool{}
	idOf := func(topic reflect.Value) kwire.UUID { return byname.UUID(topic.FieldByName("TopicId")) }
	byname.ForEach(byname.Body(req), "Topics", func(topic reflect.Value) { unanswered[idOf(topic)] = true })
	if delete(unanswered, kwire.UUID{}); len(unanswered) > 0 {
		byname.ForEach(byname.Body(resp), "Topics", func(topic reflect.Value) { delete(unanswered, idOf(topic)) })
		byname.ForEach(byname.Body(req), "Topics", func(topic reflect.Value) {
			if unanswered[idOf(topic)] {
				fail("TopicId", idOf(topic), kerror.UnknownTopicId)
			}
		})
	}

	for _, name := range denied {
		fail("Name", name, kerror.TopicAuthorizationFailed)
	}
}
