package peers

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/internal/codegen/gogen"
	"github.com/kgen-go/kgen/internal/codegen/output"
	"github.com/kgen-go/kgen/internal/compare"
	"github.com/kgen-go/kgen/internal/compare/upgrade"
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/value"
)

var (
	firstSeed = flag.Uint64("first-seed", 0, "the first seed of each test")
	seeds     = flag.Uint64("seeds", 100, "the number of schemas that each test edits")
)

// If a peer with one schema cannot read what a peer with the other schema
// writes, a difference of class Wire must have that version. Unlike
// TestMutations, this test makes several edits at once, and it decodes.
func TestPeers(t *testing.T) {
	const revisions, maxEdits = 20, 5
	const generateEvery = 50 // generating code is slow

	var counts versionCounts
	for seed := *firstSeed; seed < *firstSeed+*seeds; seed++ {
		random := rand.New(rand.NewPCG(seed, 0))
		history := (&editor{Rand: random}).history(revisions)

		var peers []peer
		for _, r := range history {
			p := peer{revision: r, compared: r.set}
			if seed%generateEvery == 0 && !hasUnusedTag(p.message) {
				p.compared = generated(t, r.set).Set
			}
			peers = append(peers, p)
		}

		for i, a := range peers {
			for _, b := range peers[max(0, i-maxEdits):i] {
				for _, miss := range counts.misses(random, a, b) {
					t.Errorf("seed %d: %s", seed, miss)
				}
			}
		}
	}

	t.Logf("%d versions are broken and %d intact", counts.broken, counts.intact)
	if *seeds >= 20 && min(counts.broken, counts.intact) < (counts.broken+counts.intact)/5 {
		t.Error("the edits must often break a version, and often leave it intact")
	}
}

// A peer is a program that uses one revision.
type peer struct {
	revision
	compared *model.Set // the revision's set, or what -report reads from its Go code
}

type versionCounts struct{ broken, intact int }

// misses describes the broken versions that Sets does not report, with either peer as the old one.
func (c *versionCounts) misses(random *rand.Rand, a, b peer) []string {
	broken := map[int16]error{}
	shared := a.message.Valid.Intersect(b.message.Valid)
	for v := shared.Low; v <= shared.High; v++ {
		if broken[v] = (exchange{random, v}).bothWays(a.message, b.message); broken[v] != nil {
			c.broken++
		} else {
			c.intact++
		}
	}

	var misses []string
	for _, update := range []struct{ old, new peer }{{a, b}, {b, a}} {
		diffs := compare.Sets(update.old.compared, update.new.compared)
		for v := shared.Low; v <= shared.High; v++ {
			mayChange := update.old.Unstable && v == update.old.message.Valid.High
			if broken[v] != nil && !mayChange && !changesWire(diffs, v) {
				misses = append(misses, fmt.Sprintf("version %d: %v\nold %s\nnew %s\n%q",
					v, broken[v], update.old, update.new, diffs))
			}
		}
	}
	return misses
}

func changesWire(diffs []compare.Difference, version int16) bool {
	return slices.ContainsFunc(diffs, func(d compare.Difference) bool {
		return d.Class == compare.Wire && d.Versions.Contains(version)
	})
}

// hasUnusedTag reports whether m has a tag in no valid version. Decoders reject such a
// tag, but the schema metadata omits it, so -report cannot know.
func hasUnusedTag(m *model.Message) bool {
	return slices.ContainsFunc(append([]*model.Struct{m.Body}, m.Structs...), func(s *model.Struct) bool {
		return slices.ContainsFunc(s.Fields, func(f *model.Field) bool { return f.Tag >= 0 && f.Tagged.Empty() })
	})
}

