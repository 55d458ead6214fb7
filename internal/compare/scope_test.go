package compare

import (
	"testing"

	"github.com/kgen-go/kgen/internal/model"
)

// of returns a range of versions, which is empty if low is greater than high.
func of(low, high int16) model.Versions {
	if low > high {
		return model.None
	}
	return model.Versions{Low: low, High: high}
}

var none = of(1, 0)

// differing must return the range from the first to the last version that is in
// only one of two ranges.
func TestDiffering(t *testing.T) {
	for _, test := range []struct{ in, was, is, want model.Versions }{
		{of(0, 10), of(0, 5), of(0, 5), none},
		{of(0, 10), none, none, none},
		{of(0, 10), none, of(3, 4), of(3, 4)},
		{of(0, 10), of(3, 4), none, of(3, 4)},
		{of(0, 10), of(0, 5), of(0, 8), of(6, 8)},
		{of(0, 10), of(0, 8), of(0, 5), of(6, 8)},
		{of(0, 10), of(4, 8), of(2, 8), of(2, 3)},
		{of(0, 10), of(0, 5), of(3, 8), of(0, 8)},
		{of(0, 10), of(0, 1), of(5, 6), of(0, 6)},
		{of(4, 10), of(0, 5), of(2, 5), none}, // the difference is outside in
		{of(5, 10), of(0, 3), of(0, 8), of(5, 8)},
		{none, of(0, 3), of(0, 8), none},
	} {
		if got := differing(test.in, test.was, test.is); got != test.want {
			t.Errorf("in %v from %v to %v: got %v, want %v", test.in, test.was, test.is, got, test.want)
		}
	}
}

// inlineVersions must not contain versions in which the field has no bytes.
// That is the case for a struct that is empty in a classic version, unless it
// can be null, because it then starts with a marker.
func TestInlineVersions(t *testing.T) {
	empty := &model.Struct{Name: "Empty"}
	later := &model.Struct{Name: "Later", Fields: []*model.Field{{Name: "N", Versions: of(2, 5), Tagged: none}}}
	field := func(s *model.Struct, nullable, flexible model.Versions) *model.Field {
		return &model.Field{
			Versions: of(0, 5),
			Tagged:   none,
			Nullable: nullable,
			Flexible: flexible,
			Type:     model.Type{Kind: model.StructKind, Struct: s},
		}
	}

	for name, test := range map[string]struct {
		f    *model.Field
		want model.Versions
	}{
		"a number":                    {&model.Field{Versions: of(1, 5), Tagged: none}, of(1, 5)},
		"a number that gets a tag":    {&model.Field{Versions: of(1, 5), Tagged: of(4, 5)}, of(1, 3)},
		"a number with a tag":         {&model.Field{Versions: of(1, 5), Tagged: of(1, 5)}, none},
		"an empty struct":             {field(empty, none, none), none},
		"an empty, flexible struct":   {field(empty, none, of(3, 5)), of(3, 5)},
		"an empty, nullable struct":   {field(empty, of(0, 5), of(3, 5)), of(0, 5)},
		"a struct with a later field": {field(later, none, of(4, 5)), of(2, 5)},
	} {
		if got := inlineVersions(test.f); got != test.want {
			t.Errorf("%s: %v, want %v", name, got, test.want)
		}
	}
}

func TestOnlyTypesWithTheSameValuesShareAnEncoding(t *testing.T) {
	of := func(kind model.Kind) model.Type { return model.Type{Kind: kind} }
	array := func(elem model.Type) model.Type { return model.Type{Kind: model.Array, Elem: &elem} }

	for _, test := range []struct {
		a, b model.Type
		want bool
	}{
		{of(model.Int32), of(model.Uint32), false},
		{of(model.Int16), of(model.Uint16), false},
		{of(model.Int16), of(model.Int32), false},
		{of(model.String), of(model.Bytes), false},
		{of(model.Records), of(model.Bytes), true},
		{array(of(model.Int32)), array(of(model.Int32)), true},
		{array(of(model.Int32)), array(of(model.Uint32)), false},
		{array(of(model.Int32)), of(model.Int32), false},
	} {
		if got := encoding(test.a) == encoding(test.b); got != test.want {
			t.Errorf("%s and %s: same encoding = %v", test.a, test.b, got)
		}
	}
}

// Values of properties must have the right text for reports.
func TestTexts(t *testing.T) {
	m := &model.Message{Valid: of(0, 5), Flexible: of(3, 5)}
	ofKind := func(kind model.Kind, d model.Default) string {
		return defaultText(&model.Field{Type: model.Type{Kind: kind}, Default: d})
	}

	for _, test := range []struct{ got, want string }{
		{tag(&model.Field{Tag: -1}), "none"},
		{tag(&model.Field{Tag: 0}), "0"},
		{ownFlexible(&model.Field{Flexible: of(3, 5)}, m), "those of the message"},
		{ownFlexible(&model.Field{Flexible: of(0, 5)}, m), "0+"},
		{ownFlexible(&model.Field{Flexible: of(0, 4)}, m), "0-4"},
		{ownFlexible(&model.Field{Flexible: of(1, 0)}, m), "none"},
		{ofKind(model.Int32, model.Default{Int: 120}), "120"},
		{ofKind(model.Bool, model.Default{}), "false"},
		{ofKind(model.String, model.Default{}), "empty"},
		{ofKind(model.String, model.Default{String: "a"}), `"a"`},
		{ofKind(model.Bytes, model.Default{}), "empty"},
		{ofKind(model.Records, model.Default{}), "empty"},
		{ofKind(model.StructKind, model.Default{}), "empty"},
		{ofKind(model.Array, model.Default{}), "empty"},
		{ofKind(model.Array, model.Default{Null: true}), "null"},
		{apiKey(&model.Message{}), "none"},
		{apiKey(&model.Message{HasAPIKey: true}), "0"},
		{listeners(&model.Message{}), "none"},
		{listeners(&model.Message{Listeners: []string{"broker", "controller"}}), "broker, controller"},
	} {
		if test.got != test.want {
			t.Errorf("got %q, want %q", test.got, test.want)
		}
	}
}
