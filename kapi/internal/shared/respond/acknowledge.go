package respond

import (
	"cmp"
	"fmt"
	"math"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kapi/internal/shared/produced"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// offsetNotSet is the BaseOffset of a prefilled Produce result. A handler acknowledges a batch by
// replacing it, so a result that the handler skips, or changes only in a copy, acknowledges nothing.
const offsetNotSet = math.MinInt64

const offsetNotSetText = "the handler set neither BaseOffset nor ErrorCode; " +
	"to acknowledge a batch, set BaseOffset in its result, to -1 if it has no offset"

// markOffsetsNotSet returns the number of results.
func markOffsetsNotSet(resp kwire.Message) (results int) {
	produced.EachOffset(resp, func(offset *int64) {
		*offset = offsetNotSet
		results++
	})
	return results
}

// hasAllOffsets reports whether the handler has kept all results, and set their offsets.
func (d *Draft) hasAllOffsets() bool {
	results, allAreSet := 0, true
	produced.EachOffset(d.Resp, func(offset *int64) {
		results++
		allAreSet = allAreSet && *offset != offsetNotSet
	})
	return allAreSet && results >= d.batches
}

// failBatchesWithoutOffset fails the batches of a Produce request whose results the handler has left
// untouched or has removed. It changes untouched ones in place, because the server has created them.
// The result is the handler's mistake, for the log, or nil.
func (d *Draft) failBatchesWithoutOffset(isWithheld bool) (mistake error) {
	if d.rules.key != kafka.KeyProduce || d.hasAllOffsets() {
		return nil
	}

	batches := 0
	produced.EachBatch(d.req, func(produced.Partition, []byte) { batches++ })
	results, mistake := d.failUntouchedResults(isWithheld)
	if results < batches {
		d.Resp = withMissingResults(d.Resp, d.req, d.version)
		_, removed := d.failUntouchedResults(isWithheld)
		mistake = cmp.Or(mistake, removed)
	}
	return mistake
}

// failUntouchedResults returns the number of all results, and the first mistake.
func (d *Draft) failUntouchedResults(isWithheld bool) (results int, mistake error) {
	produced.EachResult(d.Resp, func(r produced.Result) {
		results++
		switch {
		case *r.Offset != offsetNotSet:
		case *r.Code != kerror.None || isWithheld: // without a response, nothing is acknowledged anyway
			*r.Offset = -1
		default:
			r.Fail(kerror.UnknownServerError, offsetNotSetText) // producers report this code instead of retrying
			if mistake == nil {
				mistake = offsetNotSetError(r.Partition, d.version)
			}
		}
	})
	return results, mistake
}

// withMissingResults returns a copy of resp with an untouched result for each batch that has none.
func withMissingResults(resp, req kwire.Message, version int16) kwire.Message {
	results, hasResult := produced.Items.Response.Entries(resp), produced.Set{}
	for _, e := range results {
		hasResult[produced.HashEntry(e, version)] = true
	}

	untouched := byname.ShallowCopy(resp)
	kreflect.OutlineAll(untouched, req)
	markOffsetsNotSet(untouched)
	for _, e := range produced.Items.Response.Entries(untouched) {
		if !hasResult[produced.HashEntry(e, version)] {
			results = append(results, e)
		}
	}
	return produced.Items.Response.With(resp, results...)
}

func offsetNotSetError(p produced.Partition, version int16) error {
	topic := fmt.Sprintf("%.250q", p.Topic)
	if version >= produced.ByIDFrom {
		topic = fmt.Sprintf("ID %v", *p.TopicID)
	}
	return fmt.Errorf("%v v%d: topic %s, partition %d: %s", kafka.KeyProduce, version, topic, p.Index, offsetNotSetText)
}
