package tap_test

import (
	"bytes"
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/inspect/tap"
)

// FuzzForward forwards random data. It must arrive unchanged, except for the
// address of the only known broker.
func FuzzForward(f *testing.F) {
	known := catalog(f)
	ask := framed(metadataRequest + number(1) + "\xff\xff" + number(0))
	f.Add(ask, metadata(1, "b:1"))
	f.Add(ask, metadata(1, "c:1"))
	f.Add(ask, framed(string(metadata(1, "b:1")[4:])+"\x00"))
	for _, request := range []string{
		"\x00\x03\x00\x0d", "\x00\x0a\x00\x06", "\x00\x3c\x00\x02",
		"\x00\x00\x00\x0d", "\x00\x01\x00\x12", "\x00\x4e\x00\x02", "\x00\x4f\x00\x02",
	} {
		f.Add(
			framed(request+number(1)+"\xff\xff\x00"),
			framed(number(1)+"\x00"+number(0)+"\x02"+number(0)+"\x02b"+number(1)+"\x00\x00\x00"),
		)
	}

	f.Fuzz(func(t *testing.T, requests, responses []byte) {
		toServer, toClient := tap.Forward(known, requests, responses)
		if !bytes.Equal(requests, toServer) {
			t.Errorf("the server received %x, want %x", toServer, requests)
		}
		// In all versions, the broker's name is "b", followed by its port.
		if !bytes.Contains(responses, []byte("b"+number(1))) && !bytes.Equal(responses, toClient) {
			t.Errorf("the client received %x, want %x", toClient, responses)
		}
	})
}

// TestForward: the address of the known broker must be replaced, and other
// addresses must be kept.
func TestForward(t *testing.T) {
	ask := framed(metadataRequest + number(1) + "\xff\xff" + number(0))
	for broker, want := range map[string]string{"b:1": "10.0.0.9:7", "b:2": "b:2", "c:1": "c:1"} {
		_, got := tap.Forward(catalog(t), ask, metadata(1, broker))
		if d := cmp.Diff(fmt.Sprintf("%x", metadata(1, want)), fmt.Sprintf("%x", got)); d != "" {
			t.Errorf("%s (-want +got):\n%s", broker, d)
		}
	}
}

// Produce requests with acks=0 must not crowd out later requests.
func TestRewriteAfterManyUnansweredRequests(t *testing.T) {
	ask := framed(metadataRequest + number(1) + "\xff\xff" + number(0))
	var produces []byte
	for id := range 1 << 16 {
		produces = append(produces, framed("\x00\x00\x00\x03"+number(id+2))...)
	}

	for _, requests := range [][]byte{slices.Concat(produces, ask), slices.Concat(ask, produces)} {
		_, got := tap.Forward(catalog(t), requests, metadata(1, "b:1"))
		if want := metadata(1, "10.0.0.9:7"); !bytes.Equal(got, want) {
			t.Errorf("the client received %x, want %x", got, want)
		}
	}
}
