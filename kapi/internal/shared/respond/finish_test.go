package respond

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/produced"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

type (
	topicResult     = kafka.ProduceResponseTopicProduceResponse
	partitionResult = kafka.ProduceResponsePartitionProduceResponse
)

// produceRequest has the partitions a/0, a/1 and b/0.
func produceRequest() *kafka.ProduceRequest {
	return &kafka.ProduceRequest{TopicData: []kafka.ProduceRequestTopicProduceData{
		{Name: "a", PartitionData: []kafka.ProduceRequestPartitionProduceData{{Index: 0}, {Index: 1}}},
		{Name: "b", PartitionData: []kafka.ProduceRequestPartitionProduceData{{Index: 0}}},
	}}
}

func acknowledgeAll(resp *kafka.ProduceResponse) {
	produced.EachResult(resp, func(r produced.Result) { *r.Offset = 5 })
}

// outcomes has the offset of each partition, or the code if it has failed.
func outcomes(resp kwire.Message) string {
	var all []string
	produced.EachResult(resp, func(r produced.Result) {
		outcome := any(*r.Offset)
		if *r.Code != kerror.None {
			outcome = *r.Code
		}
		all = append(all, fmt.Sprintf("%s/%d=%v", r.Topic, r.Index, outcome))
	})
	return strings.Join(all, " ")
}

func TestFinishOfProduce(t *testing.T) {
	for name, test := range map[string]struct {
		handle     func(resp *kafka.ProduceResponse)
		err        error
		isWithheld bool
		want       string
		isMistake  bool
	}{
		"acknowledges": {handle: acknowledgeAll, want: "a/0=5 a/1=5 b/0=5"},
		"skips_a_batch": {
			handle: func(resp *kafka.ProduceResponse) {
				resp.Responses[0].PartitionResponses[0].BaseOffset = 5
				resp.Responses[1].PartitionResponses[0].ErrorCode = kerror.CorruptMessage
			},
			want:      "a/0=5 a/1=UNKNOWN_SERVER_ERROR b/0=CORRUPT_MESSAGE",
			isMistake: true,
		},
		"skips_the_first_batch": {
			handle: func(resp *kafka.ProduceResponse) {
				resp.Responses[0].PartitionResponses[1].BaseOffset = 5
				resp.Responses[1].PartitionResponses[0].BaseOffset = 5
			},
			want:      "a/0=UNKNOWN_SERVER_ERROR a/1=5 b/0=5",
			isMistake: true,
		},
		"skips_without_response": {handle: func(*kafka.ProduceResponse) {}, isWithheld: true, want: "a/0=-1 a/1=-1 b/0=-1"},
		"removes_a_topic": {
			handle: func(resp *kafka.ProduceResponse) {
				acknowledgeAll(resp)
				resp.Responses = resp.Responses[:1]
			},
			want:      "a/0=5 a/1=5 b/0=UNKNOWN_SERVER_ERROR",
			isMistake: true,
		},
		"returns_a_code": {
			handle: acknowledgeAll,
			err:    kerror.CorruptMessage.Err(),
			want:   "a/0=CORRUPT_MESSAGE a/1=CORRUPT_MESSAGE b/0=CORRUPT_MESSAGE",
		},
		"appends_in_front_of_another_topic": {
			handle: func(resp *kafka.ProduceResponse) {
				acknowledgeAll(resp)
				*kwire.Add(&resp.Responses[0].PartitionResponses) = partitionResult{Index: 1, ErrorCode: kerror.CorruptMessage}
			},
			want: "a/0=5 a/1=CORRUPT_MESSAGE b/0=5",
		},
		"appends_in_a_copy_of_the_topics": {
			handle: func(resp *kafka.ProduceResponse) {
				acknowledgeAll(resp)
				resp.Responses = slices.Clone(resp.Responses)
				kwire.Add(&resp.Responses[1].PartitionResponses).ErrorCode = kerror.CorruptMessage
			},
			want: "a/0=5 a/1=5 b/0=CORRUPT_MESSAGE",
		},
		"appends_behind_a_removed_topic": {
			handle: func(resp *kafka.ProduceResponse) {
				acknowledgeAll(resp)
				kwire.Add(&resp.Responses[1].PartitionResponses).ErrorCode = kerror.CorruptMessage
				resp.Responses = resp.Responses[1:]
			},
			want:      "b/0=CORRUPT_MESSAGE a/0=UNKNOWN_SERVER_ERROR a/1=UNKNOWN_SERVER_ERROR",
			isMistake: true,
		},
		"appends_a_topic": {
			handle: func(resp *kafka.ProduceResponse) {
				acknowledgeAll(resp)
				failed := []partitionResult{{ErrorCode: kerror.CorruptMessage}}
				resp.Responses = append(resp.Responses, topicResult{Name: "a", PartitionResponses: failed})
			},
			want: "a/0=CORRUPT_MESSAGE a/1=5 b/0=5",
		},
	} {
		t.Run(name, func(t *testing.T) {
			req := produceRequest()
			d := NewRules(kafka.KeyProduce, req, (*kafka.ProduceResponse)(nil)).Start(req, 9)

			test.handle(d.Resp.(*kafka.ProduceResponse))
			resp, err := d.Finish(test.err, test.isWithheld)

			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(test.want, outcomes(resp)); diff != "" {
				t.Errorf("outcomes (-want +got):\n%s", diff)
			}
			if (d.Mistake != nil) != test.isMistake {
				t.Errorf("the mistake is %v, want one: %v", d.Mistake, test.isMistake)
			}
		})
	}
}

