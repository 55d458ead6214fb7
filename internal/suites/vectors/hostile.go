package vectors

import (
	"bytes"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"runtime/debug"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/testing/alloc"
	"github.com/kgen-go/kgen/internal/testing/generated"
	"github.com/kgen-go/kgen/internal/testvector"
	"github.com/kgen-go/kgen/kwire"
)

// hostile changes valid bodies into invalid ones and decodes them.
type hostile struct {
	pkg    generated.Package
	inputs int // number of decoded inputs
	meter  alloc.Meter
	// problems has the problems of the current vector.
	problems []string
}

func (h *hostile) problem(format string, args ...any) {
	h.problems = append(h.problems, fmt.Sprintf(format, args...))
}

// attack decodes invalid inputs based on the vector and returns the problems.
func (h *hostile) attack(v *testvector.Vector, m *model.Message) []string {
	h.problems = nil
	h.truncate(v)

	found, length := prefixes(m, v.Version, v.Hex)
	if length != len(v.Hex) {
		h.problem("the body has %d bytes, but the schema needs %d", len(v.Hex), length)
	}

	h.corrupt(v, found)
	h.overwrite(v)
	if v.Kind == "lowest" || v.Kind == "smallest" { // one element in each array
		h.flood(v, found)
	}
	return h.problems
}

// truncate decodes every proper prefix of the body. All modes must return an
// error.
func (h *hostile) truncate(v *testvector.Vector) {
	for n := range v.Hex {
		for _, flags := range []kwire.DecodeFlags{0, kwire.Lenient} {
			if err := h.decode(v, v.Hex[:n:n], flags); err == nil {
				h.problem("decoding only the first %d of %d bytes returns no error (flags %d)", n, len(v.Hex), flags)
			}
		}
	}
}

// A corruption replaces a length, a count or a marker.
type corruption struct {
	bytes string // hexadecimal
	// want is the error of strict decoding, or nil if any error is correct.
	want error
}

var corruptions = map[form][]corruption{
	classicString: {
		{"fffe", kwire.ErrBadLength},
		{"8000", kwire.ErrBadLength},
		{"7fff", kwire.ErrShortBuffer},
	},
	classicLen: {
		{"fffffffe", kwire.ErrBadLength},
		{"80000000", kwire.ErrBadLength},
		{"7fffffff", nil},
		{"7ffffffe", nil},
	},
	compactLen: {
		{"ffffffffff01", kwire.ErrBadVarint},
		{"808080808001", kwire.ErrBadVarint},
		{"ffffffffffffffffff01", kwire.ErrBadVarint},
		{"ffffffff1f", kwire.ErrBadVarint},
		{"ffffffff0f", kwire.ErrBadLength},
		{"8180808008", kwire.ErrBadLength},
		{"8080808008", nil},
		{"ffffffff07", nil},
	},
	tagCount: {
		{"ffffffffff01", kwire.ErrBadVarint},
		{"ffffffff1f", kwire.ErrBadVarint},
		{"ffffffff0f", kwire.ErrBadLength},
		{"ffffffff07", kwire.ErrBadLength},
	},
	tagSize: {
		{"ffffffffff01", kwire.ErrBadVarint},
		{"ffffffff0f", kwire.ErrShortBuffer},
		{"ffffffff07", kwire.ErrShortBuffer},
	},
	marker:    {{"00", kwire.ErrBadMarker}, {"02", kwire.ErrBadMarker}, {"fe", kwire.ErrBadMarker}},
	tagMarker: {{"02", kwire.ErrBadMarker}, {"ffffffffff01", nil}},
}

// nulls has the encoding of null for each form.
var nulls = map[form]string{classicString: "ffff", classicLen: "ffffffff", compactLen: "00"}

// corrupt replaces each length, count and marker by invalid values. Strict
// decoding must return an error for each of them.
func (h *hostile) corrupt(v *testvector.Vector, found []prefix) {
	for _, p := range found {
		for _, c := range corruptions[p.form] {
			h.decodeCorrupted(v, p, c)
		}
		if null := nulls[p.form]; null != "" && !p.nullable {
			h.decodeCorrupted(v, p, corruption{null, kwire.ErrNullNotAllowed})
		}
	}
}

func (h *hostile) decodeCorrupted(v *testvector.Vector, p prefix, c corruption) {
	written, err := hex.DecodeString(c.bytes)
	if err != nil {
		panic(err) // a bug in the table above
	}
	input := bytes.Join([][]byte{v.Hex[:p.offset], written, v.Hex[p.offset+p.width:]}, nil)

	err = h.decode(v, input, 0)
	switch {
	case err == nil:
		h.problem("decoding %s at byte %d returns no error", c.bytes, p.offset)
	case p.inTag:
		// The size of the tagged field is also wrong now, so the error may differ.
	case c.want != nil && !errors.Is(err, c.want):
		h.problem("decoding %s at byte %d: got error %v, want %v", c.bytes, p.offset, err, c.want)
	}

	h.decode(v, input, kwire.Lenient) // may succeed, because any negative length means null to Kafka
}

// overwrite replaces four bytes at every offset with a large number. The result
// may be valid, but decoding it must not panic or allocate too much.
func (h *hostile) overwrite(v *testvector.Vector) {
	input := bytes.Clone(v.Hex)
	for i := range input {
		n := copy(input[i:], []byte{0x7f, 0xff, 0xff, 0xff})
		h.decode(v, input, 0)
		h.decode(v, input, kwire.Lenient)
		copy(input[i:i+n], v.Hex[i:])
	}
}

// flood replaces the count of every array by a large one and appends repeated
// bytes. This finds elements that need little input but much memory.
func (h *hostile) flood(v *testvector.Vector, found []prefix) {
	const filler = 4 << 10
	for _, p := range found {
		if p.form != classicLen && p.form != compactLen {
			continue
		}

		for _, perElement := range []int{1, 2, 3, 4, 6, 8, 12, 16, 24, 32, 48} {
			count := uint32(filler / perElement)
			written := binary.BigEndian.AppendUint32(nil, count)
			if p.form == compactLen {
				written = binary.AppendUvarint(nil, uint64(count)+1)
			}

			for _, fill := range []byte{0, 1} {
				input := bytes.Join([][]byte{v.Hex[:p.offset], written, bytes.Repeat([]byte{fill}, filler)}, nil)
				h.decode(v, input, 0)
				h.decode(v, input, kwire.Lenient)
			}
		}
	}
}

// decode decodes an input into a new message. It reports a panic or too much
// allocated memory as a problem.
func (h *hostile) decode(v *testvector.Vector, input []byte, flags kwire.DecodeFlags) (err error) {
	h.inputs++
	defer func() {
		if r := recover(); r != nil {
			h.problem("panic decoding %x (flags %d): %v\n%s", input, flags, r, debug.Stack())
			err = errors.New("panic")
		}
	}()

	n, exceeds := h.meter.Exceeds(alloc.Bound(len(input)), func() {
		err = h.pkg.New(v.Message).DecodeWith(input, v.Version, flags)
	})
	if exceeds {
		h.problem("decoding %d bytes allocates %d (flags %d): %x", len(input), n, flags, input)
	}
	return err
}
