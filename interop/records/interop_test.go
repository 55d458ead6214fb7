// Package records_test compares kwire/records with other Go clients. kgo
// (franz-go) and sarama must read the record batches that kwire/records writes,
// and the other way around. The batches go through kfake, a fake broker that
// runs in the test.
package records_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/IBM/sarama"
	"github.com/google/go-cmp/cmp"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kgen-go/kgen/kwire/records"
)

const topic = "t"

// interopRecords returns records with special cases: null and empty keys and
// values, repeated headers, timestamps out of order, and enough text for
// several blocks of compressed data.
func interopRecords() []records.Record {
	recs := []records.Record{
		{Key: nil, Value: []byte("no key")},
		{Key: []byte("no value"), Value: nil},
		{Key: []byte{}, Value: []byte{}},
		{Key: []byte("headers"), Value: []byte("v"), Headers: []records.Header{
			{Key: "t", Value: []byte("1")}, {Key: "t", Value: []byte("2")}, {Key: "", Value: []byte("größe")},
		}},
	}
	recs = append(recs, sampleRecords(300, 400)...)

	for i := range recs {
		recs[i].Offset = int64(i)
		recs[i].Timestamp = 1_700_000_000_000 + int64(i%7)
	}
	return recs
}

// withoutAttributes removes the attributes, which depend on the settings of the
// producer.
func withoutAttributes(recs []records.Record) []records.Record {
	for i := range recs {
		recs[i].Attributes = 0
	}
	return recs
}

// newCluster starts a fake broker with one partition.
func newCluster(t *testing.T) (*kfake.Cluster, *kgo.Client) {
	t.Helper()
	cluster, err := kfake.NewCluster(kfake.NumBrokers(1), kfake.SeedTopics(1, topic))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(cluster.Close)

	client, err := kgo.NewClient(kgo.SeedBrokers(cluster.ListenAddrs()...))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(client.Close)
	return cluster, client
}

// deadline returns a context for one operation with the broker, which may take
// 30 seconds.
func deadline(t *testing.T) context.Context {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
	t.Cleanup(cancel)
	return ctx
}

// fetchRaw returns the bytes that the broker has stored.
func fetchRaw(t *testing.T, client *kgo.Client) []byte {
	t.Helper()
	request := kmsg.NewPtrFetchRequest()
	request.Version = 12
	request.MaxBytes = 64 << 20
	request.SessionEpoch = -1
	part := kmsg.NewFetchRequestTopicPartition()
	part.PartitionMaxBytes = 64 << 20
	wanted := kmsg.NewFetchRequestTopic()
	wanted.Topic = topic
	wanted.Partitions = append(wanted.Partitions, part)
	request.Topics = append(request.Topics, wanted)

	// By default, the client sends the newest version, which has topic IDs
	// instead of names.
	response, err := client.Broker(0).Request(deadline(t), &fetchAt12{request})
	if err != nil {
		t.Fatal(err)
	}

	got := response.(*kmsg.FetchResponse).Topics[0].Partitions[0]
	if err := kerr.ErrorForCode(got.ErrorCode); err != nil {
		t.Fatal(err)
	}
	return got.RecordBatches
}

// fetchAt12 is a request that is always sent in version 12.
type fetchAt12 struct{ *kmsg.FetchRequest }

func (*fetchAt12) MaxVersion() int16 { return 12 }

// readAll returns the records of all batches. It checks that the batches have
// the codec and that the last one is complete.
func readAll(t *testing.T, src []byte, codec records.Codec) []records.Record {
	t.Helper()
	var recs []records.Record
	r := records.NewReader(src, nil)
	for b, err := range r.Batches() {
		if err != nil {
			t.Fatal(err)
		}
		if got := b.Attributes.Codec(); got != codec {
			t.Errorf("batch at offset %d has codec %v, want %v", b.BaseOffset, got, codec)
		}
		for rec, err := range b.Records() {
			if err != nil {
				t.Fatal(err)
			}
			recs = append(recs, rec)
		}
	}

	if p := r.Partial(); p.Bytes != 0 {
		t.Errorf("incomplete batch at the end: %v", p)
	}
	return withoutAttributes(recs)
}

