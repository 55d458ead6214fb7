package samples

import (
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
	"github.com/kgen-go/kgen/kwire"
)

// A checker checks one message of a generated package.
type checker struct {
	pkg     generated.Package
	catalog *layout.Catalog

	m        *model.Message // as it was generated
	unpruned *model.Message // as it was before -versions; without that flag, it is m
	sampled  []int16        // the versions that get samples

	used   kwire.Message // is reused for decoding all samples, in every version
	arena  kwire.Arena
	frames kframetest.Checker

	counts
	problems []string
}

// counts has the number of inputs of each kind that have been checked.
type counts struct {
	values    int
	changed   int // values with a change
	truncated int
	unusual   int // edited bodies that are valid
	malformed int // edited bodies that are not
}

// newChecker returns a checker for m. The catalog has the schemas of pkg before -versions.
func newChecker(pkg generated.Package, catalog *layout.Catalog, m *model.Message) *checker {
	var versions []int16
	for version := m.Valid.Low; version <= m.Valid.High; version++ {
		versions = append(versions, version)
	}

	return &checker{
		pkg:      pkg,
		catalog:  catalog,
		m:        m,
		unpruned: catalog.Message(m.Name),
		sampled:  versions,
		used:     pkg.New(m.Name),
	}
}

// A sample is a value and its bytes, which come from package layout or from Kafka.
type sample struct {
	version int16
	value   *value.Struct
	body    []byte // what encoding must return
	edited  []byte // if set, is decoded instead of body
}

// input returns the bytes to decode.
func (s *sample) input() []byte {
	if s.edited != nil {
		return s.edited
	}
	return s.body
}

// layout runs every check that compares the message with its schema and with package layout.
func (c *checker) layout(r *rand.Rand) {
	c.checkInfo()
	c.checkInvalidCalls()

	samples := c.samples(r)
	for _, s := range samples {
		c.check(s)
		c.guard(s, func() { c.checkDefaults(r, s.version) })
		c.guard(s, func() { c.checkGetters(r, s.version) })
		c.guard(s, func() { c.checkFinders(r, s.version) })

		if c.encodes() {
			c.guard(s, func() { c.checkChanges(r, s) })
		}
		if c.decodes() {
			c.guard(s, func() { c.checkWrongLength(s) })
			c.guard(s, func() { c.checkEdits(r, s) })
			c.guard(s, func() { c.checkReuse(r, s, samples) })
		}
	}
}

// samples generates the samples for all versions. Their bytes come from the unpruned
// schema, because -versions must not change them.
func (c *checker) samples(r *rand.Rand) (list []*sample) {
	for range perVersion {
		for _, version := range c.sampled {
			s := &sample{version: version, value: randomvalue.Message(r, c.unpruned, version)}
			var err error
			s.body, err = value.Append(nil, c.unpruned, s.value, version)
			if err != nil {
				c.problem(s, "package layout cannot encode the value: %v", err)
				continue
			}

			if c.isPruned() {
				d := c.explain(c.m, s.body, version)
				if !d.WellFormed() {
					c.problem(s, "package layout cannot decode the value after -versions: %s", d.Problem())
					continue
				}
				s.value = d.Body
			}
			list = append(list, s)
		}
	}
	return list
}

func (c *checker) isPruned() bool { return c.m != c.unpruned }

// encodes reports whether -side has kept the code that encodes the message.
func (c *checker) encodes() bool {
	switch c.pkg.Flags.Side {
	case "client":
		return c.m.Type != model.Response
	case "server":
		return c.m.Type != model.Request
	}
	return true
}

// decodes reports whether -side has kept the code that decodes the message.
func (c *checker) decodes() bool {
	switch c.pkg.Flags.Side {
	case "client":
		return c.m.Type != model.Request
	case "server":
		return c.m.Type != model.Response
	}
	return true
}

func (c *checker) newMessage() kwire.Message { return c.pkg.New(c.m.Name) }

// filled returns a new message with the value v. If the Go type cannot hold v, filled
// panics, for [checker.guard] to report.
func (c *checker) filled(v *value.Struct) kwire.Message {
	m := c.newMessage()
	if err := values.Fill(m, v); err != nil {
		panic(fmt.Sprintf("filling the message: %v", err))
	}
	return m
}

// compare reports the differences between m and the value of s. How says where m comes from.
func (c *checker) compare(s *sample, m kwire.Message, how string) {
	for _, difference := range values.Compare(m, s.value) {
		c.problem(s, "%s: %s", how, difference)
	}
}

// explain decodes a body of m with package layout.
func (c *checker) explain(m *model.Message, body []byte, version int16) *layout.Decoded {
	data := *m
	data.Type = model.Data // the tree would rename the fields of a header
	d, err := c.catalog.Decode(body, &data, version, layout.BodyOnly, layout.Options{Full: true, Values: true})
	if err != nil {
		panic(err) // samples have only valid versions
	}
	return d
}

// guard runs a check of s, and reports a panic as a problem.
func (c *checker) guard(s *sample, check func()) {
	defer func() {
		if r := recover(); r != nil {
			c.problem(s, "panic: %v\n%s", r, debug.Stack())
		}
	}()
	check()
}

func (c *checker) problem(s *sample, format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	c.problems = append(c.problems, fmt.Sprintf("v%d: %s\n\t%.2000x", s.version, text, s.input()))
}

// some returns up to n random items. It reorders list.
func some[T any](r *rand.Rand, list []T, n int) []T {
	r.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
	return list[:min(n, len(list))]
}

// oneOf returns a random item.
func oneOf[T any](r *rand.Rand, list ...T) T { return list[r.IntN(len(list))] }

// join appends the name of a field to a path, as in [kwire.Error].
func join(path, name string) string {
	if path == "" {
		return name
	}
	return path + "." + name
}
