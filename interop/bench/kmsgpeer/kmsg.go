// Package kmsgpeer adds franz-go's kmsg to the benchmarks. The benchmark
// command also makes a copy of this package that imports an older kmsg.
package kmsgpeer

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kgen-go/kgen/internal/testing/workload"
	"github.com/kgen-go/kgen/interop/bench/peer"
)

// Load implements [peer.Peer.Load].
func Load(c workload.Case) (peer.Codec, error) {
	switch c.Message.Info().Name {
	case "ProduceRequest":
		return load[kmsg.ProduceRequest](c)
	case "ProduceResponse":
		return load[kmsg.ProduceResponse](c)
	case "FetchRequest":
		return load[kmsg.FetchRequest](c)
	case "FetchResponse":
		return load[kmsg.FetchResponse](c)
	case "ListOffsetsResponse":
		return load[kmsg.ListOffsetsResponse](c)
	case "MetadataResponse":
		return load[kmsg.MetadataResponse](c)
	case "OffsetCommitRequest":
		return load[kmsg.OffsetCommitRequest](c)
	case "OffsetCommitResponse":
		return load[kmsg.OffsetCommitResponse](c)
	case "HeartbeatRequest":
		return load[kmsg.HeartbeatRequest](c)
	case "HeartbeatResponse":
		return load[kmsg.HeartbeatResponse](c)
	case "JoinGroupResponse":
		return load[kmsg.JoinGroupResponse](c)
	case "ApiVersionsResponse":
		return load[kmsg.ApiVersionsResponse](c)
	case "DeleteRecordsRequest":
		return load[kmsg.DeleteRecordsRequest](c)
	case "DescribeConfigsResponse":
		return load[kmsg.DescribeConfigsResponse](c)
	}
	return peer.Codec{}, peer.ErrUnsupported
}

type message[T any] interface {
	*T
	SetVersion(int16)
	AppendTo([]byte) []byte
	ReadFrom([]byte) error
	UnsafeReadFrom([]byte) error
}

func load[T any, M message[T]](c workload.Case) (peer.Codec, error) {
	create := func() M {
		m := M(new(T))
		m.SetVersion(c.Version)
		return m
	}
	m, again := create(), create()
	if err := m.ReadFrom(c.Wire); err != nil {
		return peer.Codec{}, err
	}
	return peer.Codec{
		Encode:    func(dst []byte) []byte { return m.AppendTo(dst) },
		EncodeNew: func() []byte { return m.AppendTo(nil) },
		Decode: func(src []byte) error {
			m := create()
			peer.Sink = m
			return m.ReadFrom(src)
		},
		DecodeAlias: func(src []byte) error {
			m := create()
			peer.Sink = m
			return m.UnsafeReadFrom(src)
		},
		DecodeAgain: func(src []byte) error { return again.ReadFrom(src) },
		Message:     m,
		Input:       c.Wire,
	}, nil
}
