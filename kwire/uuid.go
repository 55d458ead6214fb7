package kwire

import (
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"strings"
)

// UUID is a 128-bit ID, with the most significant byte first. In the Kafka
// protocol, the zero UUID means that there is no ID.
//
// It converts to and from the UUID of the standard package uuid. To create an
// ID, use kwire.UUID(uuid.New()); to print one with dashes, use uuid.UUID(id).
type UUID [16]byte

// String returns the UUID in the format of Kafka: 22 characters of URL-safe
// base64 without padding.
func (u UUID) String() string { return base64.RawURLEncoding.EncodeToString(u[:]) }

// ParseUUID parses a UUID in the format of Kafka, as [UUID.String] returns it,
// or in the format of RFC 9562, with hexadecimal digits and dashes.
func ParseUUID(text string) (UUID, error) {
	var u UUID
	if len(text) == 36 {
		if text[8] == '-' && text[13] == '-' && text[18] == '-' && text[23] == '-' {
			if n, _ := hex.Decode(u[:], []byte(strings.ReplaceAll(text, "-", ""))); n == len(u) {
				return u, nil
			}
		}
		return UUID{}, fmt.Errorf("invalid UUID %q", text)
	}

	b, err := base64.RawURLEncoding.DecodeString(strings.TrimRight(text, "="))
	if err != nil || len(b) != len(u) {
		return UUID{}, fmt.Errorf("invalid UUID %q", text)
	}
	return UUID(b), nil
}
