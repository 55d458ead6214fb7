package wire

import (
	"fmt"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/internal/testing/values"
)

// Each annotated value must encode to its bytes, and decode from them, but from no prefix of them.
func TestAnnotated(t *testing.T) {
	for _, a := range annotatedValues {
		t.Run(fmt.Sprintf("%s/v%d/%s", a.message, a.version, a.name), func(t *testing.T) {
			m, wantValue := fill(t, a.message, a.value)
			wantBytes := hextest.Bytes(t, a.pieces...)

			checkEncode(t, m, a.version, wantBytes)
			if a.oneWay {
				return
			}

			decoded := kafka.NewMessage(a.message)
			if err := decoded.Decode(wantBytes, a.version); err != nil {
				t.Fatal(err)
			}
			for _, difference := range values.Compare(decoded, wantValue) {
				t.Error(difference)
			}
			checkEncode(t, decoded, a.version, wantBytes)

			for n := range wantBytes {
				if err := decoded.Decode(wantBytes[:n:n], a.version); err == nil {
					t.Errorf("decoding only the first %d bytes returns no error", n)
				}
			}
		})
	}
}
