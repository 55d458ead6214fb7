package kframe

import (
	"bytes"
	"encoding/binary"
	"math"
	"reflect"
	"slices"

	"github.com/kgen-go/kgen/kreflect"
)

// Encoders omit a tagged field that has its default. To do the same after a change, a
// cursor compares the field's bytes with the default, which this file encodes. For the
// CurrentLeader of a FetchResponse, whose two fields default to -1, that is:
//
//	ff ff ff ff  ff ff ff ff  00
//	LeaderId     LeaderEpoch  no tagged fields
//
// Floats need care, because encoders compare values and not bytes: -0.0 equals 0.0, and
// NaN does not equal itself.

// An encodedDefault is the default of a field, as one version encodes it.
type encodedDefault struct {
	content []byte
	zeros   []int // the offsets in content of floats that are zero
}

// matches reports whether content, which must have the same length, is the default.
// It may overwrite content.
func (d *encodedDefault) matches(content []byte) bool {
	d.clearSigns(content)
	return bytes.Equal(content, d.content)
}

// clearSigns replaces -0.0 with 0.0 in content, wherever the default has a zero.
func (d *encodedDefault) clearSigns(content []byte) {
	const negativeZero = 1 << 63
	for _, at := range d.zeros {
		if binary.BigEndian.Uint64(content[at:]) == negativeZero {
			content[at] = 0
		}
	}
}

// canBeDefault reports whether any value equals the default of f. None does if the
// default contains a NaN.
func (c *compiler) canBeDefault(f *kreflect.Field) bool {
	if n, isFloat := f.Default().(float64); isFloat && math.IsNaN(n) {
		return false
	}
	if f.Array || f.Struct == nil || c.defaultsToNull(f) {
		return true
	}
	return !slices.ContainsFunc(f.Struct.Fields, func(inner *kreflect.Field) bool {
		return inner.Versions.Contains(c.version) && !c.canBeDefault(inner)
	})
}

func (c *compiler) defaultsToNull(f *kreflect.Field) bool {
	return f.Nullable.Contains(c.version) && reflect.ValueOf(f.Default()).IsZero()
}

// comparableDefault returns the default of f in the form that matches needs.
func (c *compiler) comparableDefault(f *kreflect.Field) encodedDefault {
	var d encodedDefault
	c.writeDefault(&d, f)
	d.clearSigns(d.content)
	return d
}

// writeDefault appends the default of f to d.
func (c *compiler) writeDefault(d *encodedDefault, f *kreflect.Field) {
	switch {
	case f.Array:
		d.content = appendLength(d.content, c.countKind(), 0, c.defaultsToNull(f))
	case f.Struct == nil:
		c.writePlainDefault(d, f)
	case !c.defaultsToNull(f):
		c.writeStructDefault(d, f)
	case f.Tagged.Contains(c.version):
		d.content = append(d.content, 0) // a null struct in a tagged field
	default:
		d.content = append(d.content, 0xff) // a null struct elsewhere
	}
}

func (c *compiler) writePlainDefault(d *encodedDefault, f *kreflect.Field) {
	if n, isFloat := f.Default().(float64); isFloat && n == 0 {
		d.zeros = append(d.zeros, len(d.content))
	}

	value := defaultOf(f)
	if k, _ := c.encodingOf(f); k != fixed {
		isNull := value == nil && f.Nullable.Contains(c.version)
		d.content = appendLength(d.content, k, len(value), isNull)
	}
	d.content = append(d.content, value...)
}

func (c *compiler) writeStructDefault(d *encodedDefault, f *kreflect.Field) {
	if f.Nullable.Contains(c.version) {
		d.content = append(d.content, 1) // the struct is present
	}

	for _, inner := range f.Struct.Fields {
		if inner.Versions.Contains(c.version) && !inner.Tagged.Contains(c.version) {
			c.writeDefault(d, inner)
		}
	}

	if c.isFlexible {
		d.content = append(d.content, 0) // no tagged fields
	}
}
