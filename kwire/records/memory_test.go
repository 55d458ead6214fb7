package records

import (
	"bytes"
	"encoding/binary"
	"errors"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kgen-go/kgen/internal/testing/alloc"
	"github.com/kgen-go/kgen/kerror"
)

// These tests check the memory that small batches with a huge content can take.

// withEmptyHeaders returns a batch in which each record has the given number of empty headers.
func withEmptyHeaders(t *testing.T, codec Codec, records, headers int) []byte {
	t.Helper()
	var payload []byte
	for i := range records {
		body := binary.AppendVarint([]byte{0, 0}, int64(i))                    // attributes, timestamp delta and offset delta
		body = binary.AppendVarint(append(body, 0, 0), int64(headers))         // an empty key and value, and the count
		payload = binary.AppendVarint(payload, int64(len(body)+2*headers))     // the length of the record
		payload = append(append(payload, body...), make([]byte, 2*headers)...) // each header has two lengths of 0
	}
	if codec != None {
		payload = compressed(t, codec, 0, payload)
	}

	batch := Batch{
		Magic:           2,
		Attributes:      Attributes(codec),
		LastOffsetDelta: int32(records - 1),
		ProducerID:      NoProducerID,
		Count:           int32(records),
		Payload:         payload,
	}
	data, err := batch.AppendTo(nil)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// countHeaders reads data without keeping its records.
func countHeaders(data []byte, o *Options) (n int, err error) {
	for rec, err := range Iterate(data, o) {
		if err != nil {
			return n, err
		}
		n += len(rec.Headers)
	}
	return n, nil
}

func TestHeaderLimit(t *testing.T) {
	const limit = 1_048_576
	for name, test := range map[string]struct {
		codec            Codec
		headers, maxSize int
		want             error
	}{
		"at the limit":    {Zstd, limit, 0, nil},
		"beyond it":       {Zstd, limit + 1, 0, ErrSizeLimit},
		"uncompressed":    {None, limit + 1, 0, ErrSizeLimit},
		"raised size":     {Zstd, limit + 1, 129 << 20, nil},
		"beyond that":     {Zstd, limit + limit/128 + 1, 129 << 20, ErrSizeLimit},
		"very small size": {None, 10_000, 1, nil},
	} {
		t.Run(name, func(t *testing.T) {
			data := withEmptyHeaders(t, test.codec, 1, test.headers)

			n, err := countHeaders(data, &Options{MaxDecompressedSize: test.maxSize})

			if !errors.Is(err, test.want) || (err == nil && n != test.headers) {
				t.Errorf("got %d of %d headers and the error %v, want the error %v", n, test.headers, err, test.want)
			}
		})
	}
}

func TestTooManyHeadersAreNotAllocated(t *testing.T) {
	data := withEmptyHeaders(t, None, 1, 2_000_000)

	var err error
	allocated := alloc.Bytes(func() { _, err = countHeaders(data, nil) })

	const want = "the record has 2000000 headers, want at most 1048576"
	if allocated > 1<<20 || err == nil || !strings.HasSuffix(err.Error(), want) {
		t.Errorf("allocated %d bytes and got the error %v, want under 1 MiB and %q", allocated, err, want)
	}
}

func TestReadingHoldsFewOfManyHeaders(t *testing.T) {
	if testing.Short() {
		t.Skip("reads millions of headers")
	}
	const records, headers = 2000, 4000 // 320 MB as values of type Header
	data := withEmptyHeaders(t, None, records, headers)

	for name, buffer := range map[string]*Buffer{"without a buffer": nil, "with a buffer": new(Buffer)} {
		t.Run(name, func(t *testing.T) {
			before, held := alloc.InUse(), -1
			for rec, err := range Iterate(data, &Options{Buffer: buffer}) {
				if err != nil {
					t.Fatal(err)
				}
				if rec.Offset == records-1 {
					held = max(0, alloc.InUse()-before)
				}
			}

			if held < 0 || held > 48<<20 {
				t.Errorf("the loop holds %d bytes at the last record, want at most 48 MiB", held)
			}
		})
	}
}

func TestCheckProduceAcceptsOnlyReadableHeaders(t *testing.T) {
	for headers, want := range map[int]kerror.Code{1_048_576: kerror.None, 1_048_577: kerror.InvalidRecord} {
		if code, err := CheckProduce(withEmptyHeaders(t, Zstd, 1, headers)); code != want {
			t.Errorf("%d headers: got %v, %v, want %v", headers, code, err, want)
		}
	}
}

func TestCheckProduceBuildsNoHeaders(t *testing.T) {
	for name, data := range map[string][]byte{
		"short records": withEmptyHeaders(t, None, 100, 4000),
		"long record":   withEmptyHeaders(t, None, 1, 400_000),
	} {
		var err error
		allocated := alloc.Bytes(func() { _, err = CheckProduce(data) })

		if allocated > 1<<20 || err != nil {
			t.Errorf("%s: allocated %d bytes and got the error %v, want under 1 MiB and none", name, allocated, err)
		}
	}
}

func TestCheckProduceChecksHeaders(t *testing.T) {
	const null, tooLong = 1, 20 // lengths in zigzag encoding
	for name, test := range map[string]struct {
		header []byte
		want   kerror.Code
	}{
		"null value":      {[]byte{0, null}, kerror.None},
		"null key":        {[]byte{null, 0}, kerror.InvalidRecord},
		"truncated key":   {[]byte{tooLong, 0}, kerror.InvalidRecord},
		"truncated value": {[]byte{0, tooLong}, kerror.InvalidRecord},
		"negative length": {[]byte{0, 3}, kerror.InvalidRecord},
	} {
		for _, position := range []int{0, 2} {
			batch, _, err := ReadBatch(withEmptyHeaders(t, None, 1, 2), nil)
			if err != nil {
				t.Fatal(err)
			}
			copy(batch.Payload[len(batch.Payload)-4+position:], test.header)
			data, err := batch.AppendTo(nil)
			if err != nil {
				t.Fatal(err)
			}

			if code, err := CheckProduce(data); code != test.want {
				t.Errorf("%s at byte %d of the headers: got %v, %v, want %v", name, position, code, err, test.want)
			}
		}
	}
}

// hugeBatches returns a batch for each codec whose record has a value of the given size.
func hugeBatches(t *testing.T, size int) map[Codec][]byte {
	t.Helper()
	batches := map[Codec][]byte{}
	for _, codec := range []Codec{Gzip, Snappy, LZ4, Zstd} {
		data, err := Build(&BuilderOptions{Codec: codec, MaxBytes: 2 * size}, Record{Value: make([]byte, size)})
		if err != nil {
			t.Fatal(err)
		}
		batches[codec] = data
	}
	return batches
}

func TestCheckProduceAcceptsHugeBatches(t *testing.T) {
	for codec, data := range hugeBatches(t, 5<<20) {
		if code, err := CheckProduce(data); err != nil {
			t.Errorf("%v: got %v, %v", codec, code, err)
		}
	}
}

func TestCheckProduceTakesOneBufferForLargestBatches(t *testing.T) {
	if testing.Short() {
		t.Skip("decompresses hundreds of MiB")
	}
	for codec, data := range hugeBatches(t, 127<<20) {
		if len(data) > DefaultMaxBytes {
			continue // snappy compresses too little
		}
		before := alloc.InUse()

		var err error
		allocated := alloc.Bytes(func() { _, err = CheckProduce(data) })

		if kept := alloc.InUse() - before; err != nil || allocated > 256<<20 || kept > 16<<20 {
			t.Errorf("%v: got the error %v, allocated %d bytes and kept %d; want none, under 256 MiB and under 16 MiB", codec, err, allocated, kept)
		}
	}
}

func TestCheckProduceDecompressesOneHugeBatchAtATime(t *testing.T) {
	const callers = 8
	huge, usual := hugeBatches(t, 5<<20)[Gzip], buildWith(t, Gzip, labeled("usual", 100))
	before := alloc.InUse()

	hugeBatch.Lock() // as if another call were checking one
	var wg sync.WaitGroup
	var finished atomic.Int32
	for range callers {
		wg.Go(func() {
			defer finished.Add(1)
			if _, err := CheckProduce(huge); err != nil {
				t.Error(err)
			}
		})
	}
	for waitingForMutex() < callers && finished.Load() == 0 {
		time.Sleep(time.Millisecond)
	}
	early := finished.Load()
	_, usualErr := CheckProduce(usual)
	held := alloc.InUse() - before
	hugeBatch.Unlock()
	wg.Wait()

	if early > 0 {
		t.Errorf("%d calls did not wait for their turn", early)
	}
	if held > 4<<20 || usualErr != nil {
		t.Errorf("the waiting calls hold %d bytes, and a usual batch gets %v; want under 4 MiB and no error", held, usualErr)
	}
}

func TestCheckProduceDecompressesFewBatchesAtATime(t *testing.T) {
	recs := labeled("usual", 100)
	gzipped, plain := buildWith(t, Gzip, recs), buildWith(t, None, recs)

	for i := range turns {
		turns[i].Lock() // as if other calls were decompressing
	}
	var wg sync.WaitGroup
	var finished atomic.Bool
	wg.Go(func() {
		defer finished.Store(true)
		if _, err := CheckProduce(gzipped); err != nil {
			t.Error(err)
		}
	})
	for waitingForMutex() == 0 && !finished.Load() {
		time.Sleep(time.Millisecond)
	}
	isEarly := finished.Load()
	_, plainErr := CheckProduce(plain)
	for i := range turns {
		turns[i].Unlock()
	}
	wg.Wait()

	if isEarly {
		t.Error("a compressed batch did not wait for its turn")
	}
	if plainErr != nil {
		t.Errorf("an uncompressed batch gets %v", plainErr)
	}
}

// waitingForMutex counts the goroutines that wait for a mutex, which package synctest cannot await.
func waitingForMutex() int {
	stacks := make([]byte, 1<<20)
	return bytes.Count(stacks[:runtime.Stack(stacks, true)], []byte(" [sync.Mutex.Lock"))
}
