package broker_test

import (
	"errors"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// dialBoth returns connections to the real broker and to a fake one. Both have the topic.
func dialBoth(t *testing.T, topic string) (conns [2]*kapi.Conn) {
	t.Helper()
	fake, err := fakebroker.New()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { fake.Close() })
	fake.AddTopic(topic, 1)

	b := theBroker(t)
	b.topic(t, b.dial(t), topic)

	for i, addr := range []string{b.Addr, fake.Addr().String()} {
		if conns[i], err = kapi.Dial(t.Context(), addr, "kgen"); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { conns[i].Close() })
	}

	if err := cluster.Within(func() error {
		_, err := kapi.Call(conns[0], listOffsetsRequest(topic, 0, -1))
		return err
	}); err != nil {
		t.Fatal(err)
	}
	return conns
}

// The fake broker sends the same responses about a partition as the real one.
func TestFakeBroker(t *testing.T) {
	const topic = "faked"
	conns := dialBoth(t, topic)
	// The first batch is invalid, so the partition is also compared while it is empty.
	for _, timestamps := range [][]int64{{1 << 60}, {records.NoTimestamp}, {1000, 3000, 3000, 2000}, {3000, 500}} {
		for partition := range int32(2) { // the second one does not exist
			req := kafka.NewProduceRequest()
			req.Acks, req.TimeoutMs = 1, 10_000
			req.TopicData = []kafka.ProduceRequestTopicProduceData{{
				Name: topic,
				PartitionData: []kafka.ProduceRequestPartitionProduceData{
					{Index: partition, Records: withoutMaxTimestamp(t, timestamps)},
				},
			}}
			compareResponses(t, conns, 7, req) // later versions have error messages

			for offset := int64(-1); offset <= 8; offset++ {
				compareResponses(t, conns, 12, fetchRequest(topic, partition, offset))
			}
			for version := int16(1); version <= 11; version++ {
				for _, timestamp := range []int64{-7, -6, -5, -4, -3, -2, -1, 0, 1001, 3001} {
					compareResponses(t, conns, version, listOffsetsRequest(topic, partition, timestamp))
				}
			}
		}
	}
}

// The fake broker accepts and refuses the sequence numbers of a running producer as the real one does.
func TestFakeBrokerSequences(t *testing.T) {
	const topic = "faked-sequences"
	conns := dialBoth(t, topic)

	for _, step := range []struct {
		epoch    int16
		sequence int32
		isGap    bool
	}{{0, 0, false}, {0, 2, true}, {0, 1, false}, {0, 2, false}, {1, 3, true}, {1, 0, false}, {1, 1, false}} {
		producer := &records.Producer{ID: 1 << 41, Epoch: step.epoch, BaseSequence: step.sequence}
		req := produceTo(topic, kwire.UUID{}, 0, batchOf(t, &records.BuilderOptions{Producer: producer}, 1, 1000))

		if step.isGap { // kapi.Server refuses it once, and only its resend reaches the fake broker's handler
			resp, err := kapi.DoContext(t.Context(), conns[1], req)
			if err != nil || !errors.Is(kapi.Err(resp), kerror.NotEnoughReplicas.Err()) {
				t.Fatalf("%+v: got %v and %v, want NOT_ENOUGH_REPLICAS", step, kapi.Log(resp), err)
			}
		}
		compareResponses(t, conns, 7, req)
	}
}

