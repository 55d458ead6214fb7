package respond

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kapi/internal/shared/errcodes"
	"github.com/kgen-go/kgen/kapi/internal/shared/legacy"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// A failure never reaches a client as success, or where the client does not look:
//
//	the handler                                 the client gets
//	returns a code                              Kafka's response for a failed request
//	... or sets it, for all of Fetch, Metadata  the code in each item, which is all that Java and librdkafka read
//	sets a code that the version lacks          a failed request; in a private API, with the handler's results
//	... REBOOTSTRAP_REQUIRED in Metadata        the response without it, if that is complete, or else ErrLostAdvice
//	fails a group                               no offsets for it, because sarama would read them
//	... in OffsetFetch before version 8         the code in each partition too, or aiokafka would skip their records
//	fails anything without a message            null, because Java shows "" instead of the code's own text
//
// If the response has no place for the code, the connection closes.

// returnedFailure returns the response to a request whose handler has returned err.
func (d *Draft) returnedFailure(err error) (kwire.Message, error) {
	h, filled, req, version := d.rules, d.Resp, d.req, d.version
	var coded *kerror.Error
	if !errors.As(err, &coded) || coded.Code == kerror.None {
		return nil, err
	}

	lacksBrokers := apis.BelongsTo(req, kafka.KeyMetadata) && !byname.IsSet(byname.Field(filled, "Brokers"))
	if lacksBrokers && coded.Code != kerror.RebootstrapRequired {
		h.warnOfNoBrokers.Do(func() {
			d.Mistake = fmt.Errorf("a handler for Metadata returned %v before it listed the brokers, so Java's "+
				"clients ignore the response and time out: fill in Brokers first", coded.Code)
		})
	}
	return FailedRequest(filled, req, version, coded.Code)
}

// exposeFailures returns resp, or a replacement if the client would overlook a code in it.
func (h *Rules) exposeFailures(req, resp kwire.Message, version int16) (kwire.Message, error) {
	top := h.codes.TopLevelCode(resp)
	if top != kerror.None {
		if items := failedItems(resp, req, version, top); items != nil {
			return items, nil
		}
		// In a session, a Fetch response has records that its request does not name.
		if _, recordBytes := CompleteFetch(resp); recordBytes > 0 || h.key == kafka.KeyOffsetFetch {
			return FailedRequest(resp, req, version, top)
		}
	}
	if h.hasOffsetsOfGroups() {
		resp = legacy.WithFailedPartitions(withoutOffsetsOfFailedGroups(resp), req, version, legacy.GroupError(resp, version))
	}

	switch omitted := h.codes.OmittedCode(resp, version); {
	case omitted == kerror.None:
		return resp, nil
	case isLostAdvice(req, version, omitted) && describesTopics(resp, req):
		return resp, nil
	case h.key == apis.PrivateKey && (top == kerror.None || h.codes.SentIn(resp, version).HasSuccess):
		return h.withTopLevelCode(resp, version, omitted)
	default:
		return FailedRequest(resp, req, version, cmp.Or(top, omitted))
	}
}

// Edit passes a complete response to f, and applies the rules for a handler if f fails the request or a group.
// Otherwise the response stays as f leaves it, because its failures may be a broker's.
func (h *Rules) Edit(req, resp kwire.Message, version int16, f func(kwire.Message) error) (kwire.Message, error) {
	before := h.decisiveCodes(resp, version)
	if err := f(resp); err != nil || slices.Equal(h.decisiveCodes(resp, version), before) {
		return resp, err
	}
	return h.exposeFailures(req, resp, version)
}

// decisiveCodes returns the codes in resp on which exposeFailures acts.
func (h *Rules) decisiveCodes(resp kwire.Message, version int16) []kerror.Code {
	codes := []kerror.Code{h.codes.TopLevelCode(resp), h.codes.OmittedCode(resp, version)}
	if h.hasOffsetsOfGroups() {
		byname.ForEach(byname.Body(resp), "Groups", func(group reflect.Value) {
			codes = append(codes, kerror.Code(byname.Int(group.FieldByName("ErrorCode"))))
		})
	}
	return codes
}

func (h *Rules) hasOffsetsOfGroups() bool {
	return h.key == kafka.KeyOffsetFetch || h.key == kafka.KeyDescribeShareGroupOffsets
}

// withTopLevelCode returns the response of a private API in place of resp, which has a code that the version lacks.
// Other items may have succeeded. So it keeps their results, and needs a top-level code that causes no resend.
func (h *Rules) withTopLevelCode(resp kwire.Message, version int16, omitted kerror.Code) (kwire.Message, error) {
	code := omitted
	if code.Retriable() || code == kerror.RebootstrapRequired {
		code = kerror.UnknownServerError
	}

	failed := byname.ShallowCopy(resp)
	kreflect.SetErrorCode(failed, code)
	if h.codes.OmittedCode(failed, version) != kerror.None {
		return nil, noPlaceFor(omitted)
	}
	return failed, nil
}

