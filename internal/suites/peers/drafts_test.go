package peers

// This file makes random schemas, and random changes to them.

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/schemacheck"
	"github.com/kgen-go/kgen/internal/schema"
)

// A draft is an API whose request or response has fields. It may break the rules for schemas.
type draft struct {
	Valid           model.Versions
	Flexible        string
	Unstable        bool
	InResponse      bool
	Fields, Commons []*draftField
}

// A draftField is a field or a common struct.
type draftField struct {
	Name      string        `json:"name"`
	Type      string        `json:"type,omitzero"`
	Versions  string        `json:"versions"`
	Nullable  string        `json:"nullableVersions,omitzero"`
	Flexible  string        `json:"flexibleVersions,omitzero"`
	Tagged    string        `json:"taggedVersions,omitzero"`
	Tag       *int          `json:"tag,omitzero"`
	Default   string        `json:"default,omitzero"`
	Ignorable bool          `json:"ignorable,omitzero"`
	About     string        `json:"about,omitzero"`
	Fields    []*draftField `json:"fields,omitzero"`
}

func cloneFields(fields []*draftField) []*draftField {
	clones := slices.Clone(fields)
	for i, f := range fields {
		clones[i] = new(*f)
		clones[i].Fields = cloneFields(f.Fields)
	}
	return clones
}

// texts returns the schemas of the request and the response.
func (d *draft) texts() [2]string {
	list := func(fields []*draftField) []byte {
		text, _ := json.Marshal(append([]*draftField{}, fields...))
		return text
	}
	bodies := [2]string{fmt.Sprintf(`"fields": %s, "commonStructs": %s`, list(d.Fields), list(d.Commons)), `"fields": []`}
	if d.InResponse {
		slices.Reverse(bodies[:])
	}

	both := fmt.Sprintf(`"apiKey": 900, "validVersions": "%s", "flexibleVersions": %q`, d.Valid, d.Flexible)
	return [2]string{
		fmt.Sprintf(`{"name": "LampRequest", "type": "request", "listeners": ["broker"], "latestVersionUnstable": %t, %s, %s}`,
			d.Unstable, both, bodies[0]),
		fmt.Sprintf(`{"name": "LampResponse", "type": "response", %s, %s}`, both, bodies[1]),
	}
}

func (d *draft) String() string {
	texts := d.texts()
	return texts[0] + "\n" + texts[1] + "\n"
}

// A revision is a valid schema.
type revision struct {
	*draft
	set     *model.Set
	message *model.Message // the request or the response, whichever has the fields
	edits   []string       // the names of those that lead to it from the revision before
}

func (r revision) stable() model.Versions {
	stable := r.Valid
	if r.Unstable {
		stable.High--
	}
	return stable
}

// build checks d, and reports whether it has no errors.
func (d *draft) build() (revision, bool) {
	var files []*schema.File
	for i, text := range d.texts() {
		name := []string{"LampRequest.json", "LampResponse.json"}[i]
		file, _ := schema.Parse(name, name, []byte(text))
		files = append(files, file)
	}

	set, _ := schemacheck.Build(files, schemacheck.Options{Partial: true})
	if set == nil {
		return revision{}, false
	}
	r := revision{draft: d, set: set, message: set.Messages[0]}
	if d.InResponse {
		r.message = set.Messages[1]
	}
	return r, true
}

// An editor changes a draft.
type editor struct {
	*rand.Rand
	*draft
	numbers int // how many it has used in names

	// The subject of the current edit is a field in a list.
	list  *[]*draftField
	field *draftField
}

// An editKind is one kind of edit.
type editKind struct {
	name   string
	weight int
	apply  func(e *editor)
}

