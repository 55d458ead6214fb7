package main

import (
	"strings"
	"testing"
)

// JSON may have a byte order mark, and may be in UTF-16, as Windows writes it.
func TestEncodeText(t *testing.T) {
	inUTF16 := func(text string) string { return "\xff\xfe" + strings.Join(strings.Split(text, ""), "\x00") + "\x00" }
	const text = `{"groupId":"g","topics":[]}`

	for _, test := range []struct {
		input, stdout, stderr string
	}{
		{text, "00016700000000\n", ""},
		{"\ufeff" + text, "00016700000000\n", ""},
		{inUTF16(text), "00016700000000\n", ""},
		// Half of a surrogate pair becomes U+FFFD, as in encoding/json.
		{strings.Replace(inUTF16(text), "\"\x00g\x00\"", "\"\x00\x00\xd8\"", 1), "0003efbfbd00000000\n", ""},
		{strings.Replace(text, "g", "\xe9", 1), "", "kgen-inspect: OffsetDeleteRequest v0: line 1: invalid UTF-8\n"},
	} {
		var out, err strings.Builder
		run([]string{"encode", "-message", "OffsetDeleteRequest"}, strings.NewReader(test.input), &out, &err)

		if out.String() != test.stdout || err.String() != test.stderr {
			t.Errorf("%q: got %q, %q, want %q, %q", test.input, &out, &err, test.stdout, test.stderr)
		}
	}
}
