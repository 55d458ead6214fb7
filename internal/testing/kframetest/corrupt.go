package kframetest

import (
	"bytes"
	"fmt"
	"math/rand/v2"

	"github.com/kgen-go/kgen/internal/testing/alloc"
	"github.com/kgen-go/kgen/kframe"
)

// Corrupt replaces some bytes of the message, and reads and changes every field. This
// must not panic or allocate much more than the size of the message.
func (c *Checker) Corrupt(b Body, r *rand.Rand) (problems []string) {
	m := b.New()
	fields, err := c.fieldsOf(m)
	if err != nil {
		return []string{err.Error()}
	}

	good := append(header(m.Info(), b.Version), b.Bytes...)
	for _, f := range fields {
		bad := bytes.Clone(good)
		for range 1 + r.IntN(3) {
			bad[r.IntN(len(bad))] = []byte{0, 1, 0x7f, 0x80, 0xff, byte(r.Uint32())}[r.IntN(6)]
		}
		frame := kframe.Frame{Message: m, Version: b.Version, Content: bad}

		n, exceeds := c.meter.Exceeds(alloc.Bound(len(bad)), func() {
			_, _ = f.read(frame)
			_, _ = f.replace(frame, func(v any) any { return v })
			_, _ = f.filter(frame, func(i int) bool { return i%3 == 0 })
		})
		if exceeds {
			problems = append(problems, fmt.Sprintf("%s v%d: %s: %d bytes allocated for\n\t%x",
				m.Info().Name, b.Version, f.name, n, bad))
		}
		c.Corrupted++
	}
	return problems
}
