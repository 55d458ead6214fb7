package codec

import (
	"encoding/binary"
	"unsafe"

	"github.com/kgen-go/kgen/kwire"
)

// The exported methods are the fast path. A field that already holds the decoded
// value keeps its string, so decoding similar messages rarely allocates.

// String decodes a string.
func (d *Decoder) String(b []byte, i int, form Form, s *string, name string) int {
	if form&Compact != 0 {
		return d.CompactString(b, i, s, name)
	}
	return d.ClassicString(b, i, s, name)
}

// NullString decodes a string that can be null.
func (d *Decoder) NullString(b []byte, i int, form Form, s *kwire.NullString, name string) int {
	if form&Compact != 0 {
		return d.CompactNullString(b, i, s, name)
	}
	return d.ClassicNullString(b, i, s, name)
}

// ValidString decodes a string that can only be null in other versions.
func (d *Decoder) ValidString(b []byte, i int, form Form, s *kwire.NullString, name string) int {
	s.Valid = true
	return d.String(b, i, form, &s.Value, name)
}

// CompactString decodes a string in compact form.
func (d *Decoder) CompactString(b []byte, i int, s *string, name string) int {
	if uint(i) < uint(len(b)) && b[i] < 0x80 {
		n, start := int(b[i])-1, i+1
		if n >= 0 && n <= len(b)-start {
			if d.text != "" {
				*s = d.text[start : start+n]
			} else if text := b[start : start+n]; string(text) != *s {
				if d.hasRoom(n) {
					*s = d.intoChunk(text)
				} else {
					d.copyText(b, start, n, s)
				}
			}
			return start + n
		}
	}
	return d.compactStringSlow(b, i, s, name)
}

// compactStringSlow handles multibyte lengths, null and errors.
func (d *Decoder) compactStringSlow(b []byte, i int, s *string, name string) int {
	if i < 0 {
		return i
	}
	n, start, err := d.compactStringLen(b, i)
	if err == nil && n < 0 {
		err = nullAt(i)
	}
	if err != nil {
		return d.fail(i, err, name)
	}
	d.setString(b, start, n, s)
	return start + n
}

// CompactNullString decodes a string in compact form that can be null.
func (d *Decoder) CompactNullString(b []byte, i int, s *kwire.NullString, name string) int {
	if uint(i) < uint(len(b)) && b[i] < 0x80 {
		n, start := int(b[i])-1, i+1
		if n < 0 {
			*s = kwire.NullString{}
			return start
		}
		if n <= len(b)-start {
			if d.text != "" {
				s.Value = d.text[start : start+n]
			} else if text := b[start : start+n]; string(text) != s.Value {
				if d.hasRoom(n) {
					s.Value = d.intoChunk(text)
				} else {
					d.copyText(b, start, n, &s.Value)
				}
			}
			s.Valid = true
			return start + n
		}
	}
	return d.compactNullStringSlow(b, i, s, name)
}

func (d *Decoder) compactNullStringSlow(b []byte, i int, s *kwire.NullString, name string) int {
	if i < 0 {
		return i
	}
	n, start, err := d.compactStringLen(b, i)
	if err != nil {
		return d.fail(i, err, name)
	}
	if n < 0 {
		*s = kwire.NullString{}
		return start
	}
	d.setString(b, start, n, &s.Value)
	s.Valid = true
	return start + n
}

// ClassicString decodes a string in classic form.
func (d *Decoder) ClassicString(b []byte, i int, s *string, name string) int {
	if i >= 0 && len(b)-i >= 2 {
		n, start := int(int16(binary.BigEndian.Uint16(b[i:]))), i+2
		if n >= 0 && n <= len(b)-start {
			if d.text != "" {
				*s = d.text[start : start+n]
			} else if text := b[start : start+n]; string(text) != *s {
				if d.hasRoom(n) {
					*s = d.intoChunk(text)
				} else {
					d.copyText(b, start, n, s)
				}
			}
			return start + n
		}
	}
	return d.badString(b, i, name)
}

