package samples

import (
	"errors"
	"math"
	"reflect"
	"slices"

	"github.com/kgen-go/kgen/internal/testing/generated"
	"github.com/kgen-go/kgen/kwire"
)

// This file checks calls that must fail:
//
//	call                                 error
//	in a version that the message lacks  ErrUnsupportedVersion
//	on a nil pointer                     ErrNullNotAllowed
//	of a method that -side has omitted   ErrOtherSide, whatever else is wrong

// A refusal is an error that no byte of an input is to blame for.
type refusal struct {
	what string // the cause
	path string // as in kwire.Error
	kind error
}

func (r refusal) String() string { return r.what + " at " + r.path }

var otherSide = refusal{what: "-side", kind: kwire.ErrOtherSide}

func (c *checker) checkInvalidCalls() {
	unsupported := refusal{what: "an unsupported version", kind: kwire.ErrUnsupportedVersion}
	for _, version := range []int16{math.MinInt16, -1, c.m.Valid.Low - 1, c.m.Valid.High + 1, math.MaxInt16} {
		if !c.m.Valid.Contains(version) {
			c.checkInvalidCall(c.newMessage(), version, unsupported)
		}
	}

	nilMessage := reflect.Zero(reflect.TypeOf(c.used)).Interface().(kwire.Message)
	c.checkInvalidCall(nilMessage, c.m.Valid.Low, refusal{what: "a nil message", kind: kwire.ErrNullNotAllowed})

	s := &sample{version: c.m.Valid.Low}
	if !c.encodes() {
		c.guard(s, func() { c.checkEncodingFails(s, c.newMessage(), otherSide) })
	}
	if !c.decodes() {
		c.guard(s, func() { c.checkDecodingFails(s, c.newMessage(), otherSide) })
	}
}

// checkInvalidCall checks that m can be neither encoded nor decoded in the version.
func (c *checker) checkInvalidCall(m kwire.Message, version int16, want refusal) {
	encoding, decoding := want, want
	if !c.encodes() {
		encoding = otherSide
	}
	if !c.decodes() {
		decoding = otherSide
	}

	s := &sample{version: version}
	c.guard(s, func() { c.checkEncodingFails(s, m, encoding) })
	c.guard(s, func() { c.checkDecodingFails(s, m, decoding) })
}

// checkEncodingFails checks that every way to encode m returns one of the refusals, and no bytes.
func (c *checker) checkEncodingFails(s *sample, m kwire.Message, want ...refusal) {
	b, err := m.Encode(nil, s.version)
	c.checkRefusal(s, "Encode", err, want...)
	if b != nil {
		c.problem(s, "%v: Encode returns %d bytes with the error, want nil", want, len(b))
	}

	const before = "before"
	dst := append(make([]byte, 0, len(before)+len(s.body)), before...)
	b, err = m.Encode(dst, s.version)
	c.checkRefusal(s, "appending to a buffer", err, want...)
	if string(b) != before || &b[0] != &dst[0] {
		c.problem(s, "%v: Encode returns %.100x with the error, want dst unchanged", want, b)
	}

	_, err = m.EncodedSize(s.version)
	c.checkRefusal(s, "EncodedSize", err, want...)

	if e, hasBytes := m.(generated.BufferEncoder); hasBytes {
		_, err = e.EncodeBuffers(new(kwire.Vector), s.version)
		c.checkRefusal(s, "EncodeBuffers", err, want...)
	}
}

// checkDecodingFails checks that every way to decode into m returns the refusal.
func (c *checker) checkDecodingFails(s *sample, m kwire.Message, want refusal) {
	c.checkRefusal(s, "Decode", m.Decode(s.body, s.version), want)
	c.checkRefusal(s, "DecodeWith", m.DecodeWith(s.body, s.version, kwire.Lenient), want)
	c.checkRefusal(s, "DecodeIn", m.DecodeIn(&c.arena, s.body, s.version, 0), want)

	if header, isHeader := m.(prefixDecoder); isHeader {
		_, err := header.DecodePrefix(s.body, s.version, 0)
		c.checkRefusal(s, "DecodePrefix", err, want)
	}
}

// checkRefusal checks that err, which the call has returned, is one of the refusals.
func (c *checker) checkRefusal(s *sample, call string, err error, want ...refusal) {
	e := c.wireError(s, err)
	matches := func(r refusal) bool { return e.Err == r.kind && e.Path == r.path && e.Offset == -1 }
	if e == nil || !slices.ContainsFunc(want, matches) {
		c.problem(s, "%v: %s returns the error %v, want %v", want, call, err, want[0].kind)
	}
}

// wireError returns the kwire.Error in err, or nil if there is none that names the
// message and the version of s.
func (c *checker) wireError(s *sample, err error) *kwire.Error {
	var e *kwire.Error
	if !errors.As(err, &e) || e.Message != c.m.Name || e.Version != s.version {
		return nil
	}
	return e
}
