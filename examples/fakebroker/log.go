package fakebroker

import (
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

func (b *Broker) initProducerID(_ *kafka.RequestHeader, _ *kafka.InitProducerIdRequest, resp *kafka.InitProducerIdResponse) error {
	b.lastID++
	resp.ProducerId, resp.ProducerEpoch = b.lastID, 0
	return nil
}

func (b *Broker) produce(_ *kafka.RequestHeader, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
	for i, t := range req.TopicData {
		for j, asked := range t.PartitionData {
			p, code := b.partition(t.Name, t.TopicId, asked.Index)
			answer := &resp.Responses[i].PartitionResponses[j]
			answer.BaseOffset, answer.LogStartOffset = -1, 0
			if code == kerror.None {
				code, _ = records.CheckProduce(asked.Records)
			}
			if code == kerror.None {
				answer.BaseOffset, _ = p.Append(asked.Records)
			}
			answer.ErrorCode = code
		}
	}
	return nil
}

// fetch waits for records as long as the client asks, but at most a second because
// the client may have gone.
func (b *Broker) fetch(_ *kafka.RequestHeader, req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
	wait := min(time.Second, time.Duration(req.MaxWaitMs)*time.Millisecond)
	for start := time.Now(); !b.read(req, resp) && req.MinBytes > 0 && time.Since(start) < wait; {
		b.mu.Unlock() // so that others can produce
		time.Sleep(time.Millisecond)
		b.mu.Lock()
	}
	return nil
}

// read reports whether the response has records or an error.
func (b *Broker) read(req *kafka.FetchRequest, resp *kafka.FetchResponse) (found bool) {
	for i, t := range req.Topics {
		for j, asked := range t.Partitions {
			p, code := b.partition(t.Topic, t.TopicId, asked.Partition)
			if code == kerror.None && (asked.FetchOffset < 0 || asked.FetchOffset > p.End()) {
				code = kerror.OffsetOutOfRange
			}
			answer := &resp.Responses[i].Partitions[j]
			answer.ErrorCode, answer.HighWatermark, answer.LastStableOffset, answer.LogStartOffset = code, p.End(), p.End(), 0
			if code == kerror.None && asked.FetchOffset < p.End() { // otherwise Records stays empty, not null
				answer.Records = p.From(asked.FetchOffset, int(asked.PartitionMaxBytes))
			}
			found = found || len(answer.Records) > 0 || code != kerror.None
		}
	}
	return found
}

func (b *Broker) listOffsets(_ *kafka.RequestHeader, req *kafka.ListOffsetsRequest, resp *kafka.ListOffsetsResponse) error {
	for i, t := range req.Topics {
		for j, asked := range t.Partitions {
			p, code := b.partition(t.Name, kwire.UUID{}, asked.PartitionIndex)
			answer := &resp.Topics[i].Partitions[j]
			answer.ErrorCode = code
			switch {
			case asked.Timestamp >= 0:
				answer.Offset, answer.Timestamp = firstSince(p, asked.Timestamp)
			case kenum.OffsetSpec(asked.Timestamp) == kenum.OffsetSpecLatest:
				answer.Offset = p.End()
			default:
				answer.Offset = 0
			}
		}
	}
	return nil
}

// firstSince returns the offset and timestamp of the first record that is not older
// than a timestamp, or -1 and -1.
func firstSince(p *records.Log, timestamp int64) (offset, found int64) {
	for rec, err := range records.Scan(0, func(offset int64) ([]byte, error) { return p.From(offset, 1<<20), nil }) {
		if err != nil {
			break // a corrupt compressed batch
		}
		if rec.Timestamp >= timestamp {
			return rec.Offset, rec.Timestamp
		}
	}
	return -1, -1
}
