package layout_test

import (
	"bytes"
	"testing"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/kwire"
)

// TestAgreesWithGenerated compares this package with the generated code, which
// shares only the schemas with it. Both must accept and reject the same bytes.
// These are the smallest example of every message in every version, each prefix
// of it, and the example with random bytes at each position.
func TestAgreesWithGenerated(t *testing.T) {
	catalog := embedded(t)
	for _, set := range catalog.Sets {
		t.Run(set.Name, func(t *testing.T) {
			t.Parallel()
			for _, m := range set.Messages {
				for version := m.Valid.Low; version <= m.Valid.High; version++ {
					agree(t, catalog, m, version, messages.Package(set.Name).New(m.Name))
				}
			}
		})
	}
}

func agree(t *testing.T, catalog *layout.Catalog, m *model.Message, version int16, g kwire.Message) {
	src, err := value.Append(nil, m, value.Smallest(m, version), version)
	if err != nil {
		t.Error(err)
		return
	}

	if err := g.Decode(src, version); err != nil {
		t.Errorf("decoding the smallest example %x with the generated code: %v", src, err)
	}
	if back, err := g.Encode(nil, version); err != nil || !bytes.Equal(back, src) {
		t.Errorf("%s v%d: the generated code encoded %x, error %v, want %x", m.Name, version, back, err, src)
	}

	if testing.Short() && version != m.Valid.High {
		return // bad inputs of all versions take most of the time
	}
	inputs := [][]byte{src}
	for i := range src {
		inputs = append(inputs, src[:i:i])
		for _, noise := range []string{"\x7f\xff\xff\xff", "\xff\xff\xff\xfe", "\x02", "\x00", "\xff"} {
			noisy := bytes.Clone(src)
			copy(noisy[i:], noise)
			inputs = append(inputs, noisy)
		}
	}

	for _, input := range inputs {
		d, err := catalog.Decode(input, m, version, layout.BodyOnly, layout.Options{})
		if err != nil {
			t.Error(err)
			return
		}
		taken := d.Fault == nil && d.Leftover == 0
		if err := g.Decode(input, version); (err == nil) != taken {
			t.Errorf("%s v%d: decoding %x: the generated code returned %v, this package fault %v and %d bytes left over",
				m.Name, version, input, err, d.Fault, d.Leftover)
			return
		}
	}
}
