package wire

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

func hintsAtSize(err error) bool { return err != nil && strings.Count(err.Error(), "size prefix") == 1 }

func TestRequestWithSizePrefixGetsAHint(t *testing.T) {
	// The size is read as a key and a version, and the correlation ID as the length of the
	// client ID. These values fail in the header, at the key and in the body.
	for _, size := range []int{0, 100, 1 << 16, 4 << 16, 200 << 16} {
		for _, id := range []int32{1, -1 << 20} {
			req := &kafka.SaslAuthenticateRequest{AuthBytes: make([]byte, size)}
			frame, err := kafka.AppendRequest(nil, id, "c", req, 1)
			if err != nil {
				t.Fatal(err)
			}

			if _, _, err := kafka.DecodeRequest(frame); !hintsAtSize(err) {
				t.Errorf("size %d, ID %d: got error %v, want a hint", size, id, err)
			}

			_, _, want := kafka.DecodeRequest(frame)
			if _, _, err := kafka.DecodeRequestWith(frame, 0); fmt.Sprint(err) != fmt.Sprint(want) {
				t.Errorf("size %d, ID %d: DecodeRequestWith returns %v, but DecodeRequest %v", size, id, err, want)
			}

			if _, _, err := kafka.DecodeRequest(frame[4 : len(frame)-1]); err == nil || hintsAtSize(err) {
				t.Errorf("size %d, ID %d, truncated: got error %v, want one without a hint", size, id, err)
			}
		}
	}
}

func TestResponseWithSizePrefixGetsAHint(t *testing.T) {
	frame := []byte{0, 0, 0, 8, 0x7f, 0, 0, 0, 0, 0, 0, 0} // size, correlation ID, no groups
	for _, version := range []int16{0, 5} {                // fails in the body and in the header's tags
		_, err := kafka.DecodeResponse(frame, new(kafka.DescribeGroupsResponse), version)
		if _, ok := err.(*kwire.Error); !ok || !errors.Is(err, kwire.ErrBadLength) || !hintsAtSize(err) {
			t.Errorf("v%d: got error %#v, want ErrBadLength with a hint", version, err)
		}

		_, with := kafka.DecodeResponseWith(frame, new(kafka.DescribeGroupsResponse), version, 0)
		if fmt.Sprint(with) != fmt.Sprint(err) {
			t.Errorf("v%d: DecodeResponseWith returns %v, but DecodeResponse %v", version, with, err)
		}
	}
}

func TestFrameMayStartWithItsSizeByChance(t *testing.T) {
	frame := []byte{0, 0, 0, 2, 0, 0} // correlation ID 2, no error
	if _, err := kafka.DecodeResponse(frame, new(kafka.HeartbeatResponse), 0); err != nil {
		t.Error(err)
	}
}
