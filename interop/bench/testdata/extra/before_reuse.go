// Package reuse replaces its namesake for a commit in which Decode itself reuses a message's memory.
package reuse

import (
	"github.com/kgen-go/kgen/interop/bench/thirdparty/before/gen/kafka"
	"github.com/kgen-go/kgen/interop/bench/thirdparty/before/kwire"
)

type Memory struct{}

func (*Memory) Decode(m kwire.Message, src []byte, version int16) error {
	return m.Decode(src, version)
}

func (*Memory) DecodeResponse(frame []byte, m kwire.Message, version int16) (*kafka.ResponseHeader, error) {
	return kafka.DecodeResponse(frame, m, version)
}