var ordinaryEdits = []editKind{
	{"new version", 1, func(e *editor) { e.Valid.High++ }},
	{"withdraw a version", 2, func(e *editor) { e.Valid.High, e.Unstable = max(e.Valid.High-1, e.Valid.Low), e.IntN(2) == 0 }},
	{"first version", 1, func(e *editor) { e.Valid.Low = 1 - e.Valid.Low }},
	{"stability", 2, func(e *editor) { e.Unstable = !e.Unstable }},
	{"flexible versions", 1, func(e *editor) { e.Flexible = pick(e, "none", e.openRange(), e.openRange()) }},

	{"add", 6, (*editor).add},
	{"remove", 4, func(e *editor) { e.take() }},
	{"remove a tagged field", 4, func(e *editor) {
		if e.field.Tag != nil {
			e.take()
		}
	}},
	{"move", 1, func(e *editor) { e.insert(e.take()) }},
	{"rename", 1, func(e *editor) { e.field.Name = e.newName("Field") }},
	{"type", 2, (*editor).retype},
	{"default", 4, func(e *editor) { e.field.Default = e.defaultFor(e.field) }},
	{"ignorable", 1, func(e *editor) { e.field.Ignorable = !e.field.Ignorable }},

	{"versions", 4, func(e *editor) { e.field.Versions = e.anyRange() }},
	{"nullable versions", 3, func(e *editor) { e.field.Nullable = pick(e, "", e.field.Versions, e.anyRange()) }},
	{"own flexible versions", 3, func(e *editor) { e.field.Flexible = pick(e, "", "none", e.openRange()) }},

	{"tag", 2, func(e *editor) { e.tag(e.field, e.openRange()) }},
	{"tag in all versions", 2, func(e *editor) { e.field.Versions = e.openRange(); e.tag(e.field, e.field.Versions) }},
	{"untag", 2, func(e *editor) { e.field.Tag, e.field.Tagged = nil, "" }},
	{"swap tags", 2, (*editor).swapTags},

	{"make a struct common", 2, (*editor).makeCommon},
	{"copy a common struct", 2, (*editor).copyCommon},
	{"versions of a common struct", 1, func(e *editor) { pick(e, append(e.Commons, &draftField{})...).Versions = e.anyRange() }},
}

// disguisedEdits can leave a schema that looks like the result of renaming. So a comparison cannot follow their fields.
var disguisedEdits = []editKind{
	{"replace", 1, func(e *editor) { e.take(); e.add() }},
	{"swap names", 1, func(e *editor) {
		other := pick(e, append([]*draftField{e.field}, *e.list...)...)
		e.field.Name, other.Name = other.Name, e.field.Name
	}},
	{"shuffle", 1, func(e *editor) {
		list := *e.list
		e.Shuffle(len(list), func(a, b int) { list[a], list[b] = list[b], list[a] })
	}},
}

func pick[T any](e *editor, choices ...T) T { return choices[e.IntN(len(choices))] }

// firstRevision returns a valid schema with a few fields.
func (e *editor) firstRevision() revision {
	start := &draft{
		Valid:      model.Versions{Low: int16(e.IntN(2)), High: int16(1 + e.IntN(2))},
		Flexible:   pick(e, "0+", "0+", "1+", "2+", "none"),
		Unstable:   e.IntN(2) == 0,
		InResponse: e.IntN(2) == 0,
	}

	r, _ := start.build()
	for i := range 9 {
		edit := editKind{apply: (*editor).add}
		if i == 5 {
			edit.apply = (*editor).makeCommon
		}
		if next, isValid := e.apply(r, edit); isValid {
			r = next
		}
	}
	return r
}

// history returns n revisions of a schema. Each has one more edit than the one before it.
func (e *editor) history(n int) []revision {
	all := []revision{e.firstRevision()}
	for len(all) < n {
		edit := pick(e, e.randomEdit(), e.randomEdit(), e.randomEdit(), pick(e, disguisedEdits...))
		if next, isValid := e.apply(all[len(all)-1], edit); isValid {
			all = append(all, next)
		}
	}
	return all
}

