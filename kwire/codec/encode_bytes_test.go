package codec_test

import (
	"bytes"
	"strconv"
	"testing"

	"github.com/kgen-go/kgen/kwire/codec"
)

// A compact length is the number of bytes plus one, in groups of seven bits, the lowest first.
func TestCompactBytesStartsWithItsLength(t *testing.T) {
	for size, length := range map[int]string{
		0:     "\x01",
		1:     "\x02",
		126:   "\x7f",
		127:   "\x80\x01",
		16382: "\xff\x7f",
		16383: "\x80\x80\x01",
	} {
		t.Run(strconv.Itoa(size), func(t *testing.T) {
			data := bytes.Repeat([]byte{'x'}, size)

			got := new(codec.Encoder).CompactBytes([]byte("before"), codec.Compact, data)

			if want := "before" + length + string(data); string(got) != want {
				t.Errorf("got %d bytes that start with %.10q, want %d that start with %.10q", len(got), got, len(want), want)
			}
		})
	}
}
