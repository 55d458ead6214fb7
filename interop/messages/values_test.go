package messages_test

import (
	"bytes"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kgen-go/kgen/internal/testing/workload"
	"github.com/kgen-go/kgen/kwire"
)

// kmsg must find the same numbers and strings as the encoded message has, in the
// same order. Identical bytes do not prove this: if a codec exchanged two fields
// both when reading and when writing, the bytes would still be the same.
func TestKmsgReadsTheSameValues(t *testing.T) {
	cases, err := workload.Cases()
	if err != nil {
		t.Fatal(err)
	}

	for _, c := range cases {
		t.Run(c.String(), func(t *testing.T) {
			c := withDistinctValues(t, c)
			ours, theirs := c.Message, emptyKmsg(c.Message.Info(), c.Version)
			if err := theirs.ReadFrom(c.Wire); err != nil {
				t.Fatal(err)
			}

			if diff := cmp.Diff(leaves(ours), leaves(theirs), cmp.Comparer(bytes.Equal)); diff != "" {
				t.Errorf("values (-kgen +kmsg):\n%.2000s", diff)
			}
		})
	}
}

func emptyKmsg(info kwire.Info, version int16) kmsgMessage {
	if info.Kind == kwire.KindRequest {
		req := kmsg.RequestForKey(info.APIKey)
		req.SetVersion(version)
		return req
	}
	resp := kmsg.ResponseForKey(info.APIKey)
	resp.SetVersion(version)
	return resp
}
