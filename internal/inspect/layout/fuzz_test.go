package layout_test

import (
	"bytes"
	"io"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/internal/testing/compresstest"
	"github.com/kgen-go/kgen/kwire/records"
)

// FuzzDecode decodes random bytes as any message. The nodes must cover all
// bytes. Encoding the values and decoding the result must return the same
// values.
func FuzzDecode(f *testing.F) {
	catalog := embedded(f)
	names := []string{
		"ProduceRequest", "FetchResponse", "ApiVersionsResponse",
		"DescribeTopicPartitionsRequest", "MetadataResponse",
		"SubscriptionInfoData", "AlterClientQuotasRequest", "JoinGroupRequest", "SyncGroupRequest",
		"EnvelopeRequest", "FetchSnapshotResponse",
	}
	for i, name := range names {
		m := find(f, catalog, name)
		d, err := catalog.Instance(m, m.Valid.High, layout.BodyOnly, nil, layout.Options{})
		if err != nil {
			f.Fatal(err)
		}
		f.Add(d.Bytes, uint8(i), uint8(m.Valid.High-m.Valid.Low))
	}
	for _, malformed := range compresstest.MalformedFrames {
		f.Add(malformed.ProduceBody(), uint8(slices.Index(names, "ProduceRequest")), uint8(0))
	}

	f.Fuzz(func(t *testing.T, src []byte, which, version uint8) {
		m := find(t, catalog, names[int(which)%len(names)])
		v := m.Valid.Low + int16(version)%(m.Valid.High-m.Valid.Low+1)
		d, err := catalog.Decode(src, m, v, layout.BodyOnly, layout.Options{Values: true})
		if err != nil {
			t.Fatal(err)
		}

		checkNodes(t.Errorf, d.Root, len(src))
		d.Paint()
		if err := d.WriteText(io.Discard, layout.Palette{}); err != nil {
			t.Error(err)
		}
		if d.Fault != nil {
			return
		}

		first, err := value.Append(nil, m, d.Body, v)
		if err != nil {
			t.Fatalf("encoding the decoded values: %v", err)
		}

		again, err := catalog.Decode(first, m, v, layout.BodyOnly, layout.Options{Values: true})
		if err != nil || again.Fault != nil || again.Leftover > 0 {
			t.Fatalf("decoding the encoded values: error %v, fault %v", err, again.Fault)
		}
		second, err := value.Append(nil, m, again.Body, v)
		if err != nil || !bytes.Equal(first, second) {
			t.Errorf("encoding again returned %[2]x, error %[3]v, want %[1]x", first, second, err)
		}
	})
}

// FuzzReadSegment reads random files. The batches must be in order and within
// the file.
func FuzzReadSegment(f *testing.F) {
	one := batchOf(f, nil, []byte("k"), []byte("v"))
	f.Add(slices.Concat(one, make([]byte, 20), one, make([]byte, 9)))

	f.Fuzz(func(t *testing.T, file []byte) {
		end := int64(0)
		err := layout.ReadSegment(bytes.NewReader(file), &layout.SegmentReader{
			Batch: func(at int64, batch []byte) error {
				if at < end || !bytes.Equal(file[at:at+int64(len(batch))], batch) {
					t.Errorf("found a batch of %d bytes at %d, after the end of the previous one at %d",
						len(batch), at, end)
				}
				end = at + int64(len(batch))
				return nil
			},
			Corruption: func(string) {},
			Zeros: func(at int64) {
				if len(bytes.Trim(file[at:], "\x00")) > 0 {
					t.Errorf("found zeros from %d on, but there are other bytes", at)
				}
			},
		})
		if err != nil {
			t.Error(err)
		}
	})
}

// FuzzContents decodes random keys and values as records of each internal topic
// and as control records. The nodes must cover all bytes.
func FuzzContents(f *testing.F) {
	catalog := embedded(f)
	topics := []string{
		"__consumer_offsets",
		"__transaction_state",
		"__share_group_state",
		"__cluster_metadata",
		"__remote_log_metadata",
		"orders",
	}
	f.Add([]byte("\x00\x01\x00\x01g\x00\x01t\x00\x00\x00\x03"),
		[]byte("\x00\x00\x00\x00\x00\x00\x00\x00\x00\x05\x00\x00\x00\x00\x00\x00\x00\x00\x00\xff"),
		uint8(0), false)
	f.Add([]byte("\x00\x02\x00\x01g"), []byte("\x00\x03\x00\x08consumer"), uint8(0), false)
	f.Add([]byte("\x00\x00\x00\x02tx"), []byte("\x00\x01"), uint8(1), false)
	f.Add([]byte("\x00\x00\x00\x01g"), []byte("\x00\x00"), uint8(2), false)
	f.Add([]byte(nil), []byte("\x01\x14\x00\x00"), uint8(3), false)
	f.Add([]byte(nil), []byte("\x00\x00"), uint8(4), false)
	f.Add([]byte("\x00\x00\x00\x01"), []byte("\x00\x00\x00\x00\x00\x07"), uint8(5), true)

	f.Fuzz(func(t *testing.T, key, value []byte, topic uint8, control bool) {
		batch := batchOf(t, &records.BuilderOptions{Control: control}, key, value)
		tree := catalog.Batches(batch, topics[int(topic)%len(topics)], layout.Options{})
		checkNodes(t.Errorf, tree.Root, len(batch))
		if tree.Fault != nil || tree.Leftover > 0 {
			t.Errorf("found the fault %v and %d bytes left over in a complete batch", tree.Fault, tree.Leftover)
		}
	})
}
