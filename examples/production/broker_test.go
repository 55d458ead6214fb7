package main

import (
	"context"
	"errors"
	"net"
	"os"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

func TestBatchesOfOneConnectionShareAFlush(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newTestBroker(t, time.Second)
		var flushes atomic.Int32
		b.setSync(func(*os.File) error { flushes.Add(1); return nil })
		conn := b.connect(t)

		for i := range int32(5) {
			send(conn, produceRequest(numbered(2*i)), 12)
		}

		for i := range int64(5) {
			if got := receive(conn, kafka.NewProduceResponse(), 12).Responses[0].PartitionResponses[0].BaseOffset; got != 2*i {
				t.Errorf("batch %d has offset %d, want %d", i, got, 2*i)
			}
		}
		if got := flushes.Load(); got != 1 {
			t.Errorf("got %d flushes, want 1", got)
		}
	})
}

func TestBatchesOfACutConnectionAreStoredOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newTestBroker(t, time.Second)
		cut := b.connect(t)
		for i := range int32(3) {
			send(cut, produceRequest(numbered(2*i)), 12)
		}
		synctest.Wait()
		cut.Close()

		conn := b.connect(t)
		for i := range int32(3) {
			send(conn, produceRequest(numbered(2*i)), 12)
			if got := receive(conn, kafka.NewProduceResponse(), 12).Responses[0].PartitionResponses[0].BaseOffset; got != int64(2*i) {
				t.Errorf("batch %d has offset %d, want %d", i, got, 2*i)
			}
		}

		if end := b.storage.view().end(); end != 6 {
			t.Errorf("the log has %d records, want 6", end)
		}
	})
}

func TestRefusedBatchIsNotStored(t *testing.T) {
	otherPartition, repeated := produceRequest(twoRecords), produceRequest(twoRecords)
	otherPartition.TopicData[0].PartitionData[0].Index = 1
	repeated.TopicData = slices.Repeat(repeated.TopicData, 2)
	zstd := must(records.Build(&records.BuilderOptions{Codec: records.Zstd}, records.Record{Value: make([]byte, 1000)}))

	for name, tt := range map[string]struct {
		req  *kafka.ProduceRequest
		want kerror.Code
	}{
		"other partition":       {otherPartition, kerror.UnknownTopicOrPartition},
		"repeated partition":    {repeated, kerror.InvalidRequest},
		"truncated":             {produceRequest(twoRecords[:70]), kerror.InvalidRecord},
		"zstd before version 7": {produceRequest(zstd), kerror.UnsupportedCompressionType},
	} {
		t.Run(name, func(t *testing.T) {
			b := newTestBroker(t, 0)
			conn := b.connect(t)

			send(conn, tt.req, 6)

			if err := kapi.Err(receive(conn, kafka.NewProduceResponse(), 6)); !errors.Is(err, tt.want.Err()) || b.storage.view().end() != 0 {
				t.Errorf("got the error %v and %d records, want %v and none", err, b.storage.view().end(), tt.want)
			}
		})
	}
}

func TestFetch(t *testing.T) {
	b := newTestBroker(t, 0)
	for range 3 {
		store(t, b.storage, twoRecords)
	}
	size := int32(len(twoRecords))

	tests := []struct {
		name                   string
		offset                 int64
		partitionMax, totalMax int32
		want                   []int64
		wantCode               kerror.Code
	}{
		{"all", 0, 1000, 1000, []int64{0, 1, 2, 3, 4, 5}, kerror.None},
		{"from within a batch", 3, 1000, 1000, []int64{2, 3, 4, 5}, kerror.None},
		{"PartitionMaxBytes", 0, 2 * size, 1000, []int64{0, 1, 2, 3}, kerror.None},
		{"MaxBytes", 0, 1000, 2*size - 1, []int64{0, 1}, kerror.None},
		{"first batch above the limits", 0, 1, 1, []int64{0, 1}, kerror.None},
		{"at the end", 6, 1000, 1000, nil, kerror.None},
		{"beyond the end", 7, 1000, 1000, nil, kerror.OffsetOutOfRange},
		{"before the start", -1, 1000, 1000, nil, kerror.OffsetOutOfRange},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			conn, req := b.connect(t), fetchRequest(tt.offset, 0)
			req.MaxBytes, req.Topics[0].Partitions[0].PartitionMaxBytes = tt.totalMax, tt.partitionMax

			send(conn, req, 12)

			got := receive(conn, kafka.NewFetchResponse(), 12).Responses[0].Partitions[0]
			if diff := cmp.Diff(tt.want, offsetsIn(t, got.Records)); diff != "" || got.ErrorCode != tt.wantCode {
				t.Errorf("got %v, want %v; offsets (-want +got):\n%s", got.ErrorCode, tt.wantCode, diff)
			}
			if got.ErrorCode == kerror.None && (got.HighWatermark != 6 || got.LastStableOffset != 6 || got.LogStartOffset != 0) {
				t.Errorf("got %v, want a log from 0 to 6", got)
			}
		})
	}
}

