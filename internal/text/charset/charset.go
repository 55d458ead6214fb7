// Package charset converts text files to UTF-8. Programs on Windows save text
// with a byte order mark, and often in UTF-16.
package charset

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"unicode/utf16"
)

// UTF8 returns text in UTF-8 without a byte order mark. Text with the byte order
// mark of UTF-16 is converted, and must be valid. Any other text is returned
// unchanged, so it may still have another encoding than UTF-8.
func UTF8(text []byte) ([]byte, error) {
	order := byteOrder(text)
	if order == nil {
		return bytes.TrimPrefix(text, []byte("\ufeff")), nil
	}

	units := make([]uint16, len(text)/2-1)
	for i := range units {
		units[i] = order.Uint16(text[2+2*i:])
	}

	converted := utf16.Decode(units)
	for i, unit := range utf16.Encode(converted) {
		if unit != units[i] { // Decode has replaced half of a surrogate pair
			return nil, fmt.Errorf("the text is not valid UTF-16 at byte %d", 2+2*i)
		}
	}
	if len(text)%2 != 0 {
		return nil, fmt.Errorf("the text is not valid UTF-16 at byte %d", len(text)-1)
	}
	return []byte(string(converted)), nil
}

// IsUTF16 reports whether text begins with the byte order mark of UTF-16.
func IsUTF16(text []byte) bool { return byteOrder(text) != nil }

// byteOrder returns the byte order of a text in UTF-16, or nil if it does not
// begin with a mark.
func byteOrder(text []byte) binary.ByteOrder {
	switch {
	case bytes.HasPrefix(text, []byte("\xff\xfe")):
		return binary.LittleEndian
	case bytes.HasPrefix(text, []byte("\xfe\xff")):
		return binary.BigEndian
	}
	return nil
}