// The lengths of a removed group's lists must not be taken for those of the next list.
func TestAppendIsNoticedAtAnyDepth(t *testing.T) {
	type response = kafka.OffsetFetchResponse
	manyTopics := []kafka.OffsetFetchRequestTopics{{Name: "a", PartitionIndexes: []int32{0, 1, 2}}, {Name: "b"}}
	oneTopic := []kafka.OffsetFetchRequestTopics{{Name: "a", PartitionIndexes: []int32{0}}}
	manyTopics = append(manyTopics, make([]kafka.OffsetFetchRequestTopics, len(lengths{}.first))...)
	req := &kafka.OffsetFetchRequest{Groups: []kafka.OffsetFetchRequestGroup{{Topics: manyTopics}, {Topics: oneTopic}}}

	for name, test := range map[string]struct {
		handle func(*response)
		want   bool
	}{
		"nothing":               {func(*response) {}, false},
		"group":                 {func(r *response) { kwire.Add(&r.Groups) }, true},
		"topic":                 {func(r *response) { kwire.Add(&r.Groups[1].Topics) }, true},
		"last_partition":        {func(r *response) { kwire.Add(&r.Groups[1].Topics[0].Partitions) }, true},
		"list_that_was_empty":   {func(r *response) { kwire.Add(&r.Groups[0].Topics[1].Partitions) }, false},
		"removal":               {func(r *response) { r.Groups = nil }, false},
		"append_behind_removal": {func(r *response) { r.Groups[0].Topics = nil; kwire.Add(&r.Groups[1].Topics) }, true},
	} {
		t.Run(name, func(t *testing.T) {
			rules := NewRules(kafka.KeyOffsetFetch, req, (*response)(nil))
			d := rules.Start(req, 9)

			test.handle(d.Resp.(*response))

			if got := rules.lists.outgrow(d.Resp, &d.lengths); got != test.want {
				t.Errorf("the lists have grown: %v, want %v", got, test.want)
			}
		})
	}
}

func TestFieldOfForeignTypeIsRefused(t *testing.T) {
	type produceResponse struct {
		kafka.ProduceResponse
		Responses []struct{ PartitionResponses []struct{ BaseOffset int32 } }
	}
	type fetchResponse struct {
		kafka.FetchResponse
		Responses []struct{ Partitions []struct{ Records string } }
	}

	for field, test := range map[string]struct{ req, resp kwire.Message }{
		"BaseOffset": {new(kafka.ProduceRequest), new(produceResponse)},
		"Records":    {new(kafka.FetchRequest), new(fetchResponse)},
	} {
		t.Run(field, func(t *testing.T) {
			defer func() {
				if got := fmt.Sprint(recover()); !strings.Contains(got, field+" has type") {
					t.Errorf("the panic is %q, want one about the type of %s", got, field)
				}
			}()
			NewRules(kafka.Key(test.req.Info().APIKey), test.req, test.resp)
		})
	}
}
