package inspectcmd

import (
	"testing"

	"github.com/kgen-go/kgen/kwire/records"
)

// Only the last offset of compressed messages with magic 1 is known.
func TestBatchLine(t *testing.T) {
	got := batchLine(128, &records.Batch{BaseOffset: 7, Magic: 1, Count: -1, Attributes: 1, ProducerID: records.NoProducerID})
	if want := "batch at 128: offsets up to 7, magic 1, 26 bytes, gzip"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
