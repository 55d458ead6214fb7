package app

import (
	"encoding/binary"

	"example.com/app/internal/kgen/kerror"
	"example.com/app/internal/wire"
)

// decodeApiVersions decodes the body of the response to an ApiVersions request of the given version.
// A broker that lacks that version responds in version 0, which Decode does not detect.
// If such a response is malformed, decodeApiVersions fails; repeat the request in version 0 then.
func decodeApiVersions(body []byte, version int16) (*wire.ApiVersionsResponse, error) {
	if len(body) >= 2 && kerror.Code(binary.BigEndian.Uint16(body)) == kerror.UnsupportedVersion {
		version = 0
	}
	m := new(wire.ApiVersionsResponse)
	return m, m.Decode(body, version)
}
