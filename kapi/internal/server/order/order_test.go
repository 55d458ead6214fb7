package order

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/produced"
	"github.com/kgen-go/kgen/kapi/internal/shared/rawbatch"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

const version = 9

// batch returns the header of a batch with one record.
func batch(sequence int32) []byte {
	b := make([]byte, rawbatch.HeaderSize)
	b[11], b[16], b[60] = rawbatch.HeaderSize-12, 2, 1 // the length, the format and the count
	rawbatch.Batch(b).SetNumbers(rawbatch.Numbers{ProducerID: 7, Sequence: sequence})
	return b
}

// request has a batch for each "PARTITION:SEQUENCE". A negative sequence number means none.
func request(batches string) *kafka.ProduceRequest {
	req := kafka.NewProduceRequest()
	topic := kwire.Add(&req.TopicData)
	topic.Name = "orders"
	for b := range strings.FieldsSeq(batches) {
		var sequence int32
		p := kwire.Add(&topic.PartitionData)
		fmt.Sscanf(b, "%d:%d", &p.Index, &sequence)
		p.Records = batch(sequence)
	}
	return req
}

// A rig is a connection whose handler gives out the offsets from 100.
type rig struct {
	server Server
	conn   Conn
	stored int64

	code       kerror.Code // that the handler sets for partition 0
	isAcks0    bool
	isWithheld bool // the handler clears Acks, and sets no offset
}

// A call is a request that its handler has got.
type call struct {
	Request
	resp kwire.Message
}

func (c *call) results() []kafka.ProduceResponsePartitionProduceResponse {
	return c.resp.(*kafka.ProduceResponse).Responses[0].PartitionResponses
}

func (r *rig) start(batches string) *call {
	c, req := new(call), kwire.Message(request(batches))
	if _, isClear := c.Start(&r.conn, req, version, !r.isAcks0); !isClear {
		req, _ = c.HoldBack(req, nil)
	}
	if req == nil {
		return c
	}

	c.resp = kafka.NewProduceResponse()
	kreflect.OutlineAll(c.resp, req)
	produced.EachResult(c.resp, func(result produced.Result) {
		switch {
		case result.Index == 0 && r.code != kerror.None:
			result.Fail(r.code, "")
		case r.isWithheld:
			*result.Offset = -1
		default:
			*result.Offset, *result.AppendTime = 100+r.stored, 100+r.stored
			r.stored++
		}
	})
	return c
}

// finish returns "PARTITION:OFFSET@TIME" or "PARTITION:CODE" for each result.
func (r *rig) finish(c *call) string {
	c.CheckOvertaking()
	var results []string
	produced.EachResult(c.Settle(c.resp, kafka.NewProduceResponse(), r.isWithheld), func(result produced.Result) {
		if *result.Code != kerror.None {
			results = append(results, fmt.Sprint(result.Index, ":", *result.Code))
		} else {
			results = append(results, fmt.Sprint(result.Index, ":", *result.Offset, "@", *result.AppendTime))
		}
	})
	c.Finish()
	return strings.Join(results, " ")
}

func (r *rig) serve(batches string) string { return r.finish(r.start(batches)) }

func (r *rig) serveWith(code kerror.Code, batches string) {
	r.code = code
	r.serve(batches)
	r.code = kerror.None
}

