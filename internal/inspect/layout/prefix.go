package layout

import (
	"encoding/binary"
	"errors"
	"slices"

	"github.com/kgen-go/kgen/internal/kafkadata/payloads"
	"github.com/kgen-go/kgen/internal/model"
)

// ErrAmbiguous reports bytes that are valid with and without a prefix, in different versions.
var ErrAmbiguous = errors.New("the bytes are ambiguous")

// IsStoredWithPrefix reports whether Kafka and its clients write a two-byte number before m.
func IsStoredWithPrefix(m *model.Message) bool {
	if m.Type == model.CoordinatorKey || m.Type == model.CoordinatorValue {
		return true
	}
	return slices.ContainsFunc(payloads.Fields, func(f payloads.Field) bool {
		return f.Holds == m.Name && f.VersionFirst
	})
}

// MayHavePrefix reports whether m can be stored with a prefix. Kafka 3 declares the records of
// its coordinators as data, and so do users' own schemas.
func MayHavePrefix(m *model.Message) bool {
	return m.Type == model.Data || m.Type == model.Metadata || IsStoredWithPrefix(m)
}

// prefixOf returns the numbers that are stored before a version of m. Varints have the size 0,
// because only the bytes show their size.
func prefixOf(m *model.Message, version int16) []prefix {
	switch m.Type {
	case model.CoordinatorKey:
		return []prefix{{"type", "int16", "type of the record", 2, int64(m.APIKey)}}
	case model.Metadata:
		return []prefix{
			{"frame_version", "uvarint", "version of this framing", 0, metadataFrameVersion},
			{"api_key", "uvarint", "type of the record", 0, int64(m.APIKey)},
			{"version", "uvarint", "version of the message", 0, int64(version)},
		}
	}
	return []prefix{{"version", "int16", "version of the message", 2, int64(version)}}
}

// EncodePrefix returns the bytes that are stored before a version of m.
func EncodePrefix(m *model.Message, version int16) (dst []byte) {
	for _, p := range prefixOf(m, version) {
		if p.typ == "uvarint" {
			dst = binary.AppendUvarint(dst, uint64(p.value))
		} else {
			dst = binary.BigEndian.AppendUint16(dst, uint16(p.value))
		}
	}
	return dst
}

// Readings describes the two ways to read bytes that start like a stored message: with
// the first bytes as the prefix, or as a plain body.
type Readings struct {
	Version        int16   // the version that the prefix implies
	ValidPrefixed  bool    // the bytes after the prefix are valid in that version
	PlainVersions  []int16 // the versions in which all the bytes are a valid body
	PreferPrefixed bool    // the bytes more likely have the prefix
}

// Readings tries both ways to read src as m. It returns nil unless src starts with a prefix
// that m can have.
//
// If m is known to be stored with a prefix, the prefix is preferred if no plain body is valid,
// even if the rest is malformed. If both readings are valid, any prefix but 0 is preferred. Zeros
// prove little, because most plain bodies start with them, so they count only if each plain
// reading needs an unknown tagged field and the other does not.
//
// For other messages, the result is also nil unless src is valid with the prefix. That reading is
// preferred if no plain body is valid, or if m is a metadata record with a single version.
// The body of such a record is unlikely to start with the three bytes of its own prefix.
func (c *Catalog) Readings(m *model.Message, src []byte) *Readings {
	version, err := c.VersionOf(m, src, WithPrefix)
	if err != nil {
		return nil
	}

	prefixed, prefixedKnown := c.ValidVersions(m, src, WithPrefix)
	if len(prefixed) == 0 && !IsStoredWithPrefix(m) {
		return nil
	}
	plain, plainKnown := c.ValidVersions(m, src, BodyOnly)

	r := &Readings{Version: version, ValidPrefixed: len(prefixed) > 0, PlainVersions: plain}
	switch {
	case len(plain) == 0:
		r.PreferPrefixed = true
	case !IsStoredWithPrefix(m):
		r.PreferPrefixed = m.Type == model.Metadata && m.Valid.Low == m.Valid.High
	case binary.BigEndian.Uint16(src) != 0:
		r.PreferPrefixed = r.ValidPrefixed
	default:
		r.PreferPrefixed = prefixedKnown && !plainKnown
	}
	return r
}
