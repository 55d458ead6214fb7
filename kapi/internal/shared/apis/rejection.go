package apis

import (
	"encoding/binary"

	"github.com/kgen-go/kgen/kerror"
)

// IsVersionRejected reports whether a broker does not support the version of an
// ApiVersionsRequest. In all versions, the response starts with the correlation ID and
// the error code. There are never tagged fields between them.
func IsVersionRejected(frame []byte) bool {
	return len(frame) >= 6 && kerror.Code(binary.BigEndian.Uint16(frame[4:])) == kerror.UnsupportedVersion
}
