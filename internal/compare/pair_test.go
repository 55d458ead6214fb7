package compare

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/schema"
)

// number returns a field of type int32.
func number(name string, versions model.Versions) *model.Field {
	return &model.Field{Name: name, Versions: versions, Tagged: none, Tag: -1, Type: model.Type{Kind: model.Int32}}
}

func tagged(name string, number int) *model.Field {
	return &model.Field{
		Name:     name,
		Versions: of(0, 9),
		Tagged:   of(0, 9),
		Tag:      number,
		Type:     model.Type{Kind: model.Int32},
	}
}

func structure(name, typeName string) *model.Field {
	return &model.Field{
		Name:     name,
		Versions: of(0, 9),
		Tagged:   none,
		Tag:      -1,
		Type: model.Type{
			Kind:   model.StructKind,
			Struct: &model.Struct{Name: typeName, Fields: []*model.Field{number("N", of(0, 9))}},
		},
	}
}

func text(name string) *model.Field {
	f := number(name, of(0, 9))
	f.Type.Kind = model.String
	return f
}

// early limits f to the versions before 5.
func early(f *model.Field) *model.Field {
	f.Versions = of(0, 4)
	return f
}

// later limits f to the versions from 5.
func later(f *model.Field) *model.Field {
	f.Versions = of(5, 9)
	return f
}

// list turns f into an array.
func list(f *model.Field) *model.Field {
	elem := f.Type
	f.Type = model.Type{Kind: model.Array, Elem: &elem}
	return f
}

// Fields must be matched by name first, then by tag, struct and position.
func TestPairFields(t *testing.T) {
	all := of(0, 9)
	for name, test := range map[string]struct {
		from, to []*model.Field
		want     string // pairs, then added fields with +, then removed ones with -
	}{
		"the same": {
			[]*model.Field{number("A", all), text("B")},
			[]*model.Field{number("A", all), text("B")},
			"A=A B=B",
		},
		"other types": {
			[]*model.Field{number("A", all)},
			[]*model.Field{text("A")},
			"A=A",
		},
		"renamed, same position": {
			[]*model.Field{number("A", all), number("B", all)},
			[]*model.Field{number("A", all), number("C", all)},
			"A=A B=C",
		},
		"renamed at the start": {
			[]*model.Field{number("A", all), number("B", all)},
			[]*model.Field{number("C", all), number("B", all)},
			"A=C B=B",
		},
		"two renamed in a row": {
			[]*model.Field{number("A", all), number("B", all)},
			[]*model.Field{number("C", all), number("D", all)},
			"A=C B=D",
		},
		"new field before others": {
			[]*model.Field{text("A"), number("B", all)},
			[]*model.Field{number("X", all), text("A"), number("B", all)},
			"A=A B=B +X",
		},
		"replaced by another type": {
			[]*model.Field{text("Z"), number("A", all)},
			[]*model.Field{text("Z"), text("B")},
			"Z=Z +B -A",
		},
		"one added, one removed": {
			[]*model.Field{number("A", all), text("B")},
			[]*model.Field{text("B"), number("C", all)},
			"B=B +C -A",
		},
		"renamed with its tag": {
			[]*model.Field{tagged("A", 0), tagged("B", 1)},
			[]*model.Field{tagged("B", 1), tagged("C", 0)},
			"B=B A=C",
		},
		"another tag": {
			[]*model.Field{tagged("A", 0)},
			[]*model.Field{tagged("C", 1)},
			"+C -A",
		},
		"renamed with its struct": {
			[]*model.Field{text("X"), structure("A", "Box")},
			[]*model.Field{structure("C", "Box"), text("X")},
			"A=C X=X",
		},
		"another struct elsewhere": {
			[]*model.Field{text("X"), structure("A", "Box")},
			[]*model.Field{structure("C", "Lid"), text("X")},
			"X=X +C -A",
		},
		"a name used again later": {
			[]*model.Field{number("A", of(0, 2))},
			[]*model.Field{number("Old", of(0, 2)), number("A", of(5, 9))},
			"A=Old +A",
		},
		"a tag used again later": {
			[]*model.Field{early(tagged("A", 0))},
			[]*model.Field{later(tagged("C", 0))},
			"+C -A",
		},
		"a struct used again later": {
			[]*model.Field{early(structure("A", "Box"))},
			[]*model.Field{later(structure("C", "Box"))},
			"+C -A",
		},
		"a list of its struct": {
			[]*model.Field{structure("A", "Box")},
			[]*model.Field{list(structure("C", "Box"))},
			"+C -A",
		},
		"a string instead of a struct": {
			[]*model.Field{structure("A", "Box")},
			[]*model.Field{text("C")},
			"+C -A",
		},
		"a struct instead of a string": {
			[]*model.Field{text("A")},
			[]*model.Field{structure("C", "Box")},
			"+C -A",
		},
		"renamed after a new field": {
			[]*model.Field{number("A", all)},
			[]*model.Field{text("X"), number("C", all)},
			"+X +C -A",
		},
		"the name exists only later": {
			[]*model.Field{number("A", of(20, 30)), number("B", all)},
			[]*model.Field{number("A", all)},
			"B=A -A",
		},
		"in no valid version": {
			[]*model.Field{number("A", of(20, 30))},
			[]*model.Field{number("A", of(20, 25))},
			"A=A",
		},
		"valid in one set only": {
			[]*model.Field{number("A", of(20, 30))},
			[]*model.Field{number("A", all)},
			"A=A",
		},
		"after a field of later versions": {
			[]*model.Field{text("X"), number("L", of(5, 9)), number("A", all)},
			[]*model.Field{text("X"), text("Y"), number("C", all)},
			"X=X +Y +C -L -A",
		},
		"after a new field of later versions": {
			[]*model.Field{text("X"), text("L"), number("A", of(0, 9))},
			[]*model.Field{text("X"), text("L"), later(text("K")), number("C", all)},
			"X=X L=L A=C +K",
		},
	} {
		pairs, added, removed := pairFields(test.from, test.to, scope{all, all})

		var got []string
		for _, p := range pairs {
			got = append(got, p.old.Name+"="+p.new.Name)
		}
		for _, f := range added {
			got = append(got, "+"+f.Name)
		}
		for _, f := range removed {
			got = append(got, "-"+f.Name)
		}
		if text := strings.Join(got, " "); text != test.want {
			t.Errorf("%s: got %s, want %s", name, text, test.want)
		}
	}
}

