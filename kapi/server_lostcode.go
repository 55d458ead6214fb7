package kapi

import (
	"log"
	"reflect"
	"sync"
	"sync/atomic"

	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// A lostCodeCheck detects that the handler of a private API returns a Kafka error for which
// the response has no field. It only warns, because the defaults that the client gets may
// already mean refusal, as in Granted: false. It is safe for concurrent use.
type lostCodeCheck struct {
	checked sync.Map // the set of versions that have been checked
	warned  atomic.Bool
}

// warnIfLost checks resp, the response to a request that failed with code. Like an
// appendCheck, it warns at most once and bypasses Server.Log.
func (c *lostCodeCheck) warnIfLost(resp, req kwire.Message, version int16, code kerror.Code) {
	// Kafka's own APIs respond as Kafka does, even where that loses the code.
	if apiOf(req) != &otherAPI || code == kerror.None {
		return
	}
	if _, checked := c.checked.LoadOrStore(version, true); checked {
		return
	}

	if !canCarryCode(resp, req, version) && !c.warned.Swap(true) {
		log.Printf("kapi: a handler returned %v, but %s v%d has no ErrorCode for it, so the client gets "+
			"only defaults: set your own status field and return nil, "+
			"or return a non-Kafka error to close the connection",
			code, resp.Info().Name, version)
	}
}

// canCarryCode reports whether a response like resp has a place for the code of a failed
// request like req.
//
// Err(resp) cannot tell: it skips tagged fields, and a request without items gets no results
// to hold the code. So canCarryCode fails a request that has items with two different codes,
// and compares the responses.
func canCarryCode(resp, req kwire.Message, version int16) bool {
	withItems := newLike(req)
	schema, _ := kreflect.Of(withItems) // Handle has checked the type
	addItems(body(withItems), schema.Body)

	one := errorResponse(resp, withItems, version, kerror.InvalidRequest)
	other := errorResponse(resp, withItems, version, kerror.UnknownServerError)
	return !kreflect.Equal(one, other, version)
}

// addItems adds an element to each list in v, a value of s, and to the lists in those elements.
func addItems(v reflect.Value, s *kreflect.Struct) {
	for _, f := range s.Fields {
		list := fieldOrSelf(v, f.GoName)
		if !f.Array || list.Kind() != reflect.Slice {
			continue
		}

		item := push(list, newElement(list))
		if f.Struct != nil {
			addItems(item, f.Struct)
		}
	}
}
