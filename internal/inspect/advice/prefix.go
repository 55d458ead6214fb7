package advice

import (
	"fmt"
	"strconv"

	"github.com/kgen-go/kgen/internal/inspect/layout"
)

// This file tells the user how to get the other reading of bytes that may or may not
// start with the prefix of a stored message; see [layout.Catalog.Readings].

const aPrefix = "a prefix, the version or type of the message"

// prefixNote returns the advice for a message, or "" if there is no other reading. It
// also reports a prefix that the message need not have.
func (a *adviser) prefixNote(d *layout.Decoded) string {
	var r *layout.Readings
	if len(d.Bytes) <= maxSearched {
		r = a.catalog.Readings(d.Message, d.Bytes)
	}

	switch {
	case d.Parts == layout.WithPrefix:
		return a.plainReading(d, r)
	case r == nil || !r.ValidPrefixed:
		return ""
	case r.PreferPrefixed && !d.OK():
		return a.first(r.Version) + " bytes are " + aPrefix + "; " + a.unsetVersion()
	}
	return "the bytes are also valid " + a.prefixedReading(r)
}

// withBothReadings adds the readings r to an error that wraps [layout.ErrAmbiguous].
func (a *adviser) withBothReadings(err error, r *layout.Readings) error {
	return fmt.Errorf("%w: they are valid with %s, and also %s", err, a.controls.versions(r.PlainVersions), a.prefixedReading(r))
}

// first names the bytes of the prefix of a version.
func (a *adviser) first(version int16) string {
	if size := len(layout.EncodePrefix(a.hints.Message, version)); size != 2 {
		return "the first " + strconv.Itoa(size)
	}
	return "the first two"
}

// plainReading returns the advice for bytes that were read with a prefix. r is nil if they
// were not searched.
func (a *adviser) plainReading(d *layout.Decoded, r *layout.Readings) string {
	read := a.first(d.Version) + " bytes were read as " + aPrefix
	switch {
	case r != nil && len(r.PlainVersions) > 0:
		return read + "; as a plain body, the bytes are also valid with " + a.controls.versions(r.PlainVersions)
	case !d.OK():
		return read + "; for a plain body, use " + a.controls.Version
	case !layout.IsStoredWithPrefix(d.Message):
		return read
	}
	return ""
}

// prefixedReading says how to read the prefix of bytes that were not read with one.
func (a *adviser) prefixedReading(r *layout.Readings) string {
	condition := "if " + a.first(r.Version) + " are " + aPrefix + "; "
	if r.PreferPrefixed {
		return condition + a.unsetVersion()
	}
	return fmt.Sprintf("%sfor that reading, remove them and use %s %d", condition, a.controls.Version, r.Version)
}

// unsetVersion says how to read a prefix that a version has overridden.
func (a *adviser) unsetVersion() string {
	return a.controls.Unset + " " + a.controls.Version + " to read it"
}
