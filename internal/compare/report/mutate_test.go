package report

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
)

// This file makes random upgrades of a small message. They add versions and leave the old ones as they are.

// A draft is a field of a random schema.
type draft struct {
	name, typ, value string // value is the default
	first, last      int    // last is open if the field has no end
	ignorable        bool
	nullable         bool
	fields           []*draft
}

const open = 99

// A mutator draws fields with distinct names.
type mutator struct {
	*rand.Rand
	named int
}

// randomUpgrade returns the upgrade for a seed.
func randomUpgrade(seed uint64) fieldsUpgrade {
	m := &mutator{Rand: rand.New(rand.NewPCG(seed, 0))}
	oldHighest := m.IntN(3)
	newHighest := oldHighest + 1 + m.IntN(3)

	fields := m.fields(0, oldHighest, 2)
	old := fieldsJSON(fields)
	fields = m.evolve(fields, oldHighest+1, newHighest)
	return fieldsUpgrade{fmt.Sprint("0-", oldHighest), old, fmt.Sprint("0-", newHighest), fieldsJSON(fields)}
}

// fields returns up to three fields that start between two versions, with structs up to the given depth.
func (m *mutator) fields(from, to, depth int) []*draft {
	kinds := []draft{
		{typ: "int32"},
		{typ: "int32", value: "-1"},
		{typ: "bool", value: "true"},
		{typ: "string", value: "on"},
		{typ: "string", nullable: true},
		{typ: "string", nullable: true, value: "null"},
		{typ: "[]int32", nullable: true},
	}
	if depth > 0 {
		kinds = append(kinds, draft{typ: "Of"}, draft{typ: "[]Of"}, draft{typ: "Of", nullable: true})
	}

	var fields []*draft
	for range 1 + m.IntN(3) {
		m.named++
		f := kinds[m.IntN(len(kinds))]
		f.name = fmt.Sprint("F", m.named)
		f.first, f.last, f.ignorable = from+m.IntN(to-from+1), open, m.IntN(2) == 0
		if strings.HasSuffix(f.typ, "Of") {
			f.typ += f.name
			f.fields = m.fields(f.first, to, depth-1)
		}
		fields = append(fields, &f)
	}
	return fields
}

// evolve ends some fields in the new versions, and adds others. One of those may take the name of a field that ends.
func (m *mutator) evolve(fields []*draft, firstNew, lastNew int) []*draft {
	added := m.fields(firstNew, lastNew, 1)
	if f := added[0]; f.fields == nil && m.IntN(3) == 0 {
		f.last = f.first
	}

	reusesName := m.IntN(4) == 0
	for _, f := range fields {
		switch {
		case m.IntN(3) == 0:
			f.last = firstNew - 1 + m.IntN(lastNew-firstNew+1)
			if reusesName {
				added[0].name, f.name, reusesName = f.name, "Old"+f.name, false
			}
		case f.fields != nil:
			f.fields = m.evolve(f.fields, firstNew, lastNew)
		}
	}
	return append(fields, added...)
}

// fieldsJSON returns the elements of the array "fields" in a schema.
func fieldsJSON(fields []*draft) string {
	var list []string
	for _, f := range fields {
		versions := fmt.Sprintf("%d-%d", f.first, f.last)
		if f.last == open {
			versions = fmt.Sprintf("%d+", f.first)
		}

		keys := map[string]any{"name": f.name, "type": f.typ, "versions": versions, "ignorable": f.ignorable}
		if f.value != "" {
			keys["default"] = f.value
		}
		if f.nullable {
			keys["nullableVersions"] = versions
		}
		if f.fields != nil {
			keys["fields"] = json.RawMessage("[" + fieldsJSON(f.fields) + "]")
		}
		text, _ := json.Marshal(keys) // it has only strings, a bool and valid JSON
		list = append(list, string(text))
	}
	return strings.Join(list, ",\n")
}
