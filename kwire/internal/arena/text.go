package arena

import (
	"encoding/binary"
	"unsafe"
)

const textChunk = 4 << 10 // in bytes

// texts has the strings of an arena.
type texts struct {
	chunk  []byte          // is only appended to, so that strings outlast Reset
	recent [256]recentText // some strings of the chunk, by hash
}

type recentText struct {
	ends ends
	text string
}

// Text returns a copy of text, which is not empty. Most strings are names that recur in
// each message, so it returns an earlier copy if it finds one.
func (a *Arena) Text(text []byte) string {
	var e ends
	switch n := len(text); {
	case n >= 8:
		e = ends{binary.LittleEndian.Uint64(text), binary.LittleEndian.Uint64(text[n-8:])}
	case n >= 4:
		e = ends{uint64(binary.LittleEndian.Uint32(text)), uint64(binary.LittleEndian.Uint32(text[n-4:]))}
	default:
		e = ends{uint64(text[0]), uint64(text[n/2])<<8 | uint64(text[n-1])}
	}

	if m := a.memory; m != nil {
		r := &m.texts.recent[e.hash()]
		if r.ends == e && len(r.text) == len(text) && sameMiddle(r.text, text) {
			return r.text
		}
	}
	return a.addText(text, e)
}

// sameMiddle compares what lies between the ends of two texts of the same length. Names are
// short, so a loop is faster than the call that == makes.
func sameMiddle(s string, b []byte) bool {
	a := unsafe.Slice(unsafe.StringData(s), len(b))
	for i := 8; i < len(b)-8; i += 8 {
		if binary.LittleEndian.Uint64(a[i:i+8]) != binary.LittleEndian.Uint64(b[i:i+8]) {
			return false
		}
	}
	return true
}

// addText copies text, which has the ends e, and remembers the copy unless it is long.
func (a *Arena) addText(text []byte, e ends) string {
	if len(text) > textChunk/4 {
		return string(text)
	}

	t := &a.open().texts
	if len(text) > cap(t.chunk)-len(t.chunk) {
		*t = texts{chunk: make([]byte, 0, textChunk)} // so that recent does not keep old chunks alive
	}
	start := len(t.chunk)
	t.chunk = append(t.chunk, text...)

	s := unsafe.String(&t.chunk[start], len(text))
	t.recent[e.hash()] = recentText{e, s}
	return s
}

// ends are the first and the last bytes of a text, up to 8 of each. They may overlap.
type ends struct{ first, last uint64 }

// hash selects an element of texts.recent. A collision only costs a copy.
func (e ends) hash() byte {
	return byte((e.first*0xc2b2ae3d27d4eb4f + e.last*0x9e3779b97f4a7c15) >> 56)
}
