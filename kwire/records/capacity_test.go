package records_test

import (
	"errors"
	"runtime"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/alloc"
	"github.com/kgen-go/kgen/kwire/records"
)

var similarRecords = slices.Repeat([]records.Record{
	{Value: make([]byte, 100), Headers: []records.Header{{Key: "k"}}},
}, 1000)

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

func TestBuildReservesRecordsThatThePoolCannotHold(t *testing.T) {
	if alloc.Race {
		t.Skip("the race detector allocates, too")
	}

	tests := []struct {
		name           string
		size, maxBytes int
		earlier        []records.Record
	}{
		{name: "empty pool", size: 900 << 10},
		{name: "too large to pool", size: 8 << 20, maxBytes: 16 << 20, earlier: similarRecords},
	}

	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			options := &records.BuilderOptions{Codec: records.LZ4, MaxBytes: test.maxBytes}
			emptyPools()
			mustBuild(t, options, test.earlier)
			recs := recordsOf(test.size)
			if allocated := int(alloc.Bytes(func() { mustBuild(t, options, recs) })); allocated > 2*test.size {
				t.Errorf("Build allocates %d bytes for values of %d", allocated, test.size)
			}
		})
	}
}

func TestBuildReleasesLargeBuffers(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1)) // each processor has its own pool
	tests := []struct {
		name  string
		size  int
		later []records.Record
	}{
		{name: "followed by a small batch", size: 900 << 10, later: similarRecords[:1]},
		{name: "too large to pool", size: 8 << 20},
	}

	options := &records.BuilderOptions{Codec: records.Snappy, MaxBytes: 16 << 20}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			emptyPools()
			before := alloc.InUse()
			mustBuild(t, options, recordsOf(test.size))
			mustBuild(t, options, test.later)
			if kept := alloc.InUse() - before; kept > test.size {
				t.Errorf("Build keeps %d bytes after values of %d", kept, test.size)
			}
		})
	}
}

// emptyPools collects garbage twice, because a sync.Pool keeps its items for one cycle.
func emptyPools() {
	runtime.GC()
	runtime.GC()
}

// recordsOf returns records whose values add up to size bytes.
func recordsOf(size int) []records.Record {
	return slices.Repeat([]records.Record{{Value: make([]byte, 1<<10)}}, size>>10)
}

func mustBuild(t *testing.T, o *records.BuilderOptions, recs []records.Record) {
	t.Helper()
	if _, err := records.Build(o, recs...); err != nil {
		t.Fatalf("Build: %v", err)
	}
}

func TestBuildReservesNothingInVain(t *testing.T) {
	if batch, err := records.Build(nil); batch != nil || err != nil {
		t.Errorf("without records: got %#v, %v, want nil", batch, err)
	}

	for _, codec := range []records.Codec{records.None, records.Gzip} {
		options := &records.BuilderOptions{Codec: codec}
		mustBuild(t, options, similarRecords[:1]) // leaves a buffer in the pool
		if batch, err := records.Build(options); batch != nil || err != nil {
			t.Errorf("%v without records: got %#v, %v, want nil", codec, batch, err)
		}
	}

	if batch, err := records.Build(&records.BuilderOptions{Codec: records.Gzip}, similarRecords...); err != nil ||
		cap(batch) > 4*len(batch) {
		t.Errorf("with compression: got %d bytes in a buffer of %d, %v", len(batch), cap(batch), err)
	}

	large := records.Record{Value: make([]byte, records.DefaultMaxBytes)}
	var err error
	if allocated := alloc.Bytes(func() { _, err = records.Build(nil, large) }); !errors.Is(err, records.ErrTooLarge) ||
		allocated > 64<<10 {
		t.Errorf("a record that is too large: got %v after allocating %d bytes", err, allocated)
	}
}
