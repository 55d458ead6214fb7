// This test belongs next to the file heartbeat.go of docs/guide/standalone.md.

package app

import (
	"bytes"
	"encoding/binary"
	"reflect"
	"testing"
	"testing/quick"
)

func putString(b []byte, s *string) []byte {
	if s == nil {
		return append(b, 0xff, 0xff)
	}
	return append(binary.BigEndian.AppendUint16(b, uint16(len(*s))), *s...)
}

func (h *Heartbeat) oldEncode(version int16) []byte {
	b := putString(nil, &h.Group)
	b = binary.BigEndian.AppendUint32(b, uint32(h.Generation))
	b = putString(b, &h.Member)
	if version >= 3 {
		b = putString(b, h.Instance)
	}
	return b
}

func TestHeartbeatMatchesOldCodec(t *testing.T) {
	for version := range int16(4) {
		agrees := func(h Heartbeat) bool {
			want := h.oldEncode(version)
			got, err := h.encode(nil, version)
			if err != nil || !bytes.Equal(got, want) {
				return false
			}
			if version < 3 {
				h.Instance = nil
			}
			var decoded Heartbeat
			return decoded.decode(want, version) == nil && reflect.DeepEqual(decoded, h)
		}
		if err := quick.Check(agrees, nil); err != nil {
			t.Errorf("v%d: %v", version, err)
		}
	}
}
