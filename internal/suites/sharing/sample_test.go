package sharing

import (
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"sync"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/internal/testing/randomschema"
	"github.com/kgen-go/kgen/internal/testing/randomvalue"
	"github.com/kgen-go/kgen/kwire"
)

// A sample is a random message in its encoded form.
type sample struct {
	name    string
	version int16
	wire    []byte
}

var loadSamples = sync.OnceValues(func() (samples []sample, err error) {
	seed, err := randomschema.Seed()
	if err != nil {
		return nil, err
	}
	schemas, err := messages.Schemas()
	if err != nil {
		return nil, err
	}
	valuesPerVersion := 5
	if testing.Short() {
		valuesPerVersion = 1
	}

	for _, schema := range schemas {
		r := rand.New(rand.NewPCG(seed, uint64(crc32.ChecksumIEEE([]byte(schema.Name)))))
		for version := schema.Valid.Low; version <= schema.Valid.High; version++ {
			for range valuesPerVersion {
				m := messages.New(schema.Name)
				randomvalue.Fill(r, m, schema, version)
				wire, err := m.Encode(nil, version)
				if err != nil {
					return nil, fmt.Errorf("%s v%d: %w", schema.Name, version, err)
				}
				samples = append(samples, sample{schema.Name, version, wire})
			}
		}
	}
	return samples, nil
})

// forSamples runs test on all samples, and reports the first failure of each message.
func forSamples(t *testing.T, test func(s sample) error) {
	t.Helper()
	samples, err := loadSamples()
	if err != nil || len(samples) == 0 {
		t.Fatalf("got %d samples and %v", len(samples), err)
	}

	hasFailed := map[string]bool{}
	for _, s := range samples {
		if hasFailed[s.name] {
			continue
		}
		if err := test(s); err != nil {
			t.Errorf("%s v%d: %v", s.name, s.version, err)
			hasFailed[s.name] = true
		}
	}
}

// input returns a new copy of the sample, with spare capacity that an append would reach.
func (s sample) input() []byte { return append(make([]byte, 0, len(s.wire)+16), s.wire...) }

func (s sample) decode(input []byte, arena *kwire.Arena, flags kwire.DecodeFlags) kwire.Message {
	m := messages.New(s.name)
	if err := m.DecodeIn(arena, input, s.version, flags); err != nil {
		panic(err)
	}
	return m
}
