package routes

import (
	"context"
	"errors"
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

const topic, group, transaction = "routes", "g", "tx"

// The broker that Route names must accept a request. The test sends each
// request to all three brokers. The other two must return the error code for a
// wrong broker, except for requests that every broker answers or forwards.
func TestBrokers(t *testing.T) {
	brokers, err := cluster.Start(3, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer brokers.Stop()

	c, err := kapi.Connect(t.Context(), brokers.Brokers[0].Addr, "test")
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	id := prepare(t, c)

	fetch := kafka.NewFetchRequest()
	p := *kafka.NewFetchRequestPartition()
	p.PartitionMaxBytes = 1 << 20
	fetch.Topics = []kafka.FetchRequestTopic{{Topic: topic, TopicId: id, Partitions: []kafka.FetchRequestPartition{p}}}

	offsets := kafka.NewListOffsetsRequest()
	offsets.Topics = []kafka.ListOffsetsRequestTopic{{
		Name:       topic,
		Partitions: []kafka.ListOffsetsRequestPartition{{CurrentLeaderEpoch: -1, Timestamp: -1}},
	}}

	committed := *kafka.NewOffsetFetchRequestGroup()
	committed.GroupId, committed.Topics = group, nil
	fetchOffsets := kafka.NewOffsetFetchRequest()
	fetchOffsets.Groups = []kafka.OffsetFetchRequestGroup{committed}

	producer := kafka.NewInitProducerIdRequest()
	producer.TransactionalId, producer.TransactionTimeoutMs = kwire.StringOf(transaction), 1000

	create := kafka.NewCreateTopicsRequest()
	create.ValidateOnly = true
	create.Topics = []kafka.CreateTopicsRequestCreatableTopic{{Name: "another", NumPartitions: 1, ReplicationFactor: 1}}

	quotas := kafka.NewAlterClientQuotasRequest()
	quotas.ValidateOnly = true

	for _, test := range []struct {
		req kwire.Message
		// wrongBroker is the error code of the two brokers that cannot answer,
		// or None if all brokers accept the request.
		wrongBroker kerror.Code
	}{
		{fetch, kerror.NotLeaderOrFollower},
		{offsets, kerror.NotLeaderOrFollower},
		{fetchOffsets, kerror.NotCoordinator},
		{&kafka.HeartbeatRequest{GroupId: group, MemberId: "m", GenerationId: 1}, kerror.NotCoordinator},
		{producer, kerror.NotCoordinator},
		{&kafka.DescribeTransactionsRequest{TransactionalIds: []string{transaction}}, kerror.NotCoordinator},
		{create, kerror.None},
		{quotas, kerror.None},
		{kafka.NewDescribeUserScramCredentialsRequest(), kerror.None},
		{kafka.NewDescribeClusterRequest(), kerror.None},
		{kafka.NewDescribeQuorumRequest(), kerror.None},
		{kafka.NewListGroupsRequest(), kerror.None},
	} {
		key := kafka.Key(test.req.Info().APIKey)
		rejected := 0
		for node := int32(1); node <= 3; node++ {
			conn, err := c.Broker(t.Context(), node)
			if err != nil {
				t.Fatal(err)
			}
			err = send(t, conn, test.req)
			if test.wrongBroker == kerror.None && err != nil {
				t.Errorf("%s: error from broker %d: %v", key, node, err)
			} else if err != nil && errors.Is(err, test.wrongBroker.Err()) {
				rejected++
			}
		}

		t.Logf("%s: Route returns %s; %d of 3 brokers reject it", key, kapi.Route(key), rejected)
		switch target := kapi.Route(key); {
		case test.wrongBroker == kerror.None &&
			(target == kapi.PartitionLeader || target == kapi.GroupCoordinator || target == kapi.TransactionCoordinator):
			t.Errorf("%s: Route returns %s, but all brokers accept the request", key, target)
		case test.wrongBroker != kerror.None && rejected != 2:
			t.Errorf("%s: Route returns %s, so 2 brokers must return %s; %d do",
				key, target, test.wrongBroker, rejected)
		}
	}
}

// send sends a request and returns the first error code in the response as an
// error.
func send(t *testing.T, conn *kapi.Conn, req kwire.Message) error {
	t.Helper()
	resp, err := kafka.NewResponse(kafka.Key(req.Info().APIKey))
	if err == nil {
		err = conn.RoundTrip(req, resp)
	}
	if err != nil {
		t.Fatalf("%s: %v", req.Info().Name, err)
	}
	return kapi.Err(resp)
}

// prepare creates a topic with one record, a group and a transactional ID, and
// returns the ID of the topic. kapi.Cluster sends the requests to the brokers
// that Route names.
func prepare(t *testing.T, c *kapi.Cluster) kwire.UUID {
	t.Helper()
	ctx := context.WithoutCancel(t.Context())
	create := kafka.NewCreateTopicsRequest()
	create.Topics = []kafka.CreateTopicsRequestCreatableTopic{{Name: topic, NumPartitions: 1, ReplicationFactor: 1}}
	created, err := kapi.Ask(ctx, c, create)
	if err != nil {
		t.Fatal(err)
	}
	// Until a broker learns of the topic, it rejects requests with a different code.
	if err := cluster.AwaitTopics(ctx, c, topic); err != nil {
		t.Fatal(err)
	}

	batch, err := records.Build(nil, records.Record{Value: []byte("v")})
	if err != nil {
		t.Fatal(err)
	}
	if offset, err := c.Produce(ctx, topic, 0, batch); err != nil || offset != 0 {
		t.Fatalf("Produce returns offset %d, error %v", offset, err)
	}
	if data, err := c.Fetch(ctx, topic, 0, 0); err != nil || len(data) != len(batch) {
		t.Fatalf("Fetch returns %d bytes, error %v; want %d bytes", len(data), err, len(batch))
	}

	committed := *kafka.NewOffsetFetchRequestGroup()
	committed.GroupId, committed.Topics = group, nil
	offsets := kafka.NewOffsetFetchRequest()
	offsets.Groups = []kafka.OffsetFetchRequestGroup{committed}
	if _, err := kapi.Ask(ctx, c, offsets); err != nil {
		t.Fatal(err)
	}

	producer := kafka.NewInitProducerIdRequest()
	producer.TransactionalId, producer.TransactionTimeoutMs = kwire.StringOf(transaction), 1000
	if _, err := kapi.Ask(ctx, c, producer); err != nil {
		t.Fatal(err)
	}
	return created.Topics[0].TopicId
}
