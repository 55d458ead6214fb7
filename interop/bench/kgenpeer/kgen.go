// Package kgenpeer adds kgen's generated code to the benchmarks.
package kgenpeer

import (
	"strings"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/workload"
	"github.com/kgen-go/kgen/interop/bench/peer"
)

// Load implements [peer.Peer.Load].
func Load(c workload.Case) (peer.Codec, error) {
	info, create := c.Message.Info(), kafka.NewResponse
	if strings.HasSuffix(info.Name, "Request") { // not its Kind, whose type differs in the copy for bench -before
		create = kafka.NewRequest
	}
	key, version := kafka.Key(info.APIKey), c.Version
	m, err := create(key)
	if err != nil {
		return peer.Codec{}, peer.ErrUnsupported
	}

	return peer.Codec{
		Encode:    func(dst []byte) []byte { return must(m.Encode(dst, version)) },
		EncodeNew: func() []byte { return must(m.Encode(nil, version)) },
		Decode: func(src []byte) error {
			m, _ := create(key)
			peer.Sink = m
			return m.Decode(src, version)
		},
	}, m.Decode(c.Wire, version)
}

// must panics if there is an error. A message that was decoded in a version can
// always be encoded in the same version.
func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
