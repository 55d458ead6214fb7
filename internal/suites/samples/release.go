package samples

import (
	"math/rand/v2"
	"runtime"
	"weak"

	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/internal/testing/randomvalue"
)

const (
	// reuses is the number of values that are decoded into one message.
	reuses = 2000
	// reusesPerCheck is the number of values between two garbage collections.
	reusesPerCheck = 200
)

// release decodes random values of random versions into one message and arena, each from its own
// buffer. They must keep none of these buffers alive but the last.
func (c *checker) release(r *rand.Rand) {
	var inputs []weak.Pointer[byte]
	decode := func(body []byte, version int16) error {
		// The runtime packs smaller allocations together, and frees them together.
		input := append(make([]byte, 0, len(body)+16), body...)
		inputs = append(inputs, weak.Make(&input[:1][0]))
		c.arena.Reset()
		return c.used.DecodeIn(&c.arena, input, version, 0)
	}

	for round := 1; round <= reuses; round++ {
		s, err := c.releasedSample(r)
		if err != nil {
			c.problem(s, "package layout cannot encode the value: %v", err)
			return
		}
		c.values++

		if len(s.body) > 0 && r.IntN(4) == 0 {
			c.truncated++
			if decode(s.body[:r.IntN(len(s.body))], s.version) == nil {
				c.problem(s, "decoding a truncated body returns no error")
			}
			if round%reusesPerCheck != 0 {
				continue // the next value differs, so it does not overwrite the same elements
			}
		}
		if err := decode(s.body, s.version); err != nil {
			c.problem(s, "decoded with an arena: %v", err)
			return
		}

		if round%reusesPerCheck == 0 {
			if n := countAlive(inputs[:len(inputs)-1]); n > 0 {
				c.problem(s, "%d earlier inputs are alive after %d values", n, round)
				return
			}
		}
	}
}

// releasedSample returns a random sample of any version.
func (c *checker) releasedSample(r *rand.Rand) (s *sample, err error) {
	versions := int(c.m.Valid.High-c.m.Valid.Low) + 1
	version := c.m.Valid.Low + int16(r.IntN(versions))

	s = &sample{version: version, value: randomvalue.Message(r, c.m, version)}
	s.body, err = value.Append(nil, c.m, s.value, version)
	return s, err
}

// countAlive collects garbage, and returns the number of inputs that survive.
func countAlive(inputs []weak.Pointer[byte]) int {
	runtime.GC()

	alive := 0
	for _, input := range inputs {
		if input.Value() != nil {
			alive++
		}
	}
	return alive
}
