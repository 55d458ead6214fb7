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

// LoadByKey implements [peer.Peer.LoadByKey].
func LoadByKey(c workload.Case) (peer.Codec, error) {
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

type message[T any] interface {
	*T
	anyMessage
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