func TestLongPollEnds(t *testing.T) {
	tests := []struct {
		name        string
		afterSecond func(t *testing.T, b *broker, disconnect func())
		want        time.Duration
		wantRecords int
	}{
		{"after MaxWaitMs", func(*testing.T, *broker, func()) {}, time.Minute, 0},
		{"with a record", func(t *testing.T, b *broker, _ func()) { store(t, b.storage, twoRecords) }, time.Second, 2},
		{"at the shutdown", func(_ *testing.T, b *broker, _ func()) { close(b.stopping) }, time.Second, 0},
		{"with a disconnect", func(_ *testing.T, _ *broker, disconnect func()) { disconnect() }, time.Second, 0},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				b, resp := newTestBroker(t, 0), kafka.NewFetchResponse()
				result := kwire.Add(&kwire.Add(&resp.Responses).Partitions)
				ctx, disconnect := context.WithCancel(t.Context())
				defer disconnect()
				time.AfterFunc(time.Second, func() { tt.afterSecond(t, b, disconnect) })
				began := time.Now()

				err := b.fetch(ctx, nil, fetchRequest(0, time.Minute), resp)

				if got, n := time.Since(began), len(offsetsIn(t, result.Records)); got != tt.want || n != tt.wantRecords || err != nil {
					t.Errorf("got %d records and the error %v after %v, want %d after %v", n, err, got, tt.wantRecords, tt.want)
				}
			})
		})
	}
}

func TestListOffsets(t *testing.T) {
	b := newTestBroker(t, 0)
	dated := func(first, second int64) []byte {
		return must(records.Build(nil, records.Record{Timestamp: first}, records.Record{Timestamp: second}))
	}
	withoutMax := headerOf(dated(50, 60))
	withoutMax.MaxTimestamp = records.NoTimestamp
	for _, batch := range [][]byte{dated(10, 30), dated(20, 40), must(withoutMax.AppendTo(nil))} {
		store(t, b.storage, batch)
	}

	type result struct {
		Offset, Timestamp int64
		Code              kerror.Code
	}
	for target, want := range map[int64]result{
		-2: {0, -1, kerror.None}, // earliest
		-1: {6, -1, kerror.None}, // latest
		-3: {-1, -1, kerror.UnsupportedVersion},
		0:  {0, 10, kerror.None},
		20: {1, 30, kerror.None},
		40: {3, 40, kerror.None},
		55: {5, 60, kerror.None},
		61: {-1, -1, kerror.None},
	} {
		conn := b.connect(t)
		send(conn, listOffsetsRequest(target), 6)

		p := receive(conn, kafka.NewListOffsetsResponse(), 6).Topics[0].Partitions[0]
		if diff := cmp.Diff(want, result{p.Offset, p.Timestamp, p.ErrorCode}); diff != "" {
			t.Errorf("timestamp %d (-want +got):\n%s", target, diff)
		}
	}
}

func TestRepeatedPartitionIsNotRead(t *testing.T) {
	conn := newTestBroker(t, 0).connect(t)
	fetch, list := fetchRequest(0, 0), listOffsetsRequest(0)
	fetch.Topics, list.Topics = slices.Repeat(fetch.Topics, 2), slices.Repeat(list.Topics, 2)

	for _, req := range []kwire.Message{fetch, list} {
		send(conn, req, 6)

		resp := receive(conn, must(kafka.NewResponse(kafka.Key(req.Info().APIKey))), 6)
		if err := kapi.Err(resp); !errors.Is(err, kerror.InvalidRequest.Err()) {
			t.Errorf("%s: got the error %v, want INVALID_REQUEST", req.Info().Name, err)
		}
	}
}

// newTestBroker returns a broker without TLS and SASL.
func newTestBroker(t *testing.T, linger time.Duration) *broker {
	b := must(newBroker(&kapi.Server{Log: func(error) {}}, "localhost:9093", t.TempDir(), linger))
	t.Cleanup(func() {
		b.server.Close()
		b.storage.close()
	})
	return b
}

func (b *broker) connect(t *testing.T) net.Conn {
	client, server := net.Pipe()
	t.Cleanup(func() { client.Close() })
	go b.server.ServeConn(server)
	return client
}

func send(conn net.Conn, req kwire.Message, version int16) {
	must(conn.Write(must(kafka.AppendRequest(nil, 1, "test", req, version))))
}

func receive[Resp kwire.Message](conn net.Conn, resp Resp, version int16) Resp {
	must(kafka.DecodeResponse(must(kwire.ReadFrame(conn, nil, 1<<20)), resp, version))
	return resp
}

func fetchRequest(offset int64, wait time.Duration) *kafka.FetchRequest {
	req := kafka.NewFetchRequest()
	req.MinBytes, req.MaxWaitMs = 1, int32(wait.Milliseconds())
	topic := kwire.Add(&req.Topics)
	topic.Topic = topicName
	kwire.Add(&topic.Partitions).FetchOffset = offset
	return req
}

func listOffsetsRequest(timestamp int64) *kafka.ListOffsetsRequest {
	req := kafka.NewListOffsetsRequest()
	topic := kwire.Add(&req.Topics)
	topic.Name = topicName
	kwire.Add(&topic.Partitions).Timestamp = timestamp
	return req
}