func TestResultsOfARequest(t *testing.T) {
	const refused, failure = "NOT_ENOUGH_REPLICAS", kerror.KafkaStorageError
	first := produced.Partition{Topic: "orders", TopicID: new(kwire.UUID)}
	deleted := func(name kwire.NullString, code kerror.Code) func(*rig) {
		return func(r *rig) {
			r.serve("0:0")
			r.server.NoteDeletion(&kafka.DeleteTopicsResponse{
				Responses: []kafka.DeleteTopicsResponseDeletableTopicResult{{Name: name, ErrorCode: code}},
			})
		}
	}
	type results = []kafka.ProduceResponsePartitionProduceResponse
	edited := func(batches string, edit func(results) results) func(*rig) {
		return func(r *rig) {
			c := r.start(batches)
			c.resp.(*kafka.ProduceResponse).Responses[0].PartitionResponses = edit(c.results())
			r.finish(c)
		}
	}
	withheld := func(offset int64, code kerror.Code) func(*rig) {
		return func(r *rig) {
			r.isWithheld = true
			edited("0:0", func(rs results) results { rs[0].BaseOffset, rs[0].ErrorCode = offset, code; return rs })(r)
			r.isWithheld = false
		}
	}
	issuedTwice := func(req kafka.InitProducerIdRequest, code kerror.Code) func(*rig) {
		return func(r *rig) {
			r.serve("0:0")
			for range 2 {
				r.server.NoteProducer(&req, &kafka.InitProducerIdResponse{ErrorCode: code, ProducerId: 7, ProducerEpoch: 1})
			}
		}
	}

	for name, test := range map[string]struct {
		before        func(*rig)
		batches, want string
	}{
		"behind_a_failure":       {func(r *rig) { r.serveWith(failure, "0:0 1:0") }, "0:1 1:1", "0:" + refused + " 1:101@101"},
		"behind_a_known_copy":    {func(r *rig) { r.serveWith(kerror.DuplicateSequenceNumber, "0:0") }, "0:1", "0:100@100"},
		"behind_a_panic":         {func(r *rig) { r.start("0:0").Finish() }, "0:1", "0:" + refused},
		"behind_a_lost_result":   {func(r *rig) { c := r.start("0:0"); c.resp = kafka.NewProduceResponse(); r.finish(c) }, "0:1", "0:" + refused},
		"behind_a_failed_Acks_0": {func(r *rig) { r.isAcks0 = true; r.serveWith(failure, "0:0") }, "0:1", "0:" + refused},
		"behind_mixed_results":   {func(r *rig) { c := r.start("0:0 0:-1"); c.results()[1].ErrorCode = failure; r.finish(c) }, "0:1", "0:" + refused},
		"behind_two_failures":    {func(r *rig) { r.start("0:0 1:0").Finish() }, "0:1 1:1", "0:" + refused + " 1:" + refused},
		"behind_a_first_failure": {edited("0:0 0:-1", func(rs results) results { rs[0].ErrorCode = failure; return rs }), "0:1", "0:" + refused},
		"without_numbers":        {func(r *rig) { r.serveWith(failure, "0:0") }, "0:-1", "0:100@100"},

		"gap":                  {func(r *rig) { r.serve("0:0 1:0") }, "0:2 1:1", "0:" + refused + " 1:102@102"},
		"behind_a_gap":         {func(r *rig) { r.serve("0:0"); r.serve("0:2") }, "0:3", "0:" + refused},
		"resent_gap":           {func(r *rig) { r.serve("0:0 1:0"); r.serve("0:2") }, "0:2 1:2", "0:102@102 1:" + refused},
		"resent_gap_elsewhere": {func(r *rig) { r.serve("0:0"); r.serve("0:2"); r.conn = r.server.NewConn() }, "0:2", "0:" + refused},

		"resent":                   {func(r *rig) { r.serve("0:0 1:0") }, "1:0", "1:101@101"},
		"resent_among_others":      {func(r *rig) { r.serve("1:0") }, "0:0 1:0 2:0", "0:101@101 1:100@100 2:102@102"},
		"resent_after_a_swap":      {edited("0:0 1:0", func(rs results) results { return results{rs[1], rs[0]} }), "0:0 1:0", "0:100@100 1:101@101"},
		"resent_after_an_omission": {edited("0:0 1:0", func(rs results) results { return rs[1:] }), "1:0", "1:101@101"},
		"resent_with_company":      {func(r *rig) { r.serve("0:0") }, "0:0 0:-1", "0:101@101 0:102@102"},
		"resent_from_company":      {func(r *rig) { r.serve("0:0 0:-1") }, "0:0", "0:102@102"},
		"resent_after_a_failure":   {func(r *rig) { r.serveWith(failure, "0:0 1:0") }, "0:0 1:0", "0:101@101 1:100@100"},
		"resent_known_copy":        {func(r *rig) { r.serveWith(kerror.DuplicateSequenceNumber, "0:0") }, "0:0", "0:100@100"},
		"resent_with_Acks_0":       {func(r *rig) { r.serve("0:0"); r.isAcks0 = true }, "0:0", "0:101@101"},
		"resent_after_withheld":    {func(r *rig) { r.isWithheld = true; r.serve("0:0"); r.isWithheld = false }, "0:0", "0:100@100"},
		"resent_withheld_at_0":     {withheld(0, kerror.None), "0:0", "0:0@-1"},
		"resent_withheld_failure":  {withheld(0, failure), "0:0", "0:100@100"},
		"resent_without_offset":    {edited("0:0", func(rs results) results { rs[0].BaseOffset = -1; return rs }), "0:0", "0:-1@100"},
		"resent_without_table":     {func(r *rig) { r.conn = Conn{}; r.serve("0:0") }, "0:0", "0:101@101"},

		"restored":            {func(r *rig) { r.server.Restore(first, 50, batch(0)) }, "0:0 1:0", "0:50@-1 1:100@100"},
		"truncated":           {func(r *rig) { r.serve("0:0 1:0"); r.server.Truncate(first, 100) }, "0:0 1:0", "0:102@102 1:101@101"},
		"deleted":             {deleted(kwire.StringOf("orders"), kerror.None), "0:0", "0:101@101"},
		"deleted_by_ID":       {deleted(kwire.NullString{}, kerror.None), "0:0", "0:101@101"},
		"other_topic_deleted": {deleted(kwire.StringOf("other"), kerror.None), "0:0", "0:100@100"},
		"deletion_failed":     {deleted(kwire.StringOf("orders"), failure), "0:0", "0:100@100"},
		"ID_is_shared":        {issuedTwice(kafka.InitProducerIdRequest{ProducerId: -1, ProducerEpoch: -1}, kerror.None), "0:0", "0:101@101"},
		"ID_is_renewed":       {issuedTwice(kafka.InitProducerIdRequest{ProducerId: 7}, kerror.None), "0:0", "0:100@100"},
		"ID_keeps_its_epoch":  {issuedTwice(kafka.InitProducerIdRequest{ProducerId: 7, ProducerEpoch: 1}, kerror.None), "0:0", "0:101@101"},
		"ID_is_refused":       {issuedTwice(kafka.InitProducerIdRequest{ProducerId: -1}, failure), "0:0", "0:100@100"},
	} {
		t.Run(name, func(t *testing.T) {
			r := new(rig)
			r.conn = r.server.NewConn()
			test.before(r)

			if got := r.serve(test.batches); got != test.want {
				t.Errorf("got the results %q, want %q", got, test.want)
			}
		})
	}
}

