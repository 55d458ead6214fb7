package records_test

import (
	"errors"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/alloc"
	"github.com/kgen-go/kgen/kwire/records"
)

var similarRecords = slices.Repeat([]records.Record{{Value: make([]byte, 100), Headers: []records.Header{{Key: "k"}}}}, 1000)

var compressions = []records.Codec{records.Gzip, records.Snappy, records.LZ4, records.Zstd}

func TestBuildAllocatesOnce(t *testing.T) {
	if alloc.Race {
		t.Skip("the race detector allocates, too")
	}
	var batch []byte
	if allocated := int(alloc.Bytes(func() { batch, _ = records.Build(nil, similarRecords...) })); allocated > len(batch)*5/4 {
		t.Errorf("Build allocates %d bytes for a batch of %d", allocated, len(batch))
	}
}

func TestBuildAllocatesOnlyTheCompressedBatch(t *testing.T) {
	if alloc.Race {
		t.Skip("the race detector allocates, too")
	}
	const overhead = 4 << 10 // the records have more than 100 KiB
	for _, codec := range compressions {
		options := &records.BuilderOptions{Codec: codec}
		var batch []byte
		allocated := int(alloc.MinBytes(func() { batch, _ = records.Build(options, similarRecords...) }))
		if allocated > len(batch)*5/4+overhead {
			t.Errorf("Build with %v allocates %d bytes for a batch of %d", codec, allocated, len(batch))
		}
	}
}

func TestBuildReservesRecordsThatAreTooLargeToPool(t *testing.T) {
	const size = 8 << 20
	recs := slices.Repeat([]records.Record{{Value: make([]byte, 1<<10)}}, size>>10)
	options := &records.BuilderOptions{Codec: records.LZ4, MaxBytes: 2 * size}
	if _, err := records.Build(options, similarRecords...); err != nil { // leaves small buffers in the pool
		t.Fatal(err)
	}
	var err error
	if allocated := alloc.Bytes(func() { _, err = records.Build(options, recs...) }); err != nil || allocated > 3*size {
		t.Errorf("Build allocates %d bytes for values of %d, and returns %v", allocated, size, err)
	}
}

func TestBuildReservesNothingInVain(t *testing.T) {
	for _, codec := range []records.Codec{records.None, records.Gzip} {
		if batch, err := records.Build(&records.BuilderOptions{Codec: codec}); batch != nil || err != nil {
			t.Errorf("%v without records: got %#v, %v, want nil", codec, batch, err)
		}
	}
	if batch, err := records.Build(&records.BuilderOptions{Codec: records.Gzip}, similarRecords...); err != nil || cap(batch) > 4*len(batch) {
		t.Errorf("with compression: got %d bytes in a buffer of %d, %v", len(batch), cap(batch), err)
	}
	large := records.Record{Value: make([]byte, records.DefaultMaxBytes)}
	var err error
	if allocated := alloc.Bytes(func() { _, err = records.Build(nil, large) }); !errors.Is(err, records.ErrTooLarge) || allocated > 64<<10 {
		t.Errorf("a record that is too large: got %v after allocating %d bytes", err, allocated)
	}
}
