package kgenpeer

import (
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/interop/bench/peer"
	"github.com/kgen-go/kgen/interop/bench/traffic"
	"github.com/kgen-go/kgen/kwire"
)

// NewReplayer implements [peer.Peer.NewReplayer].
func NewReplayer(slots int) peer.Replayer { return &replayer{slots: make([]kwire.Message, slots)} }

type replayer struct {
	slots []kwire.Message
	arena kwire.Arena
}

func (r *replayer) Decode(slot int, f *traffic.Frame) error {
	if f.IsRequest {
		r.slots[slot] = must(kafka.NewRequest(kafka.Key(f.Key)))
	} else {
		r.slots[slot] = must(kafka.NewResponse(kafka.Key(f.Key)))
	}
	return r.slots[slot].Decode(f.Body, f.Version)
}

func (r *replayer) DecodeAgain(slot int, f *traffic.Frame) error {
	r.arena.Reset()
	return r.slots[slot].DecodeIn(&r.arena, f.Body, f.Version, 0)
}

func (r *replayer) Encode(dst []byte, slot int, f *traffic.Frame) []byte {
	return must(r.slots[slot].Encode(dst, f.Version))
}