// FailedRequest returns the response to a request that has failed as a whole. It has the type of filled.
func FailedRequest(filled, req kwire.Message, version int16, code kerror.Code) (kwire.Message, error) {
	if isLostAdvice(req, version, code) {
		return nil, ErrLostAdvice
	}
	if items := failedItems(filled, req, version, code); items != nil {
		return items, nil
	}

	resp := legacy.WithFailedPartitions(ErrorResponse(filled, req, version, code), req, version, code)
	if !errcodes.TreeOf(resp).SentIn(resp, version).HasFailure {
		return nil, noPlaceFor(code)
	}
	return resp, nil
}

// ErrLostAdvice is the error for a response that would have nothing but the code of isLostAdvice.
var ErrLostAdvice = errors.New("closing the connection, because the version has no place for REBOOTSTRAP_REQUIRED")

// isLostAdvice reports whether code tells the sender of req to rebootstrap, in a version of Metadata that cannot say so.
// In the topics, that code would make franz-go fail records, and can stall a consumer of librdkafka.
func isLostAdvice(req kwire.Message, version int16, code kerror.Code) bool {
	const rebootstrapFrom = 13
	return code == kerror.RebootstrapRequired && version < rebootstrapFrom && apis.BelongsTo(req, kafka.KeyMetadata)
}

// describesTopics reports whether a Metadata response is complete, and not just prefilled.
func describesTopics(resp, req kwire.Message) bool {
	isDescribed := func(topic reflect.Value) bool {
		return byname.IsSet(topic.FieldByName("Partitions")) || byname.IsSet(topic.FieldByName("ErrorCode"))
	}
	wantsAll := byname.Field(req, "Topics").IsZero()
	if wantsAll && !byname.IsSet(byname.Field(resp, "Topics")) {
		return false
	}
	return byname.IsSet(byname.Field(resp, "Brokers")) && byname.Every(byname.Body(resp), "Topics", isDescribed)
}

func noPlaceFor(code kerror.Code) error {
	return fmt.Errorf("closing the connection, because the response has no place for %v "+
		"(in a private API, add an ErrorCode to the response, in a new version)", code)
}

// failedItems returns a response with the code only in its items, or nil if the code belongs at the top level.
func failedItems(filled, req kwire.Message, version int16, code kerror.Code) kwire.Message {
	switch code {
	case kerror.FetchSessionIdNotFound, kerror.InvalidFetchSessionEpoch, kerror.FetchSessionTopicIdError, kerror.RebootstrapRequired:
		return nil
	}

	resp := byname.ShallowCopy(filled)
	switch {
	case apis.BelongsTo(req, kafka.KeyFetch):
		kreflect.Fail(resp, req, version, code)
	case apis.BelongsTo(req, kafka.KeyMetadata) && byname.IsSet(byname.Field(filled, "Brokers")): // Java ignores a response without them
		byname.Field(resp, "Topics").Set(byname.Field(ErrorResponse(filled, req, version, code), "Topics"))
	default:
		return nil
	}

	byname.SetInt(byname.Field(resp, "ErrorCode"), int64(kerror.None))
	if hasItems := errcodes.TreeOf(resp).SentIn(resp, version).HasFailure; !hasItems {
		return nil
	}
	return resp
}

// withoutOffsetsOfFailedGroups returns resp, or a copy in which failed groups have no topics.
func withoutOffsetsOfFailedGroups(resp kwire.Message) kwire.Message {
	hasSucceeded := func(group reflect.Value) bool { return !byname.IsSet(group.FieldByName("ErrorCode")) }
	if byname.Every(byname.Body(resp), "Groups", hasSucceeded) {
		return resp
	}

	resp = byname.WithCopiedLists(resp, "Groups")
	byname.ForEach(byname.Body(resp), "Groups", func(group reflect.Value) {
		if topics := group.FieldByName("Topics"); byname.IsSet(topics) && !hasSucceeded(group) {
			topics.SetZero()
		}
	})
	return resp
}

// WithoutEmptyMessages returns resp, or a copy in which the empty messages of failures are null.
func WithoutEmptyMessages(resp kwire.Message, version int16) kwire.Message {
	codes, found := errcodes.TreeOf(resp), false
	codes.EachEmptyMessage(byname.Body(resp), version, func(reflect.Value) { found = true })
	if found {
		resp = kreflect.Clone(resp)
		codes.EachEmptyMessage(byname.Body(resp), version, reflect.Value.SetZero)
	}
	return resp
}
