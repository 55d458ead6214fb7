package client_test

import (
	"context"
	"errors"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/someapis"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

var create = &kafka.CreateTopicsRequest{
	TimeoutMs: 1000,
	Topics:    []kafka.CreateTopicsRequestCreatableTopic{{Name: "a"}},
}

// Ask must find the right broker. Each broker only has handlers for its own
// requests, so a request to the wrong one fails.
func TestAskRoutes(t *testing.T) {
	_, c := startPair(t)

	if resp, err := Ask(t.Context(), c, create); err != nil || resp.Topics[0].Name != "a" {
		t.Errorf("CreateTopics, for the controller: %+v, %v", resp, err)
	}

	if _, err := Ask(t.Context(), c, &kafka.OffsetDeleteRequest{GroupId: "g"}); err != nil {
		t.Errorf("OffsetDelete, for the group coordinator: %v", err)
	}

	add := &kafka.AddPartitionsToTxnRequest{
		V3AndBelowTransactionalId: "t",
		V3AndBelowTopics:          []kafka.AddPartitionsToTxnRequestTopic{{Name: "a", Partitions: []int32{0}}},
	}
	if _, err := Ask(t.Context(), c, add); err != nil {
		t.Errorf("AddPartitionsToTxn, for the transaction coordinator: %v", err)
	}

	if _, err := Ask(t.Context(), c, kafka.NewMetadataRequest()); err != nil {
		t.Errorf("Metadata, for any broker: %v", err)
	}

	_, err := Ask(t.Context(), c, kafka.NewFetchRequest())
	if err == nil || !strings.Contains(err.Error(), "partition leader") {
		t.Errorf("Fetch: got error %v, want one that names the partition leader", err)
	}

	if _, err := c.Broker(t.Context(), 3); !errors.Is(err, kerror.BrokerNotAvailable.Err()) {
		t.Errorf("node 3: got error %v, want BROKER_NOT_AVAILABLE", err)
	}
}

// Ask must retry after most retriable codes, until its patience or the context
// ends.
func TestAskRetries(t *testing.T) {
	p, c := startPair(t)

	for _, code := range []kerror.Code{kerror.NotController, kerror.ThrottlingQuotaExceeded} {
		p.refusals.Store(2)
		p.code = code
		if _, err := kapi.Ask(t.Context(), c, create); err != nil || p.refusals.Load() != 0 {
			t.Errorf("after two responses with %s: got error %v with %d refusals left, want neither",
				code, err, p.refusals.Load())
		}
	}

	for _, code := range []kerror.Code{kerror.PolicyViolation, kerror.UnknownTopicOrPartition, kerror.RequestTimedOut} {
		p.refusals.Store(2)
		p.code = code
		resp, err := kapi.Ask(t.Context(), c, create)
		if !errors.Is(err, code.Err()) || p.refusals.Load() != 1 || resp.Topics[0].ErrorCode != code {
			t.Errorf("%s: got error %v with %d refusals left, want this code and 1 left, because Ask must not retry",
				code, err, p.refusals.Load())
		}
	}

	c.Patience = -1
	p.refusals.Store(2)
	p.code = kerror.NotController
	_, err := kapi.Ask(t.Context(), c, create)
	if !errors.Is(err, kerror.NotController.Err()) || p.refusals.Load() != 1 {
		t.Errorf("negative Patience: got error %v with %d refusals left, want NOT_CONTROLLER and 1 left",
			err, p.refusals.Load())
	}

	c.Patience = time.Hour
	p.refusals.Store(1 << 30)
	p.code = kerror.NotController
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Millisecond)
	defer cancel()
	if _, err := kapi.Ask(ctx, c, create); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("got error %v, want context.DeadlineExceeded", err)
	}

	p.refusals.Store(0)
	if _, err := kapi.Ask(t.Context(), c, create); err != nil {
		t.Errorf("the next request after the end of a context: %v", err)
	}
}