func TestReceiptDoesNotCoverDataBehindItsBatch(t *testing.T) {
	r := new(rig)
	r.conn = r.server.NewConn()
	r.serve("0:0")
	req := request("0:0")
	req.TopicData[0].PartitionData[0].Records = append(batch(0), batch(1)...)

	var c Request
	c.Start(&r.conn, req, version, true)

	if admitted, err := c.HoldBack(req, nil); admitted != req || err != nil {
		t.Errorf("HoldBack() = %v, %v, want the whole request", admitted, err)
	}
}

func TestOverlappingBatchFailsBehindAFailure(t *testing.T) {
	r := &rig{code: kerror.KafkaStorageError}
	r.conn = r.server.NewConn()
	failing := r.start("0:0")
	r.code = kerror.None
	behind := r.start("0:1 1:0")

	r.finish(failing)
	err, got := behind.CheckOvertaking(), r.finish(behind)

	if want := "0:NOT_ENOUGH_REPLICAS 1:101@101"; got != want || !errors.Is(err, kerror.NotEnoughReplicas.Err()) {
		t.Errorf("got the results %q and the error %v, want %q", got, err, want)
	}
	if code := behind.results()[0].ErrorCode; code != kerror.None {
		t.Errorf("the handler's response has changed to %v", code)
	}
	if got, want := r.serve("0:0")+" "+r.serve("0:1"), "0:102@102 0:103@103"; got != want {
		t.Errorf("the resent batches get %q, want %q", got, want)
	}
}

func TestOverlappingBatchKeepsItsOwnFailure(t *testing.T) {
	r := &rig{code: kerror.KafkaStorageError}
	failing, behind := r.start("0:0"), r.start("0:1")

	r.finish(failing)

	if got, want := r.finish(behind), "0:KAFKA_STORAGE_ERROR"; got != want {
		t.Errorf("got the result %q, want %q", got, want)
	}
}

func TestDeletionByIDCountsBesideOneByName(t *testing.T) {
	r := new(rig)
	r.conn = r.server.NewConn()
	r.serve("0:0")

	r.server.NoteDeletion(&kafka.DeleteTopicsResponse{
		Responses: []kafka.DeleteTopicsResponseDeletableTopicResult{{}, {Name: kwire.StringOf("other")}},
	})

	if got, want := r.serve("0:0"), "0:101@101"; got != want {
		t.Errorf("got the result %q, want %q", got, want)
	}
}

func TestStartCountsAllRecordsButNotesOnlySequences(t *testing.T) {
	for batches, hasSequences := range map[string]bool{"0:-1 1:-1": false, "0:-1 1:0": true} {
		var c Conn

		size, isClear := new(Request).Start(&c, request(batches), version, true)

		if size != 2*rawbatch.HeaderSize || !isClear || c.HasSequences() != hasSequences {
			t.Errorf("Start(%s) = %d, %t, and HasSequences() = %t", batches, size, isClear, c.HasSequences())
		}
	}
}
