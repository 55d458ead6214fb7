package server_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// Results that do not exist must have the values that Kafka's request classes use, but only
// after a failure. Package conformance/clients compares all APIs with these classes.
func TestFailedResults(t *testing.T) {
	var s kapi.Server
	refused := kerror.TopicAuthorizationFailed.Err()
	kapi.Handle(&s, func(h *kafka.RequestHeader, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
		AcknowledgeAll(h, req, resp)
		return refused
	})
	kapi.Handle(&s, func(*kafka.RequestHeader, *kafka.FetchRequest, *kafka.FetchResponse) error { return refused })
	kapi.Handle(&s, func(*kafka.RequestHeader, *kafka.DeleteRecordsRequest, *kafka.DeleteRecordsResponse) error {
		return refused
	})
	conn := Serve(t, &s)

	produce := &kafka.ProduceRequest{
		Acks: -1,
		TopicData: []kafka.ProduceRequestTopicProduceData{
			{PartitionData: []kafka.ProduceRequestPartitionProduceData{{Records: []byte{}}, {Index: 1, Records: []byte{}}}},
		},
	}
	for _, want := range []int64{-1, 0} {
		produced, err := kapi.Do(conn, produce)
		if err != nil {
			t.Fatal(err)
		}
		p := produced.Responses[0].PartitionResponses[1]
		if p.BaseOffset != want || (p.ErrorCode == kerror.TopicAuthorizationFailed) != (want < 0) {
			t.Errorf("Produce: got %+v, want the base offset %d", p, want)
		}
		refused = nil
	}

	refused = kerror.TopicAuthorizationFailed.Err()
	deleted, err := kapi.Do(conn, &kafka.DeleteRecordsRequest{
		Topics: []kafka.DeleteRecordsRequestTopic{
			{Partitions: make([]kafka.DeleteRecordsRequestPartition, 1)},
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	if p := deleted.Topics[0].Partitions[0]; p.LowWatermark != -1 {
		t.Errorf("DeleteRecords: got %+v, want the low watermark -1", p)
	}

	req := kafka.NewFetchRequest()
	req.Topics = []kafka.FetchRequestTopic{
		{Partitions: []kafka.FetchRequestPartition{*kafka.NewFetchRequestPartition()}},
	}
	fetched, err := kapi.Do(conn, req)
	if err != nil {
		t.Fatal(err)
	}
	if p := fetched.Responses[0].Partitions[0]; p.HighWatermark != -1 || p.Records == nil || len(p.Records) > 0 {
		t.Errorf("Fetch: got %+v, want the high watermark -1 and empty records", p)
	}
}

// The leader of a partition can have the node ID 0. Metadata and responses that do not
// contain the partition are errors.
func TestPartitionFailures(t *testing.T) {
	var s kapi.Server
	var metadata *kafka.MetadataResponse
	var fetched []kafka.FetchResponseFetchableTopicResponse
	var produced []kafka.ProduceResponseTopicProduceResponse
	var refused error
	kapi.Handle(&s, func(_ *kafka.RequestHeader, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		resp.Brokers = []kafka.MetadataResponseBroker{{NodeId: 0, Host: "127.0.0.1", Port: int32(s.Addr().Port)}}
		resp.Topics = metadata.Topics
		return nil
	})
	kapi.Handle(&s, func(_ *kafka.RequestHeader, req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
		if req.MaxBytes != 8<<20 || req.Topics[0].Partitions[0].PartitionMaxBytes != 8<<20 {
			t.Errorf("got the request %+v, want a limit of 8 MiB", req)
		}
		resp.Responses = fetched
		if len(fetched) > 0 {
			resp.ThrottleTimeMs = 1 // after a response with records
		}
		return refused
	})
	kapi.Handle(&s, func(_ *kafka.RequestHeader, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
		req.TopicData = nil // or the server would add the missing results
		resp.Responses = produced
		return refused
	})

	topic := func(name string, leader int32) *kafka.MetadataResponse {
		return &kafka.MetadataResponse{Topics: []kafka.MetadataResponseTopic{{
			Name:       kwire.StringOf(name),
			Partitions: []kafka.MetadataResponsePartition{{LeaderId: leader}},
		}}}
	}
	onePartition := make([]kafka.FetchResponsePartitionData, 1)
	oneResult := make([]kafka.ProduceResponsePartitionProduceResponse, 1)

	for _, test := range []struct {
		name     string
		metadata *kafka.MetadataResponse
		fetched  []kafka.FetchResponseFetchableTopicResponse
		produced []kafka.ProduceResponseTopicProduceResponse
		want     string // in the errors
	}{
		{
			"leader 0",
			topic("t", 0),
			[]kafka.FetchResponseFetchableTopicResponse{{Partitions: onePartition}},
			[]kafka.ProduceResponseTopicProduceResponse{{PartitionResponses: oneResult}},
			"",
		},
		{"no topics", topic("t", 0), nil, nil, "Response does not contain partition t-0"},
		{
			"no partitions",
			topic("t", 0),
			make([]kafka.FetchResponseFetchableTopicResponse, 1),
			make([]kafka.ProduceResponseTopicProduceResponse, 1),
			"Response does not contain partition t-0",
		},
		{
			"two topics",
			topic("t", 0),
			[]kafka.FetchResponseFetchableTopicResponse{{Partitions: onePartition}, {}},
			[]kafka.ProduceResponseTopicProduceResponse{{PartitionResponses: oneResult}, {}},
			"Response does not contain partition t-0",
		},
		{"another topic", topic("u", 0), nil, nil, "UNKNOWN_TOPIC_OR_PARTITION"},
		{"unknown leader", topic("t", 5), nil, nil, "no broker with node ID 5"},
	} {
		metadata, fetched, produced = test.metadata, test.fetched, test.produced
		c := Start(t, &s)
		c.Patience = -1

		_, fetchErr := c.Reader("t", 0).Fetch(t.Context(), 0)
		_, produceErr := c.Produce(t.Context(), "t", 0, nil)
		for _, err := range []error{fetchErr, produceErr} {
			if (err == nil) != (test.want == "") || err != nil && !strings.Contains(err.Error(), test.want) {
				t.Errorf("%s: got error %v, want %q", test.name, err, test.want)
			}
		}
		s.Close()
	}

	metadata, refused = topic("t", 0), kerror.TopicAuthorizationFailed.Err()
	c := Start(t, &s)
	if _, err := c.Reader("t", 0).Fetch(t.Context(), 0); !errors.Is(err, refused) {
		t.Errorf("refused: got error %v, want TOPIC_AUTHORIZATION_FAILED", err)
	}

	c = Start(t, new(kapi.Server))
	if _, err := c.Reader("t", 0).Fetch(t.Context(), 0); !errors.Is(err, kwire.ErrUnsupportedVersion) {
		t.Errorf("without Metadata: got error %v, want ErrUnsupportedVersion", err)
	}
}
