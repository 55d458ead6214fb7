package kgenpeer

import (
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/interop/bench/peer"
	"github.com/kgen-go/kgen/interop/bench/traffic"
	"github.com/kgen-go/kgen/kwire"
)

// NewReplayer implements [peer.Peer.NewReplayer].
func NewReplayer(slots int) peer.Replayer { return make(replayer, slots) }

type replayer []kwire.Message

func (r replayer) Decode(slot int, f *traffic.Frame) error {
	if f.IsRequest {
		r[slot] = must(kafka.NewRequest(kafka.Key(f.Key)))
	} else {
		r[slot] = must(kafka.NewResponse(kafka.Key(f.Key)))
	}
	return r.DecodeAgain(slot, f)
}

func (r replayer) DecodeAgain(slot int, f *traffic.Frame) error {
	return r[slot].Decode(f.Body, f.Version)
}

func (r replayer) Encode(dst []byte, slot int, f *traffic.Frame) []byte {
	return must(r[slot].Encode(dst, f.Version))
}