// change returns r after one or two edits, perhaps together with a new version.
func (e *editor) change(r revision) (next revision, isValid bool) {
	var edits []editKind
	if e.IntN(12) == 0 {
		edits = append(edits, ordinaryEdits[0])
	}
	edits = append(edits, e.randomEdit())
	if e.IntN(3) == 0 {
		edits = append(edits, e.randomEdit())
	}

	// No comparison can tell a field that takes the place of an equal one from a new name.
	next, isValid = e.apply(r, edits...)
	if isValid {
		was, is := fieldsIn(r.message, r.stable()), fieldsIn(next.message, r.stable())
		isValid = containsAll(was, is) || containsAll(is, was)
	}
	return next, isValid
}

// fieldsIn counts the fields that have one of the versions, by their description, which copies share.
func fieldsIn(m *model.Message, versions model.Versions) map[string]int {
	counts := map[string]int{}
	for _, s := range m.LiveStructs() {
		for _, f := range s.Fields {
			if !f.Versions.Intersect(versions).Empty() {
				counts[f.About]++
			}
		}
	}
	return counts
}

func containsAll(counts, wanted map[string]int) bool {
	for about, n := range wanted {
		if counts[about] < n {
			return false
		}
	}
	return true
}

func (e *editor) randomEdit() editKind {
	const maxWeight = 6
	for {
		if edit := pick(e, ordinaryEdits...); e.IntN(maxWeight) < edit.weight {
			return edit
		}
	}
}

func (d *draft) clone() *draft {
	clone := *d
	clone.Fields, clone.Commons = cloneFields(d.Fields), cloneFields(d.Commons)
	return &clone
}

// apply makes the edits in a copy of r. Half of the later ones stay with the field of the one before.
func (e *editor) apply(r revision, edits ...editKind) (next revision, isValid bool) {
	e.draft = r.draft.clone()

	var names []string
	for i, edit := range edits {
		if i == 0 || !slices.Contains(*e.list, e.field) || e.IntN(2) == 0 {
			e.chooseSubject()
		}
		if !e.try(edit) {
			return revision{}, false
		}
		names = append(names, edit.name)
	}

	next, isValid = e.build()
	next.edits = names
	return next, isValid
}

// try looks for a subject that the edit changes, and reports whether it has found one.
func (e *editor) try(edit editKind) bool {
	before := e.clone()
	for range 10 {
		if edit.apply(e); !reflect.DeepEqual(before, e.draft) {
			return true
		}
		e.chooseSubject()
	}
	return false
}

// chooseSubject selects any field at any depth. In a message without fields, it is one that belongs to no list.
func (e *editor) chooseSubject() {
	e.list, e.field = &e.Fields, &draftField{}

	seen := 0
	var visit func(list *[]*draftField)
	visit = func(list *[]*draftField) {
		for _, f := range *list {
			if seen++; e.IntN(seen) == 0 {
				e.list, e.field = list, f
			}
			visit(&f.Fields)
		}
	}
	visit(&e.Fields)
	for _, common := range e.Commons {
		visit(&common.Fields)
	}
}

func (e *editor) take() *draftField {
	*e.list = slices.DeleteFunc(*e.list, func(f *draftField) bool { return f == e.field })
	return e.field
}

func (e *editor) insert(f *draftField) { *e.list = slices.Insert(*e.list, e.IntN(len(*e.list)+1), f) }

func (e *editor) newName(prefix string) string {
	e.numbers++
	return fmt.Sprint(prefix, e.numbers)
}

// version prefers the latest version, in which most compatible edits happen. It may return the one after that.
func (e *editor) version() int {
	return pick(e, 0, int(e.Valid.High), e.IntN(int(e.Valid.High)+1), e.IntN(int(e.Valid.High)+2))
}

func (e *editor) openRange() string { return fmt.Sprint(e.version(), "+") }

func (e *editor) anyRange() string {
	a, b := e.version(), e.version()
	return pick(e, e.openRange(), e.openRange(), fmt.Sprint(min(a, b), "-", max(a, b)))
}

var simpleTypes = []string{
	"bool", "int8", "int16", "uint16", "int32", "int64", "float64", "uuid",
	"string", "string", "bytes", "bytes", "records", "[]int32", "[]string",
}

