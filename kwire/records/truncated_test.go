package records

import (
	"bytes"
	"errors"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/kwire"
)

// SetOffsets must reject a batch that is truncated anywhere, and leave the data unchanged.
func TestSetOffsetsTruncated(t *testing.T) {
	batch, err := Build(nil, Record{Value: []byte("v")})
	if err != nil {
		t.Fatal(err)
	}

	for n := 1; n < len(batch); n++ {
		data := slices.Concat(batch, batch[:n])
		before := slices.Clone(data)
		if _, err := SetOffsets(data, 5); !errors.Is(err, kwire.ErrShortBuffer) || !bytes.Equal(data, before) {
			t.Errorf("a batch and %d bytes: got error %v, want ErrShortBuffer; changed: %v",
				n, err, !bytes.Equal(data, before))
		}
	}
}
