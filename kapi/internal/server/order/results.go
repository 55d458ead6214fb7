package order

import (
	"slices"

	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kapi/internal/shared/itemlist"
	"github.com/kgen-go/kgen/kapi/internal/shared/produced"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// This file writes and reads the results of a request's batches in its response.

// withLateFailures returns a copy of resp in which the late batches fail. The handler may have stored
// them, but an acknowledgment would cover the failed batch too.
func (r *Request) withLateFailures(resp kwire.Message) kwire.Message {
	resp = byname.WithCopiedLists(resp, "Responses", "PartitionResponses")
	produced.EachResult(resp, func(result produced.Result) {
		if result.IsAcknowledged() && r.late[result.Hash(r.version)] {
			result.Fail(overtakingCode, overtakingText)
		}
	})
	return resp
}

// withVerdicts returns a response that also has the results of the batches that were held back. resp may be nil.
func (r *Request) withVerdicts(resp, like kwire.Message) kwire.Message {
	decided := byname.ShallowCopy(like)
	kreflect.OutlineAll(decided, r.heldBack)
	produced.EachResult(decided, func(result produced.Result) {
		writeVerdict(result, r.verdicts[result.Hash(r.version)])
	})
	if resp == nil {
		return decided
	}

	places := map[produced.Hash]int{}
	for i, b := range r.batches {
		places[b.partition] = i
	}
	shape := &produced.Items.Response
	results := append(shape.Entries(resp), shape.Entries(decided)...)
	slices.SortStableFunc(results, func(a, b itemlist.Entry) int {
		return places[produced.HashEntry(a, r.version)] - places[produced.HashEntry(b, r.version)]
	})
	return shape.With(resp, results...)
}

func writeVerdict(result produced.Result, v verdict) {
	switch v.reason {
	case reasonOvertakes:
		result.Fail(overtakingCode, overtakingText)
	case reasonStillRunning:
		result.Fail(kerror.RequestTimedOut, "an earlier attempt is still being stored")
	case reasonResent:
		*result.Offset = v.offset
		if result.AppendTime != nil {
			*result.AppendTime = v.appendTime
		}
	}
}

// readOutcomes sets the outcome of each batch. One that resp omits has failed.
func (r *Request) readOutcomes(resp kwire.Message) {
	if r.readSuccesses(resp) {
		return
	}

	outcomes := map[produced.Hash]batchOutcome{}
	produced.EachResult(resp, func(result produced.Result) {
		p, outcome := result.Hash(r.version), outcomeOf(result)
		if other, isRepeated := outcomes[p]; isRepeated { // nothing tells which result belongs to which batch
			outcome = batchOutcome{isAcknowledged: outcome.isAcknowledged && other.isAcknowledged}
		}
		outcomes[p] = outcome
	})
	for i := range r.batches {
		r.batches[i].outcome = outcomes[r.batches[i].partition]
	}
}

// readSuccesses is readOutcomes for the usual response, which has a success for each batch, in the same
// order. It reports whether resp is one.
func (r *Request) readSuccesses(resp kwire.Message) bool {
	hasher, n, isUsual := produced.Hasher{Version: r.version}, 0, true
	produced.EachResult(resp, func(result produced.Result) {
		isUsual = isUsual && n < len(r.batches) && *result.Code == kerror.None &&
			hasher.Hash(result.Partition) == r.batches[n].partition
		if isUsual {
			r.batches[n].outcome = outcomeOf(result)
			n++
		}
	})
	return isUsual && n == len(r.batches)
}

func outcomeOf(result produced.Result) batchOutcome {
	outcome := batchOutcome{
		isAcknowledged: result.IsAcknowledged(),
		hasReceipt:     *result.Code == kerror.None,
		receipt:        receipt{offset: *result.Offset, appendTime: -1},
	}
	if result.AppendTime != nil {
		outcome.appendTime = *result.AppendTime
	}
	return outcome
}
