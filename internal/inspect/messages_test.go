package inspect_test

import (
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/inspect"
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/schemas"
)

// The correlation ID 7 of a response reads as the key and version of Produce v7.
func TestFrameWithPendingCorrelationID(t *testing.T) {
	const (
		listGroups   = "0000000c 0010 0000 00000007 0002 6d65" // v0, from the client "me"
		listGroups77 = "0000000c 0010 0000 0000004d 0002 6d65"
		produce      = "00000018 0000 0007 00000007 0002 6d65 ffff 0001 00000000 00000000"
		fetch        = "00000021 0001 0004 00000007 0002 6d65 ffffffff 00000000 00000000 00000000 00 00000000"
		// Produce v7 after the client ID: no transactional ID, acks, timeout, and the topic t.
		body = "ffff 0001 00000000 00000001 0001 74"
	)
	catalog, err := layout.LoadWithHistory(schemas.FS(), "kafka")
	if err != nil {
		t.Fatal(err)
	}

	for name, test := range map[string]struct{ request, frame, want string }{
		"valid response": {
			request: listGroups,
			frame:   "0000000a 00000007 0000 00000000",
			want:    "ListGroupsResponse",
		},
		"response with an extra byte": {
			request: listGroups,
			frame:   "0000000b 00000007 0000 00000000 00",
			want:    "malformed ListGroupsResponse",
		},
		"truncated response whose ID is no version of Produce": {
			request: listGroups77,
			frame:   "0000000a 0000004d 0000 00",
			want:    "malformed ListGroupsResponse",
		},
		"truncated response whose topic reads as a client ID": {
			request: produce,
			frame:   "00000031 00000007 00000001 0001 74 00000001 00000000 0000 0000000000000005 ffffffffffffffff 00",
			want:    "malformed ProduceResponse",
		},
		"response with corrupt records": {
			request: fetch,
			frame: "00000042 00000007 00000000 00000001 0001 74 00000001 00000000 0000" +
				"0000000000000000 0000000000000000 ffffffff 00000011 0707070707070707070707070707070707",
			want: "malformed FetchResponse",
		},
		"valid request": {
			request: listGroups,
			frame:   "0000001d 0000 0007 00000063 ffff" + body + "00000000",
			want:    "ProduceRequest",
		},
		"request from the same client with an early fault": {
			request: listGroups,
			frame:   "0000000e 0000 0007 00000000 0002 6d65 fffe",
			want:    "malformed ProduceRequest",
		},
		"truncated request with the next correlation ID": {
			request: listGroups,
			frame:   "0000001d 0000 0007 00000008 0000" + body,
			want:    "malformed ProduceRequest",
		},
		"unknown request from the same client": {
			request: listGroups77,
			frame:   "0000000c 0000 004d 0000004e 0002 6d65",
			want:    "unknown request",
		},
	} {
		t.Run(name, func(t *testing.T) {
			src := hextest.Bytes(t, test.request, test.frame)

			var got []string
			for d, err := range inspect.Messages(catalog, src, inspect.Hints{}, layout.Options{}) {
				switch {
				case errors.Is(err, inspect.ErrUnknownRequest):
					got = append(got, "unknown request")
				case err != nil:
					t.Fatal(err)
				case d.OK():
					got = append(got, d.Message.Name)
				default:
					got = append(got, "malformed "+d.Message.Name)
				}
			}

			if d := cmp.Diff([]string{test.want}, got[1:]); d != "" {
				t.Errorf("after the %s (-want +got):\n%s", got[0], d)
			}
		})
	}
}