// Messages with different names must be matched if they have the same type and
// key. The key can be 0.
func TestPairMessages(t *testing.T) {
	message := func(name string, kind model.MessageType, key int16) *model.Message {
		return &model.Message{Name: name, Type: kind, APIKey: max(key, 0), HasAPIKey: key >= 0}
	}

	for _, test := range []struct {
		old, new *model.Message
		paired   bool
	}{
		{message("A", model.Request, 7), message("B", model.Request, 7), true},
		{message("A", model.Request, 7), message("B", model.Request, 8), false},
		{message("A", model.Metadata, 7), message("B", model.Request, 7), false},
		{message("A", model.Data, -1), message("A", model.Data, 0), true},
		{message("A", model.Data, -1), message("B", model.Data, 0), false},
		{message("A", model.Data, 0), message("B", model.Data, -1), false},
	} {

		pairs := pairMessages([]*model.Message{test.old}, []*model.Message{test.new})
		if paired := len(pairs) == 1; paired != test.paired {
			t.Errorf("%+v and %+v: matched = %v", test.old, test.new, paired)
		}
	}
}

// A difference that is found through several paths must be reported once,
// with the most severe class and all versions.
func TestSameDifference(t *testing.T) {
	at := func(line int) *Location { return &Location{Path: "A.json", Pos: schema.Pos{Line: line, Col: 1}} }
	c := &comparer{new: &model.Message{Name: "A", Type: model.Data}}
	for _, d := range []Difference{
		{Kind: Default, Class: Source, Versions: of(2, 3), Unstable: true, Field: "X.N", Old: at(1), New: at(2)},
		{Kind: Default, Class: Wire, Versions: of(5, 6), Field: "Y.N", Old: at(1), New: at(2)},
		{Kind: Default, Class: Descriptive, Versions: of(2, 2), Field: "Y.N", Old: at(1), New: at(2)},
		{Kind: Default, Class: Descriptive, Versions: of(2, 2), Unstable: true, Field: "X.N", Old: at(1), New: at(2)},
		{Kind: Tag, Class: Descriptive, Field: "Y.N", Old: at(1), New: at(2)},     // other kind
		{Kind: Default, Class: Descriptive, Field: "Z.N", Old: at(1), New: at(3)}, // other field
		{Kind: Default, Class: Descriptive, Field: "Z.N", Old: at(4), New: at(2)},
		{Kind: FieldAdded, Class: Added, Field: "X.M", New: at(5)},
		{Kind: FieldAdded, Class: Added, Field: "Y.M", New: at(5)},
		{Kind: FieldRemoved, Class: Added, Field: "X.M", Old: at(5)},
		{Kind: FieldRemoved, Class: Added, Field: "Y.M", Old: at(6)},
		{Kind: Name, Class: Descriptive, Old: at(1), New: at(2)}, // of the message as a whole
		{Kind: Name, Class: Descriptive, Old: at(1), New: at(2)},
	} {
		c.add(d)
	}

	if len(c.diffs) != 9 {
		t.Fatalf("got %d differences, want 9: %+v", len(c.diffs), c.diffs)
	}
	d := c.diffs[0]
	if d.Class != Wire || d.Versions != of(2, 6) || d.Unstable ||
		d.Field != "X.N" || !cmp.Equal(d.Others, []string{"Y.N"}) || d.Message != "A" || d.API != "A" {
		t.Errorf("got %+v", d)
	}
	if d := c.diffs[4]; d.Kind != FieldAdded || !cmp.Equal(d.Others, []string{"Y.M"}) {
		t.Errorf("got %+v", d)
	}
}