func TestReadsKgo(t *testing.T) {
	for _, codec := range codecs {
		t.Run(codec.String(), func(t *testing.T) {
			cluster, _ := newCluster(t)
			client, err := kgo.NewClient(
				kgo.SeedBrokers(cluster.ListenAddrs()...),
				kgo.ProducerBatchCompression(kgoCodec(codec)),
				kgo.ManualFlushing(), // kgo would not compress a tiny batch
			)
			if err != nil {
				t.Fatal(err)
			}
			defer client.Close()

			want := interopRecords()
			ctx, produced := deadline(t), kgo.AbortingFirstErrPromise(client)
			for _, rec := range want {
				r := &kgo.Record{Topic: topic, Key: rec.Key, Value: rec.Value, Timestamp: time.UnixMilli(rec.Timestamp)}
				for _, h := range rec.Headers {
					r.Headers = append(r.Headers, kgo.RecordHeader{Key: h.Key, Value: h.Value})
				}
				client.Produce(ctx, r, produced.Promise())
			}
			if err := errors.Join(client.Flush(ctx), produced.Err()); err != nil {
				t.Fatal(err)
			}

			if d := cmp.Diff(want, readAll(t, fetchRaw(t, client), codec)); d != "" {
				t.Errorf("records (-produced +read):\n%s", d)
			}
		})
	}
}

// kgoCodec converts a codec to the type of kgo.
func kgoCodec(codec records.Codec) kgo.CompressionCodec {
	return map[records.Codec]kgo.CompressionCodec{
		records.None:   kgo.NoCompression(),
		records.Gzip:   kgo.GzipCompression(),
		records.Snappy: kgo.SnappyCompression(),
		records.LZ4:    kgo.Lz4Compression(),
		records.Zstd:   kgo.ZstdCompression(),
	}[codec]
}

func saramaConfig() *sarama.Config {
	conf := sarama.NewConfig()
	conf.Version = sarama.V2_1_0_0
	conf.Producer.Return.Successes = true
	conf.Producer.Partitioner = sarama.NewManualPartitioner
	return conf
}

func TestReadsSarama(t *testing.T) {
	for _, codec := range codecs {
		t.Run(codec.String(), func(t *testing.T) {
			cluster, client := newCluster(t)
			conf := saramaConfig()
			conf.Producer.Compression = sarama.CompressionCodec(codec)
			conf.Producer.Flush.Messages = 1000
			conf.Producer.Flush.Frequency = 50 * time.Millisecond
			producer, err := sarama.NewSyncProducer(cluster.ListenAddrs(), conf)
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = producer.Close() }()

			want := interopRecords()
			var messages []*sarama.ProducerMessage
			for _, rec := range want {
				m := &sarama.ProducerMessage{Topic: topic, Timestamp: time.UnixMilli(rec.Timestamp)}
				if rec.Key != nil {
					m.Key = sarama.ByteEncoder(rec.Key)
				}
				if rec.Value != nil {
					m.Value = sarama.ByteEncoder(rec.Value)
				}
				for _, h := range rec.Headers {
					m.Headers = append(m.Headers, sarama.RecordHeader{Key: []byte(h.Key), Value: h.Value})
				}
				messages = append(messages, m)
			}
			if err := producer.SendMessages(messages); err != nil {
				t.Fatal(err)
			}

			if d := cmp.Diff(want, readAll(t, fetchRaw(t, client), codec)); d != "" {
				t.Errorf("records (-produced +read):\n%s", d)
			}
		})
	}
}

// produceWithKgen sends two batches that kwire/records has written to the
// broker. The broker must change the base offset of the second one.
func produceWithKgen(t *testing.T, client *kgo.Client, codec records.Codec, recs []records.Record) {
	t.Helper()
	half := len(recs) / 2
	for _, part := range [][]records.Record{recs[:half], recs[half:]} {
		request := kmsg.NewPtrProduceRequest()
		request.Acks = -1
		request.TimeoutMillis = 10_000
		partition := kmsg.NewProduceRequestTopicPartition()
		partition.Records = encode(t, codec, part)
		wanted := kmsg.NewProduceRequestTopic()
		wanted.Topic = topic
		wanted.Partitions = append(wanted.Partitions, partition)
		request.Topics = append(request.Topics, wanted)

		response, err := client.Broker(0).Request(deadline(t), &produceAt12{request})
		if err != nil {
			t.Fatal(err)
		}
		got := response.(*kmsg.ProduceResponse).Topics[0].Partitions[0]
		if err := kerr.ErrorForCode(got.ErrorCode); err != nil {
			t.Fatal(err)
		}
	}
}

// produceAt12 is a request that is always sent in version 12, the last one with
// topic names.
type produceAt12 struct{ *kmsg.ProduceRequest }

func (*produceAt12) MaxVersion() int16 { return 12 }

