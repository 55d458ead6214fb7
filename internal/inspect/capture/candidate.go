package capture

import "github.com/kgen-go/kgen/internal/model/history"

// This file has the quick tests of whether bytes may begin a frame. They read only the
// header, so other bytes can pass by chance; verdict.go weighs the further evidence.

// callAnsweredBy returns the pending call whose response data may begin with, or nil.
func (c *conversation) callAnsweredBy(data []byte) *Call {
	if len(data) < responseIDEnd || !hasResponseSize(data) {
		return nil
	}
	return c.pending[correlationID(data)]
}

// hasResponseSize reports whether data begins with a size that a response can have.
func hasResponseSize(data []byte) bool {
	size := sizeField(data)
	return minResponse <= size && size <= maxFrame
}

// looksLikeRequest reports whether data begins with a valid header of a known request.
// ApiVersions may have any version, because clients send it before they negotiate.
func (c *conversation) looksLikeRequest(data []byte) bool {
	if len(data) < clientIDStart {
		return false
	}

	const apiVersions = 18
	key, version := keyAndVersion(data)
	m := c.out.message(key)
	isKnown := m != nil && (m.Valid.Contains(version) || key == apiVersions)
	return isKnown && hasValidSizeAndClientID(data)
}

// looksOlderThanSchemas is like looksLikeRequest for versions below those of the schemas.
// The client ID must not be empty, because a run of zeros proves little.
func (c *conversation) looksOlderThanSchemas(data []byte) bool {
	key, version := keyAndVersion(data)
	m := c.out.message(key)
	isOlder := m != nil && 0 <= version && version < m.Valid.Low
	return isOlder && clientIDLength(data) != 0 && hasValidSizeAndClientID(data)
}

// isDroppedByKafka4 reports whether data, which looks like a request, has a version that
// only older brokers accept.
func (c *conversation) isDroppedByKafka4(data []byte) bool {
	key, version := keyAndVersion(data)
	return history.Has(c.out.message(key).APIName(), version)
}