// generated generates Go code and reads it back, as -report does.
func generated(t *testing.T, set *model.Set) *upgrade.Package {
	t.Helper()
	code, diagnostics, err := gogen.Generate(set, gogen.Options{Package: "p"})
	if err != nil || len(diagnostics) > 0 {
		t.Fatal(err, diagnostics)
	}

	var files []output.File
	for _, f := range code {
		files = append(files, output.File(f))
	}

	pkg, err := upgrade.Read("p", files)
	if err != nil {
		t.Fatal(err)
	}
	return pkg
}

// An exchange sends random messages in one version. It uses nothing from package compare.
type exchange struct {
	*rand.Rand
	version int16
}

func (x exchange) bothWays(a, b *model.Message) error {
	for range 4 {
		if err := cmp.Or(x.send(a, b), x.send(b, a)); err != nil {
			return err
		}
	}
	return nil
}

// send returns an error if the reader rejects or misreads a message of the writer.
func (x exchange) send(writer, reader *model.Message) error {
	sent := x.randomStruct(writer.Body)
	data, err := value.Append(nil, writer, sent, x.version)
	if err != nil {
		return nil // for example a default struct with null records
	}

	err = x.receive(reader, data, sent)
	if err != nil && x.receive(writer, data, sent) != nil {
		return nil // no schema can read it, for example more empty structs than bytes
	}
	return err
}

func (x exchange) receive(reader *model.Message, data []byte, sent *value.Struct) error {
	got, err := decode(data, reader, x.version)
	if err == nil && !x.sameValue(sent, got) {
		return fmt.Errorf("%x: a field has another value", data)
	}
	return err
}

func decode(data []byte, m *model.Message, version int16) (*value.Struct, error) {
	d, err := new(layout.Catalog).Decode(data, m, version, layout.BodyOnly, layout.Options{NoTree: true, Values: true})
	switch {
	case err != nil:
		return nil, err
	case d.Fault != nil || d.Leftover > 0:
		return nil, fmt.Errorf("%x: %s", data, d.Problem())
	}
	return d.Body, nil
}

func (x exchange) sameValue(sent, received any) bool {
	switch sent := sent.(type) {
	case *value.Struct:
		other, ok := received.(*value.Struct)
		return ok && x.sameFields(sent, other)
	case []any:
		other, ok := received.([]any)
		return ok && slices.EqualFunc(sent, other, x.sameValue)
	case string, []byte:
		return fmt.Sprintf("%s", sent) == fmt.Sprintf("%s", received)
	}
	return sent == received
}

// sameFields compares the fields that have the same name or the same tag.
func (x exchange) sameFields(sent, received *value.Struct) bool {
	for i, f := range sent.Type.Fields {
		for j, g := range received.Type.Fields {
			sameName := f.Name == g.Name && f.Versions.Intersect(g.Versions).Contains(x.version)
			sameTag := f.Tag == g.Tag && f.Tagged.Intersect(g.Tagged).Contains(x.version)
			if (sameName || sameTag) && !x.sameValue(sent.Fields[i], received.Fields[j]) {
				return false
			}
		}
	}
	return true
}

func (x exchange) randomStruct(t *model.Struct) *value.Struct {
	s := value.New(t)
	for i, f := range t.Fields {
		switch {
		case !f.Versions.Contains(x.version):
		case f.Nullable.Contains(x.version) && x.IntN(4) == 0:
			s.Fields[i] = nil
		case f.Type.Kind == model.Records || x.IntN(3) > 0:
			s.Fields[i] = x.randomValue(f.Type)
		}
	}
	return s
}

func (x exchange) randomValue(t model.Type) any {
	n := x.Int64N(128)
	switch t.Kind {
	case model.StructKind:
		return x.randomStruct(t.Struct)
	case model.Array:
		return []any{x.randomValue(*t.Elem)}
	case model.Bool:
		return n%2 == 0
	case model.Float64:
		return float64(n)
	case model.UUID:
		return value.UUID{byte(n)}
	case model.String:
		return fmt.Sprint(n)
	case model.Bytes, model.Records:
		return fmt.Append(nil, n)
	}
	return n
}