func TestKgoReadsOurs(t *testing.T) {
	for _, codec := range codecs {
		t.Run(codec.String(), func(t *testing.T) {
			cluster, client := newCluster(t)
			want := interopRecords()
			produceWithKgen(t, client, codec, want)

			consumer, err := kgo.NewClient(
				kgo.SeedBrokers(cluster.ListenAddrs()...),
				kgo.ConsumePartitions(map[string]map[int32]kgo.Offset{topic: {0: kgo.NewOffset().AtStart()}}),
			)
			if err != nil {
				t.Fatal(err)
			}
			defer consumer.Close()

			var got []records.Record
			for ctx := deadline(t); len(got) < len(want); {
				fetches := consumer.PollFetches(ctx)
				if err := fetches.Err(); err != nil {
					t.Fatal(err)
				}
				for _, r := range fetches.Records() {
					got = append(got, fromKgo(r))
				}
			}

			if d := cmp.Diff(want, got); d != "" {
				t.Errorf("records (-produced +kgo):\n%s", d)
			}
		})
	}
}

func fromKgo(r *kgo.Record) records.Record {
	rec := records.Record{Offset: r.Offset, Timestamp: r.Timestamp.UnixMilli(), Key: r.Key, Value: r.Value}
	for _, h := range r.Headers {
		rec.Headers = append(rec.Headers, records.Header{Key: h.Key, Value: h.Value})
	}
	return rec
}

func TestSaramaReadsOurs(t *testing.T) {
	for _, codec := range codecs {
		t.Run(codec.String(), func(t *testing.T) {
			cluster, client := newCluster(t)
			want := interopRecords()
			produceWithKgen(t, client, codec, want)

			consumer, err := sarama.NewConsumer(cluster.ListenAddrs(), saramaConfig())
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = consumer.Close() }()
			partition, err := consumer.ConsumePartition(topic, 0, sarama.OffsetOldest)
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = partition.Close() }()

			var got []records.Record
			for ctx := deadline(t); len(got) < len(want); {
				select {
				case m := <-partition.Messages():
					got = append(got, fromSarama(m))
				case <-ctx.Done():
					t.Fatalf("received %d of %d records: %v", len(got), len(want), ctx.Err())
				}
			}

			if d := cmp.Diff(want, got); d != "" {
				t.Errorf("records (-produced +sarama):\n%s", d)
			}
		})
	}
}

func fromSarama(m *sarama.ConsumerMessage) records.Record {
	rec := records.Record{Offset: m.Offset, Timestamp: m.Timestamp.UnixMilli(), Key: m.Key, Value: m.Value}
	for _, h := range m.Headers {
		rec.Headers = append(rec.Headers, records.Header{Key: string(h.Key), Value: h.Value})
	}
	return rec
}

// Without compression, kgen and kmsg must write the same bytes.
func TestSameBytesAsKmsg(t *testing.T) {
	recs := interopRecords()
	var e kmsgEncoder
	want, err := e.encode(nil, recs)
	if err != nil {
		t.Fatal(err)
	}
	if got := encode(t, records.None, recs); string(got) != string(want) {
		t.Errorf("kmsg writes\n%.200x\nkgen writes\n%.200x", want, got)
	}
}

// kgo must read the message sets that kgen writes in the old formats, with
// every codec.
func TestMessageSets(t *testing.T) {
	recs := interopRecords()
	for i := range recs {
		recs[i].Headers = nil
		recs[i].Offset += 500
	}

	for magic := range int8(2) {
		for _, codec := range codecs[:4] {
			t.Run(fmt.Sprintf("magic %d %v", magic, codec), func(t *testing.T) {
				src, err := records.AppendMessages(nil, magic, codec, 0, recs)
				if err != nil {
					t.Fatal(err)
				}

				fetched, err := kgoDecode(src, kgo.DefaultDecompressor())
				if magic == 0 && codec == records.LZ4 {
					// For magic 0, Kafka requires a header checksum that is
					// wrong according to the LZ4 specification. kgo follows the
					// specification and rejects it.
					if err == nil {
						t.Error("kgo can now read LZ4 with magic 0: remove this exception from the test")
					}
					return
				}
				if err != nil {
					t.Fatal(err)
				}

				var got []records.Record
				for _, r := range fetched.Records {
					got = append(got, fromKgo(r))
				}
				want := make([]records.Record, len(recs))
				copy(want, recs)
				if magic == 0 {
					for i := range want {
						want[i].Timestamp = got[i].Timestamp // kgo cannot represent a missing timestamp
					}
				}
				if d := cmp.Diff(want, got); d != "" {
					t.Errorf("records (-written +kgo):\n%s", d)
				}
			})
		}
	}
}
