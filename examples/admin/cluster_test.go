package main

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// newAdminBroker returns an unstarted broker that serves the admin APIs.
func newAdminBroker() *fakebroker.Broker {
	broker := fakebroker.NewUnstarted()
	broker.ServeAdmin()
	return broker
}

// start adds the topic orders with two partitions, and runs the broker until the test ends.
// It returns a client that does not retry.
func start(t *testing.T, broker *fakebroker.Broker) *kapi.Cluster {
	t.Helper()
	broker.AddTopic("orders", 2)
	check(t, broker.Start("127.0.0.1:0"))
	t.Cleanup(func() { broker.Close() })

	cluster, err := kapi.Connect(t.Context(), broker.Addr().String(), "test")
	check(t, err)
	t.Cleanup(func() { cluster.Close() })
	cluster.Patience = -1
	return cluster
}

// fill adds n records to each partition of orders.
func fill(t *testing.T, broker *fakebroker.Broker, n int) {
	t.Helper()
	for index := range int32(2) {
		check(t, broker.AddRecords("orders", index, make([]records.Record, n)...))
	}
}

// denyFirstPartition makes partition 0 fail in the requests of one API.
func denyFirstPartition(broker *fakebroker.Broker, denied kafka.Key) {
	broker.BeforePartition = func(api kafka.Key, _ string, index int32) kerror.Code {
		if api == denied && index == 0 {
			return kerror.TopicAuthorizationFailed
		}
		return kerror.None
	}
}

// setCommits commits offsets[i] in partition i of orders. Unlike Ask, it can commit -1.
func setCommits(t *testing.T, broker *fakebroker.Broker, groupID string, offsets ...int64) {
	t.Helper()
	req := kafka.NewOffsetCommitRequest()
	req.GroupId = groupID
	topic := kwire.Add(&req.Topics)
	topic.Name = "orders"
	for index, offset := range offsets {
		p := kwire.Add(&topic.Partitions)
		p.PartitionIndex, p.CommittedOffset = int32(index), offset
	}

	conn, err := kapi.Dial(t.Context(), broker.Addr().String(), "test")
	check(t, err)
	defer conn.Close()
	_, err = kapi.Call(conn, req)
	check(t, err)
}

// join gives a group a member that subscribes to a topic and holds the given partitions of it.
func join(t *testing.T, cluster *kapi.Cluster, groupID, topicName string, held ...int32) {
	t.Helper()
	subscription, err := kwire.AppendVersioned(nil, &kafka.ConsumerProtocolSubscription{Topics: []string{topicName}}, 0)
	check(t, err)
	req := kafka.NewJoinGroupRequest()
	req.GroupId, req.ProtocolType = groupID, "consumer"
	protocol := kwire.Add(&req.Protocols)
	protocol.Name, protocol.Metadata = "range", subscription
	_, err = kapi.Ask(t.Context(), cluster, req)
	check(t, err)

	assignment := kafka.NewConsumerProtocolAssignment()
	topic := kwire.Add(&assignment.AssignedPartitions)
	topic.Topic, topic.Partitions = topicName, held
	data, err := kwire.AppendVersioned(nil, assignment, 0)
	check(t, err)
	sync := kafka.NewSyncGroupRequest()
	sync.GroupId, sync.ProtocolType, sync.ProtocolName = groupID, kwire.StringOf("consumer"), kwire.StringOf("range")
	kwire.Add(&sync.Assignments).Assignment = data
	_, err = kapi.Ask(t.Context(), cluster, sync)
	check(t, err)
}

// checkResult compares the output of a command, and the text of its error, which is "" for success.
func checkResult(t *testing.T, got string, err error, want, wantErr string) {
	t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("output (-want +got):\n%s", diff)
	}
	if (err != nil) != (wantErr != "") || err != nil && !strings.Contains(err.Error(), wantErr) {
		t.Errorf("got the error %v, want %q", err, wantErr)
	}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
