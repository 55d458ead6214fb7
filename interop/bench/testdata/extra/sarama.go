// Package saramapeer adds sarama to the benchmarks. It uses a copy of sarama
// that exports the codec, so only the benchmark command can build it.
package saramapeer

import (
	"github.com/kgen-go/kgen/internal/testing/workload"
	"github.com/kgen-go/kgen/interop/bench/peer"
	"github.com/kgen-go/kgen/interop/bench/thirdparty/sarama"
)

// Load implements [peer.Peer.Load]. It checks the highest version that sarama
// supports, because sarama encodes higher ones incorrectly instead of returning
// an error.
func Load(c workload.Case) (peer.Codec, error) {
	switch name, v := c.Message.Info().Name, c.Version; {
	case name == "ProduceRequest" && v <= 10:
		return load[sarama.ProduceRequest](c)
	case name == "FetchResponse" && v <= 12:
		return load[sarama.FetchResponse](c)
	case name == "ListOffsetsResponse" && v <= 6:
		return load[sarama.OffsetResponse](c)
	case name == "MetadataResponse" && v <= 11:
		return load[sarama.MetadataResponse](c)
	case name == "OffsetCommitRequest" && v <= 8:
		return load[sarama.OffsetCommitRequest](c)
	case name == "JoinGroupResponse" && v <= 8:
		return load[sarama.JoinGroupResponse](c)
	case name == "ApiVersionsResponse" && v <= 4:
		return load[sarama.ApiVersionsResponse](c)
	case name == "DeleteRecordsRequest" && v <= 2:
		return load[sarama.DeleteRecordsRequest](c)
	case name == "DescribeConfigsResponse" && v <= 4:
		return load[sarama.DescribeConfigsResponse](c)
	}
	return peer.Codec{}, peer.ErrUnsupported
}

type message[T any] interface {
	*T
	sarama.BenchMessage
}

// load returns only the operations that sarama has. It cannot encode into an
// existing buffer, decode strings without copying them, or decode into the same
// value again.
func load[T any, M message[T]](c workload.Case) (peer.Codec, error) {
	m := M(new(T))
	if err := sarama.BenchDecode(c.Wire, m, c.Version); err != nil {
		return peer.Codec{}, err
	}

	return peer.Codec{
		EncodeNew: func() []byte {
			b, err := sarama.BenchEncode(m)
			if err != nil {
				panic(err)
			}
			return b
		},
		Decode: func(src []byte) error {
			m := M(new(T))
			peer.Sink = m
			return sarama.BenchDecode(src, m, c.Version)
		},
		Message: m,
		Input:   c.Wire,
	}, nil
}
