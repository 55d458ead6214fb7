package respond

import (
	"cmp"
	"fmt"
	"sync"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kapi/internal/shared/errcodes"
	"github.com/kgen-go/kgen/kapi/internal/shared/legacy"
	"github.com/kgen-go/kgen/kapi/internal/shared/produced"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// usesCurrentFields reports whether handlers see the fields of current versions in req
// and its response, whatever the client's version.
func usesCurrentFields(req kwire.Message) bool {
	return apis.Of(req).IsKafkas() && req.Info().Highest >= legacy.ListFrom(req)
}

// Rules are what a server knows about the responses of one handler. They are safe for concurrent use.
type Rules struct {
	key             kafka.Key     // of the Kafka API, or any other value for a private one
	like            kwire.Message // only its type matters
	currentFields   bool          // see usesCurrentFields
	codes           *errcodes.Tree
	lists           resultLists
	commits         []commitOffsets
	warnOfNoBrokers sync.Once
}

// NewRules returns the rules for messages of the same types as req and resp. It panics if they belong to
// Produce, Fetch or ApiVersions, and lack a field that the server needs.
func NewRules(key kafka.Key, req, resp kwire.Message) *Rules {
	if err := cmp.Or(produced.Check(req), produced.Check(resp), checkFetch(req), checkFetch(resp), checkAPIVersions(resp)); err != nil {
		panic(fmt.Sprintf("kapi: cannot handle %T: %v", req, err))
	}

	codes := errcodes.TreeOf(resp)
	return &Rules{
		key:           key,
		like:          resp,
		currentFields: usesCurrentFields(req),
		codes:         codes,
		lists:         findResultLists(resp, codes),
		commits:       findCommitOffsets(key, resp),
	}
}

// A Draft is a response on its way to a handler and back.
type Draft struct {
	rules   *Rules
	req     kwire.Message
	version int16
	batches int     // of Produce before the handler ran
	lengths lengths // of the lists of results before the handler ran

	Resp    kwire.Message // for the handler to fill in
	Mistake error         // of the handler, for Server.Log
}

// Start returns the response that the handler starts with.
func (h *Rules) Start(req kwire.Message, version int16) (d Draft) {
	d.rules, d.req, d.version = h, req, version
	d.Resp, d.batches = h.prefill(req, version)
	h.lists.note(&d.lengths, d.Resp)
	return d
}

// Finish returns the response for the client, once the handler has returned handlerErr. A withheld response
// is not sent. An error means that the connection must close.
func (d *Draft) Finish(handlerErr error, isWithheld bool) (kwire.Message, error) {
	if handlerErr == nil {
		handlerErr = d.placeAppended()
	}
	if handlerErr != nil {
		return d.returnedFailure(handlerErr)
	}

	d.Mistake = d.failBatchesWithoutOffset(isWithheld)
	return d.rules.exposeFailures(d.req, d.Resp, d.version)
}

// prefill returns the outline with offsets that promise nothing, and the number of batches in Produce.
// A private API gets no results, because a wrong guess at them would report success for what nobody has done.
func (h *Rules) prefill(req kwire.Message, version int16) (resp kwire.Message, batches int) {
	if h.key == apis.PrivateKey {
		return byname.NewLike(h.like), 0
	}

	resp = h.outline(req, version)
	if h.key == kafka.KeyProduce {
		batches = markOffsetsNotSet(resp)
	}
	for i := range h.commits {
		h.commits[i].markMissing(resp)
	}
	return resp, batches
}

// outline returns a response with a result for each item of req.
func (h *Rules) outline(req kwire.Message, version int16) kwire.Message {
	resp := byname.ShallowCopy(h.like)
	if !h.currentFields {
		kreflect.Outline(resp, req, version)
		return resp
	}

	kreflect.OutlineAll(resp, req)
	if h.key == kafka.KeyOffsetFetch {
		if legacy := byname.Field(resp, "Topics"); legacy.IsValid() {
			legacy.SetZero() // handlers use Groups
		}
	}
	return resp
}

// ErrorResponse returns the response to a request that fails with code. It has the type
// of like. The request may use the current fields in a legacy version.
func ErrorResponse(like, req kwire.Message, version int16, code kerror.Code) kwire.Message {
	if version < legacy.ListFrom(req) {
		req, _ = legacy.OldForm(req, version)
	}
	resp := byname.ShallowCopy(like)
	kreflect.ErrorResponse(resp, req, version, code)
	return resp
}
