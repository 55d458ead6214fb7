package inspect

import (
	"errors"
	"fmt"
	"strconv"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/text/phrase"
)

// MaxSearched limits the bytes for which other readings are tried only to give advice,
// because such a search tries every version.
const MaxSearched = 64 << 10

const aPrefix = "a prefix, the version or type of the message"

// A PrefixAdviser tells the user how to get the other reading of bytes that may or may not
// start with the prefix of a stored message; see [layout.Catalog.Readings].
type PrefixAdviser struct {
	Catalog *layout.Catalog
	Hints   Hints
	Option  string // what the user sets to choose a version, such as "-version"
}

// Note returns the advice for a result of [Messages], or "" if there is no other reading. It
// also reports a prefix that the message need not have.
func (a PrefixAdviser) Note(d *layout.Decoded) string {
	var r *layout.Readings
	if len(d.Bytes) <= MaxSearched {
		r = a.Catalog.Readings(d.Message, d.Bytes)
	}

	switch {
	case d.Parts == layout.WithPrefix:
		return a.plainReading(d, r)
	case r == nil || !r.ValidPrefixed:
		return ""
	case r.PreferPrefixed && !d.OK():
		return a.first(r.Version) + " bytes are " + aPrefix + "; omit " + a.Option + " to read it"
	}
	return "the bytes are also valid " + a.prefixedReading(r)
}

// Annotate adds both readings to an error from [Messages] that wraps [layout.ErrAmbiguous].
// It returns other errors unchanged.
func (a PrefixAdviser) Annotate(err error) error {
	var failed *Error
	if !errors.Is(err, layout.ErrAmbiguous) || !errors.As(err, &failed) {
		return err
	}
	r := failed.stored
	return fmt.Errorf("%w: they are valid with %s, and also %s", err, a.Versions(r.PlainVersions), a.prefixedReading(r))
}

// first names the bytes of the prefix of a version.
func (a PrefixAdviser) first(version int16) string {
	if size := len(layout.EncodePrefix(a.Hints.Message, version)); size != 2 {
		return "the first " + strconv.Itoa(size)
	}
	return "the first two"
}

// plainReading returns the advice for bytes that were read with a prefix. r is nil if they
// were not searched.
func (a PrefixAdviser) plainReading(d *layout.Decoded, r *layout.Readings) string {
	read := a.first(d.Version) + " bytes were read as " + aPrefix
	switch {
	case r != nil && len(r.PlainVersions) > 0:
		return read + "; as a plain body, the bytes are also valid with " + a.Versions(r.PlainVersions)
	case !d.OK():
		return read + "; for a plain body, use " + a.Option
	case !layout.IsStoredWithPrefix(d.Message):
		return read
	}
	return ""
}

// prefixedReading says how to read the prefix of bytes that were not read with one.
func (a PrefixAdviser) prefixedReading(r *layout.Readings) string {
	condition := "if " + a.first(r.Version) + " are " + aPrefix + "; "
	if r.PreferPrefixed {
		return condition + "omit " + a.Option + " to read it"
	}
	return fmt.Sprintf("%sfor that reading, remove them and use %s %d", condition, a.Option, r.Version)
}

// Versions returns the option with a choice of versions, such as "-version 0 or 1".
func (a PrefixAdviser) Versions(list []int16) string {
	var versions []string
	for _, version := range list {
		versions = append(versions, strconv.Itoa(int(version)))
	}
	return a.Option + " " + phrase.Or(versions)
}
