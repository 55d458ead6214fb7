package kapi

import (
	"github.com/kgen-go/kgen/kapi/internal/byname"
	"github.com/kgen-go/kgen/kapi/internal/respond"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// refuseRepeats returns the response to a request that repeats.Check has refused.
func (call *serverCall) refuseRepeats(req kwire.Message, reason error) (kwire.Message, error) {
	h, isServed := call.server.handlers[call.key]
	if !isServed {
		return call.server.defaultResponse(req, call.version)
	}
	call.mistake = reason
	return respond.FailedRequest(byname.NewLike(h.resp), req, call.version, kerror.InvalidRequest)
}
