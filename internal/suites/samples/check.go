package samples

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"runtime/debug"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/internal/testing/generated"
	"github.com/kgen-go/kgen/internal/testing/kframetest"
	"github.com/kgen-go/kgen/internal/testing/randomvalue"
	"github.com/kgen-go/kgen/internal/testing/values"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// checker checks one message of a generated package.
type checker struct {
	pkg     generated.Package
	catalog *layout.Catalog
	m       *model.Message
	// used is reused for decoding all samples, in every version.
	used     kwire.Message
	frames   kframetest.Checker
	values   int
	cuts     int
	problems []string
}

// sample is a value and its bytes, which come from package layout or from
// Kafka.
type sample struct {
	version int16
	value   *value.Struct
	body    []byte
}

func (c *checker) problem(s *sample, format string, args ...any) {
	c.problems = append(c.problems, fmt.Sprintf("v%d: %s\n\t%x", s.version, fmt.Sprintf(format, args...), s.body))
}

// layout checks generated values, which package layout encodes.
func (c *checker) layout(r *rand.Rand) {
	for range perVersion {
		for version := c.m.Valid.Low; version <= c.m.Valid.High; version++ {
			s := &sample{version: version, value: randomvalue.Message(r, c.m, version)}
			var err error
			s.body, err = value.Append(nil, c.m, s.value, version)
			if err != nil {
				c.problem(s, "package layout cannot encode the value: %v", err)
				continue
			}

			c.check(s)
			c.guard(s, c.checkInvalid)
		}
	}
}

// check checks one sample: the generated code must encode the value to the
// bytes, and decode the bytes to the value.
func (c *checker) check(s *sample) {
	c.values++
	c.guard(s, c.checkEncode)
	c.guard(s, c.checkFrames)
	c.guard(s, func(s *sample) {
		for _, flags := range []kwire.DecodeFlags{0, kwire.Lenient, kwire.AliasStrings} {
			c.decode(s, c.pkg.New(c.m.Name), "decoded", flags)
		}
		c.decode(s, c.used, "decoded into a used value", 0)
	})
}

// guard runs a check and reports a panic as a problem.
func (c *checker) guard(s *sample, check func(s *sample)) {
	defer func() {
		if r := recover(); r != nil {
			c.problem(s, "panic: %v\n%s", r, debug.Stack())
		}
	}()
	check(s)
}

// checkEncode encodes a message with the value of the sample. Package layout
// must decode the result to the same value.
func (c *checker) checkEncode(s *sample) {
	m := c.pkg.New(c.m.Name)
	if err := values.Fill(m, s.value); err != nil {
		c.problem(s, "filling the message: %v", err)
		return
	}
	encoded := c.encode(s, m, "filled")
	c.checkReflect(s, m)

	d, err := c.catalog.Decode(encoded, c.m, s.version, layout.BodyOnly, layout.Options{Values: true})
	if err != nil || d.Fault != nil || d.Leftover > 0 {
		c.problem(s, "package layout decodes %x: %v, %v, %d bytes left over", encoded, err, d.Fault, d.Leftover)
		return
	}

	again, err := value.Append(nil, c.m, d.Body, s.version)
	if err != nil || !bytes.Equal(again, s.body) {
		c.problem(s, "package layout decodes %x and encodes the result to %x, %v", encoded, again, err)
	}
}

// checkReflect checks functions of package kreflect: a clone of m, and m
// converted to JSON and back, must encode to the same bytes.
func (c *checker) checkReflect(s *sample, m kwire.Message) {
	c.encode(s, kreflect.Clone(m), "cloned")

	text, err := kreflect.AppendJSON(nil, m, s.version)
	if err != nil {
		c.problem(s, "converting to JSON: %v", err)
		return
	}

	again := c.pkg.New(c.m.Name)
	if err := kreflect.ParseJSON(again, text, s.version); err != nil {
		c.problem(s, "parsing the JSON: %v\n%s", err, text)
		return
	}
	c.encode(s, again, "from JSON")
}

// checkFrames checks that package kframe reads and changes the same fields as
// decoding. Pieces of messages take much longer, so only some are read in pieces.
func (c *checker) checkFrames(s *sample) {
	b := kframetest.Body{
		New:     func() kwire.Message { return c.pkg.New(c.m.Name) },
		Version: s.version,
		Bytes:   s.body,
	}
	for _, problem := range c.frames.Check(b, len(s.body) < 60 && c.values%4 == 1) {
		c.problem(s, "%s", problem)
	}
}

// decode decodes the sample's bytes into m, compares the value, and encodes it
// again.
func (c *checker) decode(s *sample, m kwire.Message, how string, flags kwire.DecodeFlags) {
	how = fmt.Sprintf("%s (flags %d)", how, flags)
	if err := m.DecodeWith(s.body, s.version, flags); err != nil {
		c.problem(s, "%s: %v", how, err)
		return
	}
	for _, difference := range values.Compare(m, s.value) {
		c.problem(s, "%s: %s", how, difference)
	}
	c.encode(s, m, how)
}

// encode encodes m in every way, compares the results with the sample's bytes,
// and returns the result of Encode.
func (c *checker) encode(s *sample, m kwire.Message, how string) []byte {
	for _, wrong := range generated.CheckEncode(m, s.version, s.body) {
		c.problem(s, "%s: %s", how, wrong)
	}
	encoded, _ := m.Encode(nil, s.version) // CheckEncode has reported any error
	return encoded
}

// checkInvalid decodes the sample's bytes with a part missing, and with an
// extra byte.
func (c *checker) checkInvalid(s *sample) {
	m := c.pkg.New(c.m.Name)
	for n := range s.body {
		c.cuts++
		for _, flags := range []kwire.DecodeFlags{0, kwire.Lenient} {
			if err := m.DecodeWith(s.body[:n:n], s.version, flags); err == nil {
				c.problem(s, "decoding only the first %d of %d bytes returns no error (flags %d)",
					n, len(s.body), flags)
			}
		}
	}

	longer := append(bytes.Clone(s.body), 0)
	if err := m.Decode(longer, s.version); !errors.Is(err, kwire.ErrTrailingBytes) {
		c.problem(s, "decoding with an extra byte: got error %v, want %v", err, kwire.ErrTrailingBytes)
	}
	if err := m.DecodeWith(longer, s.version, kwire.Lenient); err != nil {
		c.problem(s, "lenient decoding with an extra byte: %v", err)
	}
}