// After a failed connection, the first request must return an error. The next
// one must use a new connection.
func TestReconnects(t *testing.T) {
	p, c := startPair(t)
	c.Patience = -1

	for name, ask := range map[string]func() error{
		"Ask": func() error {
			_, err := kapi.Ask(t.Context(), c, create)
			return err
		},
		"Call": func() error {
			conn, err := c.Broker(t.Context(), 2)
			if err == nil {
				_, err = kapi.Call(conn, create)
			}
			return err
		},
	} {
		if err := ask(); err != nil {
			t.Fatal(name, err)
		}

		p.second.Close()
		if err := ask(); err == nil {
			t.Errorf("%s: got a response from a closed broker", name)
		}

		Launch(t, &p.second)
		if err := ask(); err != nil {
			t.Errorf("%s after the broker is back: %v", name, err)
		}
	}
}

// Timeout must also limit the first response of a broker that accepts the
// connection but does not answer.
func TestTimeoutOfSilentBroker(t *testing.T) {
	n, g := newNetwork(), NewGate(t)
	kapi.Handle(&n.brokers[1], func(*Header, *kafka.ApiVersionsRequest, *kafka.ApiVersionsResponse) error {
		return g.Hold()
	})
	n.shift.Store(1)
	c := n.connect(t, 0)
	c.Timeout, c.Patience = 10*time.Millisecond, -1

	_, err := kapi.Ask(t.Context(), c, create)
	if !errors.Is(err, context.DeadlineExceeded) && !errors.Is(err, os.ErrDeadlineExceeded) {
		t.Errorf("got error %v, want a timeout", err)
	}
}

func TestOffsetFetchLiteralSurvivesBrokerUpgrade(t *testing.T) {
	n := newNetwork()
	on(n, func(int32, *kafka.OffsetFetchRequest, *kafka.OffsetFetchResponse) error { return nil })
	c := n.connect(t, 0)

	req := &kafka.OffsetFetchRequest{Groups: []kafka.OffsetFetchRequestGroup{{GroupId: "g0", MemberEpoch: -1}}}
	for _, version := range []int16{7, 8} {
		c.Limits = kapi.Versions{kafka.KeyOffsetFetch: {Highest: version}}
		WantLog(t, Must(kapi.Ask(t.Context(), c, req)), `{Groups: [{GroupId: "g0"}]}`)
	}

	if req.Topics != nil {
		t.Error("Ask modified the request")
	}
}

// Kafka honors the isolation level only for replica -1. The brokers respond with the replica
// as the offset.
func TestListOffsetsComesFromClient(t *testing.T) {
	n := newNetwork()
	on(n, func(_ int32, req *kafka.ListOffsetsRequest, resp *kafka.ListOffsetsResponse) error {
		resp.Topics[0].Partitions[0].Offset = int64(req.ReplicaId)
		return nil
	})
	c := n.connect(t, 0)

	type embedding struct{ *someapis.ListOffsetsRequest }
	for _, test := range []struct {
		isolation     int8
		replica, sent int32
	}{
		{1, 0, -1},
		{1, -1, -1},
		{1, -2, -2},
		{1, 3, 3},
		{0, 0, -1},
	} {
		req := someapis.NewListOffsetsRequest()
		req.IsolationLevel, req.ReplicaId = test.isolation, test.replica
		topic := kwire.Add(&req.Topics)
		topic.Name = "t"

		for partition := range int32(2) { // for one leader, then for two
			kwire.Add(&topic.Partitions).PartitionIndex = partition
			for _, m := range []kapi.Request[*someapis.ListOffsetsResponse]{req, &embedding{req}} {
				for _, p := range Must(kapi.Ask(t.Context(), c, m)).Topics[0].Partitions {
					if p.Offset != int64(test.sent) || req.ReplicaId != test.replica {
						t.Errorf("%+v, %T: the broker got replica %d, and the request has %d",
							test, m, p.Offset, req.ReplicaId)
					}
				}
			}
		}
	}
}
