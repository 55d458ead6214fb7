package peers

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/schemacheck"
	"github.com/kgen-go/kgen/internal/schema"
)

// A draft is the JSON of a message, a common struct or a field.
type draft struct {
	Name      string   `json:"name"`
	Type      string   `json:"type,omitempty"`
	APIKey    int      `json:"apiKey,omitempty"`
	Listeners []string `json:"listeners,omitempty"`
	Valid     string   `json:"validVersions,omitempty"`
	Unstable  bool     `json:"latestVersionUnstable,omitempty"`
	Versions  string   `json:"versions,omitempty"`
	Flexible  string   `json:"flexibleVersions,omitempty"`
	Nullable  string   `json:"nullableVersions,omitempty"`
	Tagged    string   `json:"taggedVersions,omitempty"`
	Tag       *int     `json:"tag,omitempty"`
	Default   string   `json:"default,omitempty"`
	Fields    []*draft `json:"fields,omitempty"`
	Common    []*draft `json:"commonStructs,omitempty"`
}

func (d *draft) String() string {
	text, _ := json.Marshal(d) // a draft has only strings and numbers
	return string(text)
}

// build returns a set with the message d, or nil if d is invalid.
func (d *draft) build() *model.Set {
	file, _ := schema.Parse(d.Name+".json", d.Name+".json", []byte(d.String()))
	set, _ := schemacheck.Build([]*schema.File{file}, schemacheck.Options{Partial: true})
	return set
}

func (d *draft) clone() *draft {
	c := *d
	c.Fields, c.Common = nil, nil
	for _, f := range d.Fields {
		c.Fields = append(c.Fields, f.clone())
	}
	for _, s := range d.Common {
		c.Common = append(c.Common, s.clone())
	}
	return &c
}

// structs returns d and the drafts below it, if they have fields.
func (d *draft) structs() []*draft {
	if len(d.Fields) == 0 {
		return nil
	}

	all := []*draft{d}
	for _, below := range slices.Concat(d.Fields, d.Common) {
		all = append(all, below.structs()...)
	}
	return all
}

// closeTagGaps renumbers the tags of d's fields from 0, and keeps their order.
func (d *draft) closeTagGaps() {
	tagged := slices.DeleteFunc(slices.Clone(d.Fields), func(f *draft) bool { return f.Tag == nil })
	slices.SortStableFunc(tagged, func(a, b *draft) int { return *a.Tag - *b.Tag })
	for i, f := range tagged {
		f.Tag = &i
	}
}

// An editor makes random schemas. They have few versions and fields, so that edits interact.
type editor struct {
	*rand.Rand
	names int // the number of names so far
}

// highestVersion is the highest version that a draft mentions.
const highestVersion = 3

func oneOf[T any](r *rand.Rand, choices ...T) T { return choices[r.IntN(len(choices))] }

// A revision is a valid schema.
type revision struct {
	*draft
	set *model.Set
}

// history returns n revisions of a schema. Each has one more edit than the one before it.
func (e *editor) history(n int) []revision {
	var all []revision
	for len(all) == 0 {
		all = appendIfValid(all, e.message())
	}

	for len(all) < n {
		next := all[len(all)-1].clone()
		e.edit(next)
		all = appendIfValid(all, next)
	}
	return all
}

func appendIfValid(all []revision, m *draft) []revision {
	if set := m.build(); set != nil && len(m.Fields) > 0 {
		return append(all, revision{m, set})
	}
	return all
}

func (e *editor) message() *draft {
	m := &draft{
		Name:      "LampRequest",
		Type:      "request",
		APIKey:    900,
		Listeners: []string{"broker"},
		Unstable:  e.IntN(4) == 0,
		Valid:     oneOf(e.Rand, "0-2", "0-3"),
		Flexible:  oneOf(e.Rand, "0+", "0+", "1+", "2+", "none"),
	}
	for range 1 + e.IntN(5) {
		m.Fields = append(m.Fields, e.field())
	}

	if strings.Contains(m.String(), "Bulb") {
		m.Common = []*draft{{Name: "Bulb", Versions: "0+", Fields: []*draft{e.plainField(), e.plainField()}}}
	}
	return m
}

func (e *editor) edit(m *draft) {
	s := oneOf(e.Rand, m.structs()...)
	i := e.IntN(len(s.Fields))
	f, other := s.Fields[i], oneOf(e.Rand, s.Fields...)

	oneOf(e.Rand,
		func() { m.Valid = oneOf(e.Rand, "0-2", "0-3", "0-3", "1-3") },
		func() { m.Flexible = e.openRange() },
		func() { m.Unstable = !m.Unstable },
		func() { s.Fields = slices.Insert(s.Fields, i, e.field()) },
		func() { s.Fields = slices.Insert(s.Fields, i, e.tagged(e.field())) },
		func() { s.Fields = slices.Delete(s.Fields, i, i+1) },
		func() { s.Fields = slices.Concat(s.Fields[i:], s.Fields[:i]) },
		func() {
			e.Shuffle(len(s.Fields), func(a, b int) { s.Fields[a], s.Fields[b] = s.Fields[b], s.Fields[a] })
		},
		func() { s.Fields[i] = e.tagged(e.field()) },
		func() { f.Name = e.name() },
		func() { f.Name, other.Name = other.Name, f.Name },
		func() { f.Tag, other.Tag = other.Tag, f.Tag },
		func() { f.Type, f.Fields = e.plainField().Type, nil },
		func() { f.Type = similarTypes.Replace(f.Type) },
		func() { f.Versions = e.anyRange() },
		func() { f.Nullable = oneOf(e.Rand, "", "0+", e.anyRange()) },
		func() { f.Nullable, f.Default = "0+", "null" },
		func() { f.Flexible = oneOf(e.Rand, "", "none", e.anyRange()) },
		func() { f.Default = oneOf(e.Rand, "", "1", "7", "true") },
		func() { f.Tagged, f.Tag = "", nil },
		func() { e.tagged(f) },
	)()

	s.closeTagGaps()
}

// similarTypes exchanges types that have the same encoding in some or all versions.
var similarTypes = strings.NewReplacer(
	"string", "bytes",
	"bytes", "string",
	"records", "bytes",
	"uint16", "int16",
	"int16", "uint16",
)

// tagged gives f new tagged versions, and the last tag if it has none.
func (e *editor) tagged(f *draft) *draft {
	f.Tagged = e.openRange()
	f.Versions = oneOf(e.Rand, f.Tagged, f.Tagged, "0+")
	if f.Tag == nil {
		last := 99
		f.Tag = &last
	}
	return f
}

func (e *editor) field() *draft {
	f := e.plainField()
	switch array := oneOf(e.Rand, "", "[]"); e.IntN(10) {
	case 0:
		f.Type = array + "Bulb"
	case 1:
		f.Type, f.Fields = array+e.name(), []*draft{e.field(), e.field()}
	}
	return f
}

func (e *editor) plainField() *draft {
	kind := oneOf(e.Rand,
		"bool", "int8", "int16", "int16", "int64", "float64", "uuid",
		"string", "string", "bytes", "records", "[]int16", "[]string")
	return &draft{Name: e.name(), Type: kind, Versions: e.anyRange()}
}

func (e *editor) name() string {
	e.names++
	return fmt.Sprint("N", e.names)
}

func (e *editor) openRange() string { return fmt.Sprint(e.IntN(highestVersion+1), "+") }

func (e *editor) anyRange() string {
	a, b := e.IntN(highestVersion+1), e.IntN(highestVersion+1)
	return oneOf(e.Rand, "0+", e.openRange(), fmt.Sprint(min(a, b), "-", max(a, b)))
}
