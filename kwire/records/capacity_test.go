package records_test

import (
	"errors"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/alloc"
	"github.com/kgen-go/kgen/kwire/records"
)

var similarRecords = slices.Repeat([]records.Record{{Value: make([]byte, 100), Headers: []records.Header{{Key: "k"}}}}, 1000)

func TestBuildAllocatesOnce(t *testing.T) {
	if alloc.Race {
		t.Skip("the race detector allocates, too")
	}
	var batch []byte
	if allocated := int(alloc.Bytes(func() { batch, _ = records.Build(nil, similarRecords...) })); allocated > len(batch)*5/4 {
		t.Errorf("Build allocates %d bytes for a batch of %d", allocated, len(batch))
	}
}

func TestBuildReservesNothingInVain(t *testing.T) {
	if batch, err := records.Build(nil); batch != nil || err != nil {
		t.Errorf("without records: got %#v, %v, want nil", batch, err)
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