func (e *editor) add() {
	f := e.newField(2)
	if e.IntN(2) == 0 {
		f.Versions = e.openRange()
		if f.Nullable != "" {
			f.Nullable = f.Versions
		}
		e.tag(f, f.Versions)
	}
	e.insert(f)
}

// newField returns a field whose structs are nested at most to the given depth.
func (e *editor) newField(depth int) *draftField {
	name := e.newName("Field")
	f := &draftField{Name: name, About: name, Type: pick(e, simpleTypes...), Versions: e.anyRange(), Ignorable: e.IntN(3) == 0}

	switch n := e.IntN(6); {
	case n == 0 && len(e.Commons) > 0:
		f.Type = pick(e, "", "[]") + pick(e, e.Commons...).Name
	case n <= 1 && depth > 0:
		f.Type = pick(e, "", "", "[]") + e.newName("Struct")
		for range 1 + e.IntN(2) {
			f.Fields = append(f.Fields, e.newField(depth-1))
		}
	}

	canBeNull := !slices.Contains(simpleTypes[:slices.Index(simpleTypes, "string")], f.Type)
	if canBeNull && e.IntN(3) == 0 {
		f.Nullable = f.Versions
	}
	f.Default = e.defaultFor(f)
	return f
}

func (e *editor) defaultFor(f *draftField) string {
	switch {
	case f.Nullable != "" && e.IntN(2) == 0:
		return "null"
	case f.Type == "bool":
		return pick(e, "", "true")
	case f.Type == "uuid":
		return pick(e, "", "AAAAAAAAAAAAAAAAAAAAAQ")
	case f.Type == "string" || f.Type == "float64" || strings.HasPrefix(strings.TrimPrefix(f.Type, "u"), "int"):
		return pick(e, "", "1", "2")
	}
	return ""
}

// similarTypes has, for some types, those with the same encoding in some or all versions.
var similarTypes = map[string][]string{
	"string":  {"bytes"},
	"bytes":   {"records", "records", "string"},
	"records": {"bytes"},
	"int16":   {"uint16"},
	"uint16":  {"int16"},
}

// retype changes to a similar type, between a struct and an array of it, or to any simple type.
func (e *editor) retype() {
	f := e.field
	element, isArray := strings.CutPrefix(f.Type, "[]")
	similar := similarTypes[f.Type]

	switch {
	case e.IntN(3) == 0 || slices.Contains(simpleTypes, f.Type) && similar == nil:
		f.Type, f.Fields = pick(e, simpleTypes...), nil
		f.Default = e.defaultFor(f)
	case similar != nil:
		f.Type = pick(e, similar...)
	case isArray:
		f.Type = element
	default:
		f.Type = "[]" + element
	}
}

// tag makes f tagged in the given versions. If it has no tag yet, it gets the lowest free one, as lint demands.
func (e *editor) tag(f *draftField, versions string) {
	f.Tagged = versions
	for tag := 0; f.Tag == nil; tag++ {
		if !slices.ContainsFunc(*e.list, func(o *draftField) bool { return o.Tag != nil && *o.Tag == tag }) {
			f.Tag = new(tag)
		}
	}
}

func (e *editor) swapTags() {
	tagged := slices.DeleteFunc(slices.Clone(*e.list), func(f *draftField) bool { return f.Tag == nil })
	if len(tagged) > 0 {
		a, b := pick(e, tagged...), pick(e, tagged...)
		a.Tag, b.Tag = b.Tag, a.Tag
	}
}

func (e *editor) makeCommon() {
	if f := e.field; f.Fields != nil {
		common := &draftField{Name: strings.TrimPrefix(f.Type, "[]"), Versions: pick(e, "0+", f.Versions), Fields: f.Fields}
		e.Commons, f.Fields = append(e.Commons, common), nil
	}
}

// copyCommon gives a field that has a common struct its own copy.
func (e *editor) copyCommon() {
	for _, common := range e.Commons {
		if prefix, usesIt := strings.CutSuffix(e.field.Type, common.Name); usesIt {
			e.field.Type, e.field.Fields = prefix+e.newName("Struct"), cloneFields(common.Fields)
		}
	}
}