// The removal of a request and its response must be a single difference.
func TestFoldAPIs(t *testing.T) {
	removed := func(api, message string) Difference {
		return Difference{Kind: MessageRemoved, API: api, Message: message}
	}
	versions := func(message, is string) Difference {
		return Difference{Kind: ValidVersions, API: "C", Message: message, New: &Location{Value: is}}
	}

	for _, test := range []struct {
		diffs []Difference
		want  string
	}{
		{[]Difference{removed("A", "ARequest"), removed("A", "AResponse")}, "ARequest+AResponse"},
		{[]Difference{removed("A", "ARequest"), removed("B", "BResponse")}, "ARequest BResponse"},
		{[]Difference{removed("A", "ARequest"), removed("A", "ARequest")}, "ARequest ARequest"},
		{[]Difference{{Kind: MessageAdded, API: "A", Message: "ARequest"}, removed("A", "AResponse")}, "ARequest AResponse"},
		{[]Difference{versions("CRequest", "none"), versions("CResponse", "none")}, "CRequest+CResponse"},
		{[]Difference{versions("CRequest", "none"), versions("CResponse", "1")}, "CRequest CResponse"},
		{[]Difference{removed("C", "CRequest"), versions("CResponse", "none")}, "CRequest CResponse"},
		{[]Difference{versions("CRequest", "1"), versions("CResponse", "none")}, "CRequest CResponse"},
	} {
		var got []string
		for _, d := range foldAPIs(test.diffs) {
			name := d.Message
			if d.Partner != "" {
				name += "+" + d.Partner
			}
			got = append(got, name)
		}
		if text := strings.Join(got, " "); text != test.want {

			t.Errorf("got %s, want %s", text, test.want)
		}
	}
}

// The classes must be sorted by severity.
func TestClasses(t *testing.T) {
	for i, c := range Classes() {
		for j, limit := range Classes() {
			if got := c.AtLeast(limit); got != (i <= j) {
				t.Errorf("%s.AtLeast(%s) = %v", c, limit, got)
			}
			if got := worse(c, limit); got != Classes()[min(i, j)] {
				t.Errorf("worse(%s, %s) = %s", c, limit, got)
			}
		}
	}

	verdicts := Verdicts([]Difference{
		{API: "C", Class: Added, Message: "1"},
		{API: "B", Class: Descriptive, Message: "2"},
		{API: "A", Class: Added, Message: "3"},
		{API: "B", Class: Wire, Message: "4"},
		{API: "C", Class: Descriptive, Message: "5"},
	})
	var got []string
	for _, v := range verdicts {
		text := v.Name + " " + string(v.Class)
		for _, d := range v.Differences {
			text += " " + d.Message
		}
		got = append(got, text)
	}

	if diff := cmp.Diff([]string{"B wire 4 2", "A added 3", "C added 1 5"}, got); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
}
