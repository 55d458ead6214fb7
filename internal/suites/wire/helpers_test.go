package wire

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/internal/testing/values"
	"github.com/kgen-go/kgen/kwire"
)

// fill returns a message with a value given in JSON. It also returns the value.
func fill(t *testing.T, name, text string) (kwire.Message, *value.Struct) {
	t.Helper()
	m := messages.New(name)
	if m == nil {
		t.Fatalf("unknown message %s", name)
	}

	s, err := values.Parse(m, messages.Schema(name), []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return m, s
}

// checkEncode checks the results of Encode and EncodedSize.
func checkEncode(t *testing.T, m kwire.Message, version int16, want []byte) {
	t.Helper()
	got, err := m.Encode(nil, version)
	if err != nil {
		t.Errorf("Encode: %v", err)
	} else if diff := cmp.Diff(want, got, cmpopts.EquateEmpty()); diff != "" {
		t.Errorf("Encode (-want +got):\n%s", diff)
	}

	if n, err := m.EncodedSize(version); err != nil || n != len(want) {
		t.Errorf("EncodedSize() = %d, %v, want %d", n, err, len(want))
	}
}

// content returns a frame without its size.
func content(t *testing.T, frame []byte) []byte {
	t.Helper()
	content, rest, err := kwire.SplitFrame(frame)
	if err != nil || len(rest) > 0 {
		t.Fatalf("SplitFrame leaves %d bytes, %v", len(rest), err)
	}
	return content
}