// The fake broker reports unknown topics and group members as the real one does.
func TestFakeBrokerErrors(t *testing.T) {
	const group, member = "never-joined", "member"
	conns := dialBoth(t, "faked-errors")
	if err := cluster.Within(func() error {
		if _, err := kapi.Call(conns[0], &kafka.FindCoordinatorRequest{CoordinatorKeys: []string{group}}); err != nil {
			return err
		}
		_, err := kapi.Call(conns[0], offsetFetchRequest(group, "faked-errors", kwire.UUID{}))
		return err
	}); err != nil {
		t.Fatal(err)
	}

	unknownID := kwire.UUID{1}
	for _, topic := range []kafka.MetadataRequestTopic{
		{TopicId: unknownID},
		{TopicId: unknownID, Name: kwire.StringOf("")},
		{Name: kwire.StringOf("")},
		{Name: kwire.StringOf("missing")},
	} {
		req := &kafka.MetadataRequest{Topics: []kafka.MetadataRequestTopic{topic}}
		compareResponses(t, conns, 12, req,
			cmpopts.IgnoreFields(kafka.MetadataResponse{}, "Brokers", "ClusterId", "ControllerId"))
	}

	compareResponses(t, conns, 9, offsetFetchRequest(group, "missing", kwire.UUID{}))
	compareResponses(t, conns, 10, offsetFetchRequest(group, "", unknownID))
	compareResponses(t, conns, 4, &kafka.HeartbeatRequest{GroupId: group, MemberId: member})
	compareResponses(t, conns, 4, &kafka.SyncGroupRequest{GroupId: group, MemberId: member})
	compareResponses(t, conns, 2, &kafka.LeaveGroupRequest{GroupId: group, MemberId: member})
	compareResponses(t, conns, 5, &kafka.LeaveGroupRequest{
		GroupId: group,
		Members: []kafka.LeaveGroupRequestMemberIdentity{{MemberId: member}},
	})
}

func offsetFetchRequest(group, topic string, id kwire.UUID) *kafka.OffsetFetchRequest {
	req := kafka.NewOffsetFetchRequest()
	g := kwire.Add(&req.Groups)
	g.GroupId, g.Topics = group, []kafka.OffsetFetchRequestTopics{
		{Name: topic, TopicId: id, PartitionIndexes: []int32{0}},
	}
	return req
}

// compareResponses sends req in the given version to the real and the fake broker. It
// writes the frame itself, because kapi refuses versions that lack a special timestamp.
func compareResponses[Resp kwire.Message](
	t *testing.T, conns [2]*kapi.Conn, version int16, req kapi.Request[Resp], opts ...cmp.Option,
) {
	t.Helper()
	request, err := kafka.AppendRequest(nil, 1, "kgen", req, version)
	if err != nil {
		t.Fatal(err)
	}

	var responses [2]Resp
	for i, c := range conns {
		c.SetDeadline(time.Now().Add(cluster.Patience))
		if _, err := c.Write(request); err != nil {
			t.Fatal(err)
		}
		frame, err := kwire.ReadFrame(c, nil, 1<<20)
		if err != nil {
			t.Fatal(err)
		}
		responses[i] = req.NewResponse()
		if _, err := kafka.DecodeResponse(frame, responses[i], version); err != nil {
			t.Fatal(err)
		}
	}

	nullIsEmpty := cmp.Transformer("count", func(list []kafka.FetchResponseAbortedTransaction) int { return len(list) })
	if d := cmp.Diff(responses[0], responses[1], nullIsEmpty, cmp.Options(opts)); d != "" {
		t.Errorf("v%d of %+v (-Kafka +fake):\n%s", version, req, d)
	}
}

func withoutMaxTimestamp(t *testing.T, timestamps []int64) []byte {
	t.Helper()
	var recs []records.Record
	for _, at := range timestamps {
		recs = append(recs, records.Record{Timestamp: at})
	}
	data, err := records.Build(nil, recs...)
	if err != nil {
		t.Fatal(err)
	}

	batch, _, err := records.ReadBatch(data, nil)
	if err != nil {
		t.Fatal(err)
	}
	batch.MaxTimestamp = records.NoTimestamp
	return encode(t, batch)
}

func fetchRequest(topic string, partition int32, offset int64) *kafka.FetchRequest {
	req := kafka.NewFetchRequest()
	t := kwire.Add(&req.Topics)
	t.Topic = topic
	p := kwire.Add(&t.Partitions)
	p.Partition, p.FetchOffset, p.PartitionMaxBytes = partition, offset, 1<<20
	return req
}

func listOffsetsRequest(topic string, partition int32, timestamp int64) *kafka.ListOffsetsRequest {
	req := kafka.NewListOffsetsRequest()
	req.ReplicaId = -1
	t := kwire.Add(&req.Topics)
	t.Name = topic
	p := kwire.Add(&t.Partitions)
	p.PartitionIndex, p.Timestamp = partition, timestamp
	return req
}
