package layout_test

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kwire/records"
)

// A batchCase is the end of a records field, and the start of its fault in each direction.
type batchCase struct {
	batch                 []byte
	inRequest, inResponse string // empty for no fault
}

func batchCases(t *testing.T) map[string]batchCase {
	t.Helper()
	good, err := records.Build(nil, records.Record{Value: []byte("a")})
	if err != nil {
		t.Fatal(err)
	}
	changed := func(at int, b byte) []byte { return slices.Replace(slices.Clone(good), at, at+1, b) }
	corrupt := func(batch []byte, fault string) batchCase { return batchCase{batch, fault, fault} }

	// Format 0: offset, size, CRC, magic, attributes, and a null key and value.
	const message = "0000000000000000 0000000e %s 00 00 ffffffff ffffffff"
	return map[string]batchCase{
		"valid":                  {batch: good},
		"valid in format 0":      {batch: hextest.Bytes(t, fmt.Sprintf(message, "a7ec6803"))},
		"wrong checksum":         corrupt(changed(len(good)-2, 'b'), "checksum mismatch"),
		"checksum in format 0":   corrupt(hextest.Bytes(t, fmt.Sprintf(message, "a7ec6804")), "checksum mismatch"),
		"implausible attributes": corrupt(changed(21, 0xff), "checksum mismatch"),
		"unknown magic":          corrupt(changed(16, 7), "unknown magic byte 7"),
		"length beyond the end":  corrupt(changed(9, 1), "invalid batch length"),
		"negative length":        corrupt(changed(8, 0xff), "invalid batch length"),
		"truncated":              {batch: good[:len(good)-3], inRequest: "truncated batch: 66 bytes of a batch of 69"},
		"truncated length":       {batch: good[:5], inRequest: "truncated batch: 5 bytes of a batch"},
	}
}

func sized(data []byte) []byte {
	return append(binary.BigEndian.AppendUint32(nil, uint32(len(data))), data...)
}

// A recordsMessage describes the body of a message with one topic.
type recordsMessage struct {
	name      string
	version   int16
	start     string // the bytes before the number of partitions, in hex
	partition int    // the number of bytes before the records of a partition
}

var (
	produceV3 = recordsMessage{name: "ProduceRequest", version: 3, start: "ffff 0001 00000001 00000001 0000", partition: 4}
	fetchV4   = recordsMessage{name: "FetchResponse", version: 4, start: "00000000 00000001 0000", partition: 26}
)

// encode returns the body with a partition for each records field.
func (m recordsMessage) encode(t *testing.T, fields ...[]byte) []byte {
	t.Helper()
	src := binary.BigEndian.AppendUint32(hextest.Bytes(t, m.start), uint32(len(fields)))
	for _, field := range fields {
		src = append(append(src, make([]byte, m.partition)...), sized(field)...)
	}
	return src
}

// recordFaults returns the faults in the records of a body, with their offsets.
func (m recordsMessage) recordFaults(t *testing.T, src []byte, opts layout.Options) (faults []string) {
	t.Helper()
	catalog := embedded(t)
	d, err := catalog.Decode(src, find(t, catalog, m.name), m.version, layout.BodyOnly, opts)
	if err != nil {
		t.Fatal(err)
	}

	for _, fault := range d.RecordFaults {
		faults = append(faults, fmt.Sprintf("%v at %d", fault, fault.Offset))
	}
	return faults
}

// A batch must have the same fault whether or not the tree has room for it.
func TestFaultsOfHiddenBatches(t *testing.T) {
	cases := batchCases(t)
	good := cases["valid"].batch
	places := map[string]func(batch []byte) [][]byte{
		"after 101 partitions": func(batch []byte) [][]byte { return append(make([][]byte, 101), batch) },
		"after 2,500 batches":  func(batch []byte) [][]byte { return [][]byte{append(bytes.Repeat(good, 2500), batch...)} },
	}

	for place, fields := range places {
		for name, test := range cases {
			for m, want := range map[recordsMessage]string{produceV3: test.inRequest, fetchV4: test.inResponse} {
				t.Run(name+" "+place+" of "+m.name, func(t *testing.T) {
					src := m.encode(t, fields(test.batch)...)

					hidden, shown := m.recordFaults(t, src, layout.Options{}), m.recordFaults(t, src, layout.Options{Full: true})

					if got := strings.Join(hidden, "; "); !strings.HasPrefix(got, want) || (got == "") != (want == "") {
						t.Errorf("found the faults %q, want %q", got, want)
					}
					if d := cmp.Diff(shown, hidden); d != "" {
						t.Errorf("faults (-shown +hidden):\n%s", d)
					}
				})
			}
		}
	}
}

// The length of this batch ends within its checksum.
func TestHiddenBatchShorterThanItsHeader(t *testing.T) {
	batch := hextest.Bytes(t, "0000000000000000 00000006 00000000 02 00")

	got := fetchV4.recordFaults(t, fetchV4.encode(t, append(make([][]byte, 101), batch)...), layout.Options{})

	if len(got) != 1 || !strings.HasPrefix(got[0], "invalid batch length 6") {
		t.Errorf("found the faults %q, want one about the length", got)
	}
}

// A hidden element with a fault is read again, so that the tree shows it.
func TestHiddenBatchBeforeFaultIsReportedOnce(t *testing.T) {
	const topics = 102
	corruptTopic := slices.Concat(
		hextest.Bytes(t, "0000 00000002 00000000"), // two partitions, of which the second is missing
		sized(batchCases(t)["wrong checksum"].batch),
	)
	emptyTopics := make([]byte, (topics-1)*6)
	src := slices.Concat(hextest.Bytes(t, "ffff 0001 00000001 00000066"), emptyTopics, corruptTopic)

	if got := produceV3.recordFaults(t, src, layout.Options{}); len(got) != 1 {
		t.Errorf("found the faults %q, want one", got)
	}
}

// If the input ends within a batch, the message has that fault, and the batch has none.
func TestTruncatedRequestHasNoRecordFault(t *testing.T) {
	src := produceV3.encode(t, batchCases(t)["valid"].batch)

	if got := produceV3.recordFaults(t, src[:len(src)-3], layout.Options{}); len(got) > 0 {
		t.Errorf("found the faults %q, want none", got)
	}
}
