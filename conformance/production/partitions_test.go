//go:build unix

package production_test

import (
	"math"
	"math/rand/v2"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/kgen-go/kgen/conformance/internal/paced"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// The producer's next request arrives while the other batch of a partly refused one waits for its flush.
func TestRefusalsBesideASharedFlushKeepRecordsOnceAndInOrder(t *testing.T) {
	load := paced.Load{Topic: topic, Partitions: 2, Records: 1000, Size: 100, Pause: 2 * time.Millisecond}
	for _, client := range producers {
		t.Run(client.Name, func(t *testing.T) {
			t.Parallel()
			b := startRefusingBroker(t)
			addr := b.server.Addr().String()

			report := client.Send(t, load, []string{addr})[addr]

			b.mu.Lock()
			defer b.mu.Unlock()
			t.Logf("%d batches were refused, %d of them beside a stored one", len(b.refused), b.partlyRefused)
			checkAcknowledged(t, report, load)
			checkRecords(t, report, keysIn(t, b.logs[0].From(0, math.MaxInt)), keysIn(t, b.logs[1].From(0, math.MaxInt)))
			if sendsPartitionsApart := client.Name == "librdkafka"; len(b.refused) == 0 || b.partlyRefused == 0 && !sendsPartitionsApart {
				t.Error("too few batches were refused")
			}
		})
	}
}

// A refusingBroker has the handler of examples/production for two partitions. It appends each batch at once,
// cannot take it back, and acknowledges it after a flush that all waiting batches share.
type refusingBroker struct {
	t      *testing.T
	server kapi.Server

	mu            sync.Mutex // Server.Lock
	logs          [2]records.Log
	flushed       chan struct{} // closed when the next flush has ended; nil unless a batch waits
	refused       map[int]bool  // by the key that has caused it
	partlyRefused int           // requests
}

const (
	flushTime = 30 * time.Millisecond

	// refusalPeriod is the distance between the keys whose first batch is refused. It is odd, so the partitions take turns.
	refusalPeriod = 75
)

func startRefusingBroker(t *testing.T) *refusingBroker {
	b := &refusingBroker{t: t, refused: map[int]bool{}}
	b.server.Lock = &b.mu
	kapi.Handle(&b.server, b.metadata)
	kapi.Handle(&b.server, b.produce)
	kapi.Handle(&b.server, func(_ *kapi.RequestHeader, _ *kafka.InitProducerIdRequest, resp *kafka.InitProducerIdResponse) error {
		resp.ProducerId, resp.ProducerEpoch = rand.Int64(), 0
		return nil
	})
	check(t, b.server.Start("127.0.0.1:0"))
	t.Cleanup(func() { b.server.Close() })
	return b
}

func (b *refusingBroker) metadata(_ *kapi.RequestHeader, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
	const nodeID = 1
	node := kwire.Add(&resp.Brokers)
	node.NodeId, node.Host, node.Port = nodeID, "127.0.0.1", int32(b.server.Addr().Port)
	resp.ClusterId, resp.ControllerId = kwire.StringOf("refusing"), nodeID

	for i := range resp.Topics {
		described := &resp.Topics[i]
		described.Name, described.TopicId = kwire.StringOf(topic), kwire.UUID{1}
		for index := range int32(len(b.logs)) {
			p := kwire.Add(&described.Partitions)
			p.PartitionIndex, p.LeaderId = index, nodeID
			p.ReplicaNodes, p.IsrNodes = []int32{nodeID}, []int32{nodeID}
		}
	}
	return nil
}

func (b *refusingBroker) produce(_ *kapi.RequestHeader, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
	results, offsets := resp.Responses[0].PartitionResponses, map[int]int64{}
	for i, partition := range req.TopicData[0].PartitionData {
		if b.refuseOnce(partition.Records) {
			results[i].ErrorCode = kerror.NotLeaderOrFollower
			continue
		}
		offset, err := b.logs[partition.Index].Append(partition.Records)
		if err != nil {
			return err
		}
		offsets[i] = offset
	}
	if len(offsets) == 0 {
		return nil
	}
	if len(offsets) < len(results) {
		b.partlyRefused++
	}

	flushed := b.joinFlush()
	return kapi.Later(func(error) error {
		<-flushed
		for i, offset := range offsets {
			results[i].BaseOffset = offset
		}
		return nil
	})
}

// refuseOnce decides by the keys of a batch, so that refusals occur however a producer forms its batches.
func (b *refusingBroker) refuseOnce(batch []byte) bool {
	for _, key := range keysIn(b.t, batch) {
		if key%refusalPeriod == refusalPeriod-1 && !b.refused[key] {
			b.refused[key] = true
			return true
		}
	}
	return false
}

// joinFlush returns a channel that is closed when the next flush has ended. It needs b.mu.
func (b *refusingBroker) joinFlush() <-chan struct{} {
	if b.flushed == nil {
		b.flushed = make(chan struct{})
		time.AfterFunc(flushTime, func() {
			b.mu.Lock()
			defer b.mu.Unlock()
			close(b.flushed)
			b.flushed = nil
		})
	}
	return b.flushed
}

func keysIn(t *testing.T, batches []byte) (keys []int) {
	for record, err := range records.Iterate(batches, nil) {
		key, keyErr := strconv.Atoi(string(record.Key))
		if err != nil || keyErr != nil {
			t.Errorf("after %d records, read the key %q: %v", len(keys), record.Key, err)
			break
		}
		keys = append(keys, key)
	}
	return keys
}
