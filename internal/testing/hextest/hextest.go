// Package hextest decodes the hexadecimal literals of tests.
package hextest

import (
	"encoding/hex"
	"strings"
	"testing"
)

// Bytes decodes the concatenation of parts, ignoring white space.
func Bytes(t testing.TB, parts ...string) []byte {
	t.Helper()
	digits := strings.Fields(strings.Join(parts, ""))
	b, err := hex.DecodeString(strings.Join(digits, ""))
	if err != nil {
		t.Fatal(err)
	}
	return b
}
