package peers

// This file tests the promise of "kgen compare -breaking drops": however many changes pass it one
// at a time, a program with the first schema and one with the last understand each other. Package
// value encodes with one schema, and package layout decodes with the other.

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/compare"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/internal/testing/randomvalue"
)

const triesPerChain = 25

func TestChainsOfEdits(t *testing.T) {
	accepted, refused := 0, 0
	passed := map[string]int{} // by the name of an edit
	for seed := *firstSeed; seed < *firstSeed+*seeds; seed++ {
		e := &editor{Rand: rand.New(rand.NewPCG(seed, 1))}
		chain := []revision{e.firstRevision()}

		for range triesPerChain {
			last := chain[len(chain)-1]
			next, isValid := e.change(last)
			if !isValid {
				continue
			}
			if slices.ContainsFunc(compare.Sets(last.set, next.set), failsGate) {
				refused++
				continue
			}

			accepted++
			chain = append(chain, next)
			for _, name := range next.edits {
				passed[name]++
			}
			for first := len(chain) - 2; first >= 0; first-- {
				if err := checkEnds(e.Rand, chain[first:]); err != nil {
					t.Fatalf("seed %d: each change passes, but %v\n%s", seed, err, describeChain(chain[first:]))
				}
			}
		}
	}

	// A comparison that refused everything would keep the promise too.
	t.Logf("%d changes passed, %d refused; the edits that passed: %v", accepted, refused, passed)
	if *seeds < 100 {
		return
	}
	if accepted < int(*seeds)*triesPerChain/6 {
		t.Errorf("only %d changes passed", accepted)
	}
	for _, edit := range ordinaryEdits {
		if passed[edit.name] == 0 {
			t.Errorf("the edit %q never passed", edit.name)
		}
	}
}

func failsGate(d compare.Difference) bool { return d.Class.AtLeast(compare.Drops) }

func describeChain(chain []revision) string {
	var b strings.Builder
	b.WriteString(chain[0].String())
	for _, r := range chain[1:] {
		fmt.Fprintf(&b, "after %s:\n%s", strings.Join(r.edits, " and "), r.draft)
	}
	return b.String()
}

// checkEnds returns an error unless the first and the last revision understand each other.
func checkEnds(r *rand.Rand, chain []revision) error {
	first, last := chain[0], chain[len(chain)-1]
	if !last.stable().ContainsAll(first.stable()) {
		return fmt.Errorf("the stable versions were %s, and are %s", first.stable(), last.stable())
	}

	var bodies []place
	for _, r := range chain {
		bodies = append(bodies, place{r.message.Body, r.stable()})
	}
	forward := lineageOf(bodies)
	backward := forward.reversed()

	for version := first.stable().Low; version <= first.stable().High; version++ {
		if err := send(r, first.message, last.message, version, forward); err != nil {
			return fmt.Errorf("from the first schema to the last, in version %d: %w", version, err)
		}
		if err := send(r, last.message, first.message, version, backward); err != nil {
			return fmt.Errorf("from the last schema to the first, in version %d: %w", version, err)
		}
	}
	return nil
}

// send encodes a random value with one schema, and returns an error unless the other decodes it as the same.
func send(r *rand.Rand, from, to *model.Message, version int16, same lineage) error {
	sent := randomvalue.Message(r, from, version)
	dropUnknownTags(sent) // they may have the numbers of the other schema's fields
	encoded, err := value.Append(nil, from, sent, version)
	if err != nil {
		return err
	}

	got, err := decode(encoded, to, version)
	if err != nil {
		return err
	}
	return same.check(sent, got)
}

func dropUnknownTags(v any) {
	switch v := v.(type) {
	case []any:
		for _, element := range v {
			dropUnknownTags(element)
		}
	case *value.Struct:
		v.Unknown = nil
		dropUnknownTags(v.Fields)
	}
}

// A place is a struct, and the stable versions in which one path from the message leads to it.
type place struct {
	*model.Struct
	stable model.Versions
}

// A lineage has the fields of a struct that last from one end of a chain to the other.
type lineage []heir

type heir struct {
	from, to int // the indexes of the field at both ends
	inner    lineage
}

// lineageOf follows the fields of a struct, given its place in each revision.
func lineageOf(places []place) lineage {
	var all lineage
	for from, f := range places[0].Fields {
		fields := follow(f, places)
		if fields == nil {
			continue
		}

		var inner []place
		for i, f := range fields {
			if s := f.Type.Inner(); s != nil {
				inner = append(inner, place{s, places[i].stable.Intersect(f.Versions)})
			}
		}
		h := heir{from: from, to: slices.Index(places[len(places)-1].Fields, fields[len(fields)-1])}
		if len(inner) == len(places) {
			h.inner = lineageOf(inner)
		}
		all = append(all, h)
	}
	return all
}

// follow returns f in each of the places, or nil if one lacks it. A field keeps its description through all edits.
// But unless a stable version keeps it, a new name or another kind of type is the same as replacing it.
func follow(f *model.Field, places []place) []*model.Field {
	var fields []*model.Field
	for i, p := range places {
		at := slices.IndexFunc(p.Fields, func(o *model.Field) bool { return o.About == f.About && !o.Versions.Empty() })
		if at < 0 {
			return nil
		}

		next := p.Fields[at]
		isTentative := i > 0 && places[i-1].stable.Intersect(f.Versions).Intersect(next.Versions).Empty()
		if isTentative && (next.Name != f.Name || family(next.Type) != family(f.Type)) {
			return nil
		}
		f = next
		fields = append(fields, f)
	}
	return fields
}

// family is equal for types whose values can be equal.
func family(t model.Type) string {
	switch {
	case t.Kind.IsInteger():
		return "integer"
	case t.Kind == model.Records:
		return "bytes"
	case t.Kind == model.Array:
		return "array"
	}
	return t.Kind.String()
}

func (l lineage) reversed() lineage {
	var all lineage
	for _, h := range l {
		all = append(all, heir{from: h.to, to: h.from, inner: h.inner.reversed()})
	}
	return all
}

// check returns an error unless got has the values of sent, and defaults in the fields that only it has.
func (l lineage) check(sent, got *value.Struct) error {
	for i, f := range got.Type.Fields {
		at := slices.IndexFunc(l, func(h heir) bool { return h.to == i })
		if at < 0 {
			if !value.IsDefault(f, got.Fields[i]) {
				return fmt.Errorf("%s is read as %#v, although the sender has no such field", f.Name, got.Fields[i])
			}
			continue
		}

		if err := l[at].checkValue(meaningOf(sent, l[at].from), meaningOf(got, i)); err != nil {
			return fmt.Errorf("%s: %w", f.Name, err)
		}
	}
	return nil
}

// meaningOf returns the value of a field. In Go, the default of records is empty if they cannot be null.
func meaningOf(s *value.Struct, i int) any {
	if s.Fields[i] == nil && !s.Type.Fields[i].IsNullable() {
		return []byte{}
	}
	return s.Fields[i]
}

func (h heir) checkValue(sent, got any) error {
	switch sent := sent.(type) {
	case *value.Struct:
		if got, ok := got.(*value.Struct); ok {
			return h.inner.check(sent, got)
		}
	case []any:
		if got, ok := got.([]any); ok && len(got) == len(sent) {
			for i := range sent {
				if err := h.checkValue(sent[i], got[i]); err != nil {
					return err
				}
			}
			return nil
		}
	}

	if !reflect.DeepEqual(sent, got) {
		return fmt.Errorf("%#v is read as %#v", sent, got)
	}
	return nil
}
