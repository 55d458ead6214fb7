package kapi

import (
	"fmt"
	"log"
	"reflect"
	"strings"
	"sync/atomic"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// An omittedCodeCheck detects that a handler reports a failure only in fields that the server
// does not send in the client's version. In OffsetFetch 8, for example, the client of this
// response reads a committed offset of 0:
//
//	{ErrorCode: 14, Groups: [{ErrorCode: 0, Topics: [{Partitions: [{CommittedOffset: 0}]}]}]}
//
// It only warns, because a handler may set the code of an old version on purpose. It is safe
// for concurrent use.
type omittedCodeCheck struct {
	codes    codeTree
	listFrom int16 // below this version, a list replaces the legacy fields, and the codes in them
	warned   atomic.Bool
}

// newOmittedCodeCheck returns a check for responses of the same type as resp, which may be a nil pointer.
func newOmittedCodeCheck(resp kwire.Message) *omittedCodeCheck {
	schema, err := kreflect.Of(resp)
	if err != nil {
		return &omittedCodeCheck{codes: codeTree{complete: everyVersion}}
	}
	return &omittedCodeCheck{
		codes:    newCodeTree(schema.Body, reflect.TypeOf(resp), "", everyVersion),
		listFrom: apiOf(resp).listFrom(),
	}
}

// warnIfOmitted compares filled, which the handler has filled in, with final, which the server
// will convert and encode. Like an appendCheck, it warns at most once and bypasses Server.Log.
func (c *omittedCodeCheck) warnIfOmitted(filled, final, req kwire.Message, version int16) {
	if c.codes.complete.contains(version) || c.warned.Load() {
		return
	}

	mayBeOmitted := func(t *codeTree, v reflect.Value) bool {
		sendsAllCodes := version >= c.listFrom && t.complete.contains(version)
		return !sendsAllCodes && !t.isDefaultCode(v) // a default need not come from the handler
	}
	field, code := c.codes.firstSet(body(filled), mayBeOmitted)
	if field == nil || !c.readsAsSuccess(final, version) || c.warned.Swap(true) {
		return
	}

	const failOne = "; to fail only one result, set its code in %s and empty any list of results in it"
	clientsMissReturnedErrors := belongsTo(req, kafka.KeyFetch) || belongsTo(req, kafka.KeyMetadata)
	cause, advice := "omits that field", "return the code as an error"
	switch {
	case field.versions.contains(version):
		cause = "takes that legacy field from the current ones"
		advice += fmt.Sprintf(failOne, "the current fields")
	case clientsMissReturnedErrors, c.readsAsSuccess(errorResponse(filled, req, version, code), version):
		advice = "set an error code that this version has, if any, or return a non-Kafka error to close the connection"
	case strings.Contains(field.path, "."): // the code belongs to a result
		advice += fmt.Sprintf(failOne, "a field that this version has, if any,")
	}
	log.Printf("kapi: a handler set %s to %v, but %s v%d %s, so the client gets success: %s",
		field.path, code, filled.Info().Name, version, cause, advice)
}

// readsAsSuccess reports whether a client of the given version gets resp without any error.
func (c *omittedCodeCheck) readsAsSuccess(resp kwire.Message, version int16) bool {
	converted, err := toLegacy(resp, version)
	if err != nil {
		return false // the server closes the connection
	}

	isSent := func(t *codeTree, _ reflect.Value) bool { return t.versions.contains(version) }
	failed, _ := c.codes.firstSet(body(converted), isSent)
	return failed == nil
}
