package wire

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/hextest"
)

// DecodeRequest and AppendRequestHeader must keep the whole header.
func TestRequestIsWrittenAgain(t *testing.T) {
	// Each frame starts with its size, the key of ApiVersions, a version and a correlation ID.
	for _, test := range []struct{ name, frame string }{
		{"null client ID", "0000000a 0012 0000 00000007 ffff"},
		{"empty client ID", "0000000a 0012 0000 00000007 0000"},
		{"unknown tagged field", "00000011 0012 0003 00000007 ffff 01 05 01 aa 010100"},
	} {
		t.Run(test.name, func(t *testing.T) {
			want := hextest.Bytes(t, test.frame)
			header, body, err := kafka.DecodeRequest(content(t, want))
			if err != nil {
				t.Fatal(err)
			}

			got, err := kafka.AppendRequestHeader(nil, header, body, header.RequestApiVersion)
			if err != nil {
				t.Fatal(err)
			}

			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("frame (-want +got):\n%s", diff)
			}
		})
	}
}