// badString records why the string at b[i] is invalid.
func (d *Decoder) badString(b []byte, i int, name string) int {
	if i < 0 {
		return i
	}
	_, _, err := d.stringLen(b, i)
	if err == nil {
		err = nullAt(i)
	}
	return d.fail(i, err, name)
}

// ClassicNullString decodes a string in classic form that can be null.
func (d *Decoder) ClassicNullString(b []byte, i int, s *kwire.NullString, name string) int {
	if uint(i) < uint(len(b)) && b[i] >= 0x80 { // negative
		if len(b)-i >= 2 && b[i]&b[i+1] == 0xff {
			*s = kwire.NullString{}
			return i + 2
		}
		_, start, err := d.stringLen(b, i)
		if err != nil {
			return d.fail(i, err, name)
		}
		*s = kwire.NullString{}
		return start
	}
	s.Valid = true
	return d.ClassicString(b, i, &s.Value, name)
}

// stringLen reads the length of a string in classic form. It returns an error
// if the input is too short for the string. The result is -1 for null.
func (d *Decoder) stringLen(b []byte, i int) (n, next int, err *kwire.Error) {
	if len(b)-i < 2 {
		return 0, i, short(b, i, 2)
	}
	n = int(int16(binary.BigEndian.Uint16(b[i:])))
	if n < 0 {
		return d.nullLen(n, i, i+2)
	}
	if n > len(b)-i-2 {
		return 0, i, short(b, i+2, n)
	}
	return n, i + 2, nil
}

func (d *Decoder) compactStringLen(b []byte, i int) (n, next int, err *kwire.Error) {
	n, next, err = d.compactLen(b, i)
	switch {
	case err != nil:
		return 0, i, err
	case n > kwire.MaxStringLen:
		return 0, i, badLength(i, "a string of %d bytes is too long: the limit is %d", n, kwire.MaxStringLen)
	case n > len(b)-next:
		return 0, i, short(b, next, n)
	}
	return n, next, nil
}

// setString sets s to the n bytes at b[i], copying them unless strings alias the
// input.
func (d *Decoder) setString(b []byte, i, n int, s *string) {
	switch {
	case d.text != "":
		*s = d.text[i : i+n]
	case string(b[i:i+n]) != *s:
		d.copyText(b, i, n, s)
	}
}

// These are the sizes of the chunks to which strings are copied, in bytes.
const (
	minTextChunk = 512
	maxTextChunk = 4 << 10
)

// copyText sets s to a copy of the n bytes at b[i].
func (d *Decoder) copyText(b []byte, i, n int, s *string) {
	text := b[i : i+n]
	switch {
	case n == 0:
		*s = ""
	case d.hasRoom(n):
		*s = d.intoChunk(text)
	case n > maxTextChunk/4:
		*s = string(text)
	case d.loneString:
		d.loneString = false
		*s = string(text)
	default:
		// The remaining strings cannot be longer than the rest of the input.
		chunk := make([]byte, min(max(n, minTextChunk, 4*len(d.chunk)), maxTextChunk, len(b)-i))
		copy(chunk, text)
		d.chunk, d.used = chunk, n
		*s = unsafe.String(unsafe.SliceData(chunk), n)
	}
}

// ExpectTopics hints that an array of n topics follows. The name of a single topic
// is usually the last string, even if many bytes of records follow, so it does not
// justify a new chunk.
func (d *Decoder) ExpectTopics(n int) { d.loneString = n == 1 }

// hasRoom reports whether n bytes fit into the current chunk. For n = 0 it
// returns false.
func (d *Decoder) hasRoom(n int) bool { return uint(n-1) < uint(len(d.chunk)-d.used) }

// intoChunk copies text to the current chunk, which must have room, and returns
// it as a string. The string aliases the chunk. This is safe because
// that part of the chunk is not written again.
func (d *Decoder) intoChunk(text []byte) string {
	place := d.chunk[d.used:]
	n := copy(place, text)
	d.used += n
	return unsafe.String(unsafe.SliceData(place), n)
}
