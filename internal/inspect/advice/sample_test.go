package advice_test

import (
	"encoding/binary"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/value"
)

// This file makes the bytes that a user pastes: a message that is whole, cut or damaged.

// A sample is what the user has pasted, and the truth about it.
type sample struct {
	pasted  []byte
	whole   []byte // what copying it again gives; nil if nothing is missing
	message *model.Message
	version int16
	parts   layout.Parts
}

// newSample returns an example of m, or one that is mostly zeros, as real messages are.
func newSample(
	t *testing.T, rnd *rand.Rand, catalog *layout.Catalog, m *model.Message, version int16, parts layout.Parts, kind string,
) sample {
	t.Helper()
	body := value.Example(m, version)
	if rnd.N(3) == 0 {
		body = value.Smallest(m, version)
	}
	b, err := catalog.Encode(m, version, min(parts, layout.WithHeader), nil, body)
	if err != nil {
		t.Fatal(err)
	}

	afterID := 0
	if parts != layout.BodyOnly {
		afterID = 4
		if m.Type == model.Request {
			afterID = 8
			b = slices.Replace(b, afterID, afterID+2, []byte("\x00\x03app")...) // the client ID
		}
		// IDs read as a version of Produce, a size near the length, a larger size, another API, or none of these.
		binary.BigEndian.PutUint32(b[afterID-4:], rnd.N([]uint32{16, 256, 1 << 16, 1 << 22, 1 << 31}[rnd.N(5)]))
	}

	extra := 0 // in the size
	if kind == "damaged" && len(b) > afterID {
		switch damage := rnd.N(4); {
		case damage == 0:
			b = b[:len(b)-1]
		case damage == 1:
			b = slices.Delete(b, afterID, afterID+1)
		case damage == 2 && parts == layout.WholeFrame:
			extra = 4 // it counts itself
		default:
			b = append(b, 0)
		}
	}
	if parts == layout.WholeFrame {
		b = append(binary.BigEndian.AppendUint32(nil, uint32(len(b)+extra)), b...)
	}

	s := sample{pasted: b, message: m, version: version, parts: parts}
	if kind == "cut" { // near the end, or anywhere after the first 8 bytes
		most := max(len(b)-8, 1)
		s.whole, s.pasted = b, b[:max(len(b)-1-rnd.N(min(most, []int{7, most}[rnd.N(2)])), 0)]
	}
	return s
}
