package kmsgpeer

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kgen-go/kgen/interop/bench/peer"
	"github.com/kgen-go/kgen/interop/bench/traffic"
)

// NewReplayer implements [peer.Peer.NewReplayer].
func NewReplayer(slots int) peer.Replayer { return make(replayer, slots) }

// Requests and responses stay apart, because converting to a common interface would take time.
type replayer []struct {
	request  kmsg.Request
	response kmsg.Response
}

func (r replayer) Decode(slot int, f *traffic.Frame) error {
	if f.IsRequest {
		r[slot].request = kmsg.RequestForKey(f.Key)
	} else {
		r[slot].response = kmsg.ResponseForKey(f.Key)
	}
	return r.DecodeAgain(slot, f)
}

func (r replayer) DecodeAgain(slot int, f *traffic.Frame) error {
	if f.IsRequest {
		r[slot].request.SetVersion(f.Version)
		return r[slot].request.ReadFrom(f.Body)
	}
	r[slot].response.SetVersion(f.Version)
	return r[slot].response.ReadFrom(f.Body)
}

func (r replayer) Encode(dst []byte, slot int, f *traffic.Frame) []byte {
	if f.IsRequest {
		return r[slot].request.AppendTo(dst)
	}
	return r[slot].response.AppendTo(dst)
}
