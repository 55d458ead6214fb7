// Package kmsgpeer adds franz-go's kmsg to the benchmarks. The benchmark
// command also makes a copy of this package that imports an older kmsg.
package kmsgpeer

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kgen-go/kgen/internal/testing/workload"
	"github.com/kgen-go/kgen/interop/bench/peer"
	"github.com/kgen-go/kgen/kwire"
)

// Load implements [peer.Peer.Load].
func Load(c workload.Case) (peer.Codec, error) {
	info, version := c.Message.Info(), c.Version
	key := info.APIKey
	if request := kmsg.RequestForKey(key); request == nil || version > request.MaxVersion() {
		return peer.Codec{}, peer.ErrUnsupported
	}

	// The two cases repeat code, because converting to a common interface would take time.
	var m anyMessage = kmsg.ResponseForKey(key)
	decode := func(src []byte) error {
		m := kmsg.ResponseForKey(key)
		m.SetVersion(version)
		peer.Sink = m
		return m.ReadFrom(src)
	}
	if info.Kind == kwire.KindRequest {
		m = kmsg.RequestForKey(key)
		decode = func(src []byte) error {
			m := kmsg.RequestForKey(key)
			m.SetVersion(version)
			peer.Sink = m
			return m.ReadFrom(src)
		}
	}

	m.SetVersion(version)
	return peer.Codec{
		Encode:    func(dst []byte) []byte { return m.AppendTo(dst) },
		EncodeNew: func() []byte { return m.AppendTo(nil) },
		Decode:    decode,
	}, m.ReadFrom(c.Wire)
}

type anyMessage interface {
	SetVersion(int16)
	AppendTo([]byte) []byte
	ReadFrom([]byte) error
}
