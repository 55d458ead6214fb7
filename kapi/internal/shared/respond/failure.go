package respond

import (
	"errors"
	"fmt"
	"reflect"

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

// exposeFailures returns the response, or a replacement if the client would overlook a code that the handler has set.
func (d *Draft) exposeFailures() (kwire.Message, error) {
	h, resp, req, version := d.rules, d.Resp, d.req, d.version

	// Only partitions can carry this code. Take them from the request only if the
	// handler has removed some, because it may have edited the request too.
	if code := legacy.GroupErrorWithoutField(resp, version); code != kerror.None {
		if legacy.GroupErrorCarriers(resp, version) < max(d.carriers, 1) {
			return FailedRequest(resp, req, version, code)
		}
		return resp, nil
	}

	code := h.codes.TopLevelCode(resp)
	if code != kerror.None {
		if items := failedItems(resp, req, version, code); items != nil {
			return items, nil
		}
		showsSuccess := h.codes.SentIn(resp, version).HasSuccess
		if showsSuccess && h.key == apis.PrivateKey { // if each item failed, the client would repeat those that are done
			return nil, noPlaceFor(code)
		}
		if showsSuccess || h.key == kafka.KeyOffsetFetch {
			return FailedRequest(resp, req, version, code)
		}
	}

	if h.key == kafka.KeyOffsetFetch || h.key == kafka.KeyDescribeShareGroupOffsets {
		resp = legacy.WithFailedPartitions(withoutOffsetsOfFailedGroups(resp), req, version)
	}
	if code := h.codes.OmittedCode(resp, version); code != kerror.None {
		return d.omittedFailure(resp, code)
	}
	return resp, nil
}

// ExposeOmitted returns resp, or a replacement if it has a code that the version lacks. It is for a response
// that is complete, but that the program may have edited since. It changes none that a broker has sent.
func (h *Rules) ExposeOmitted(req, resp kwire.Message, version int16) (kwire.Message, error) {
	if h.codes.OmittedCode(resp, version) == kerror.None {
		return resp, nil
	}
	d := Draft{rules: h, req: req, version: version, Resp: resp}
	return d.exposeFailures()
}

// omittedFailure returns the response to a request whose handler has set a code that the version lacks.
// If that code is for an item of a private API, other items may have succeeded. So the response keeps
// their results, and needs a top-level code that does not make the client send the request again.
func (d *Draft) omittedFailure(resp kwire.Message, code kerror.Code) (kwire.Message, error) {
	isForItem := d.rules.codes.TopLevelCode(resp) == kerror.None
	if d.rules.key != apis.PrivateKey || !isForItem {
		return FailedRequest(resp, d.req, d.version, code)
	}

	if code.Retriable() || code == kerror.RebootstrapRequired {
		code = kerror.UnknownServerError
	}

	failed := byname.ShallowCopy(resp)
	kreflect.SetErrorCode(failed, code)
	if d.rules.codes.OmittedCode(failed, d.version) != kerror.None {
		return nil, noPlaceFor(code)
	}
	return failed, nil
}

// FailedRequest returns the response to a request that has failed as a whole. It has the type of filled.
func FailedRequest(filled, req kwire.Message, version int16, code kerror.Code) (kwire.Message, error) {
	if items := failedItems(filled, req, version, code); items != nil {
		return items, nil
	}

	resp := legacy.WithFailedPartitions(ErrorResponse(filled, req, version, code), req, version)
	if !errcodes.TreeOf(resp).SentIn(resp, version).HasFailure {
		return nil, noPlaceFor(code)
	}
	return resp, nil
}

func noPlaceFor(code kerror.Code) error {
	return fmt.Errorf("closing the connection, because the response has no place for %v "+
		"(in an API of your own, add an ErrorCode to the response, in a new version)", code)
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
