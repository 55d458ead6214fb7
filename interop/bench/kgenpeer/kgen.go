// Package kgenpeer adds kgen's generated code to the benchmarks.
package kgenpeer

import (
	"strings"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/workload"
	"github.com/kgen-go/kgen/interop/bench/peer"
	"github.com/kgen-go/kgen/interop/bench/reuse"
	"github.com/kgen-go/kgen/kwire"
)

// Load implements [peer.Peer.Load].
func Load(c workload.Case) (peer.Codec, error) {
	switch c.Message.Info().Name { // not its type, which differs in the copy for bench -before
	case "ProduceRequest":
		return load[kafka.ProduceRequest](c)
	case "ProduceResponse":
		return load[kafka.ProduceResponse](c)
	case "FetchRequest":
		return load[kafka.FetchRequest](c)
	case "FetchResponse":
		return load[kafka.FetchResponse](c)
	case "ListOffsetsResponse":
		return load[kafka.ListOffsetsResponse](c)
	case "MetadataResponse":
		return load[kafka.MetadataResponse](c)
	case "OffsetCommitRequest":
		return load[kafka.OffsetCommitRequest](c)
	case "OffsetCommitResponse":
		return load[kafka.OffsetCommitResponse](c)
	case "HeartbeatRequest":
		return load[kafka.HeartbeatRequest](c)
	case "HeartbeatResponse":
		return load[kafka.HeartbeatResponse](c)
	case "JoinGroupResponse":
		return load[kafka.JoinGroupResponse](c)
	case "ApiVersionsResponse":
		return load[kafka.ApiVersionsResponse](c)
	case "DeleteRecordsRequest":
		return load[kafka.DeleteRecordsRequest](c)
	case "DescribeConfigsResponse":
		return load[kafka.DescribeConfigsResponse](c)
	}
	return peer.Codec{}, peer.ErrUnsupported
}

// LoadByKey implements [peer.Peer.LoadByKey].
func LoadByKey(c workload.Case) (peer.Codec, error) {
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

// message is a pointer to T. With the type parameter, calls are as direct as in
// package kmsgpeer.
type message[T any] interface {
	*T
	kwire.Message
}

func load[T any, M message[T]](c workload.Case) (peer.Codec, error) {
	version := c.Version
	m, again := M(new(T)), M(new(T))
	if err := m.Decode(c.Wire, version); err != nil {
		return peer.Codec{}, err
	}

	var memory reuse.Memory
	codec := peer.Codec{
		Encode: func(dst []byte) []byte {
			return must(m.Encode(dst, version))
		},
		EncodeNew: func() []byte {
			return must(m.Encode(nil, version))
		},
		Decode: func(src []byte) error {
			m := M(new(T))
			peer.Sink = m
			return m.Decode(src, version)
		},
		DecodeAlias: func(src []byte) error {
			m := M(new(T))
			peer.Sink = m
			return m.DecodeWith(src, version, kwire.AliasStrings)
		},
		DecodeAgain: func(src []byte) error {
			peer.Sink = again
			return memory.Decode(again, src, version)
		},
		Message: m,
		Input:   c.Wire,
	}

	if v, ok := any(m).(vectored); ok {
		var buffers kwire.Vector
		codec.EncodeVectored = func() [][]byte {
			return must(v.EncodeBuffers(&buffers, version))
		}
	}
	return codec, nil
}

// vectored is implemented by messages with bytes fields.
type vectored interface {
	EncodeBuffers(v *kwire.Vector, version int16) ([][]byte, error)
}

// must panics if there is an error. A message that was decoded in a version can
// always be encoded in the same version.
func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
