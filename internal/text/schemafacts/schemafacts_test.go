package schemafacts

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

const lamp = `
Lamp: Owner string 2+ null=3 tag7=2-4 flexible=9+ entity=groupId key ignorable future=1; Wicks []Wick 0+ flexible=none
Wick:`

func TestParse(t *testing.T) {
	want := []Struct{
		{"Lamp", []Field{
			{
				Name:      "Owner",
				Type:      "string",
				Versions:  Versions{2, 5},
				Nullable:  Versions{3, 3},
				Tagged:    Versions{2, 4},
				Flexible:  &Versions{9, 32767},
				Tag:       7,
				Entity:    "groupId",
				MapKey:    true,
				Ignorable: true,
			},
			{
				Name:     "Wicks",
				Type:     "Wick",
				Array:    true,
				Versions: Versions{0, 5},
				Nullable: none,
				Tagged:   none,
				Flexible: &none,
				Tag:      -1,
			},
		}},
		{Name: "Wick"},
	}

	got, err := Parse(lamp, 5)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("Parse (-want +got):\n%s", diff)
	}
}

var malformed = map[string]string{
	"":                     "missing struct name",
	": A bool 0":           "missing struct name",
	"S:\nS:":               "duplicate struct S",
	"S: A bool":            "missing name, type or versions",
	"S: A bool 0;":         "missing name, type or versions",
	"S: A []T 0":           "field S.A has unknown type T",
	"S: A bool 3-2":        `invalid versions "3-2"`,
	"S: A bool 6+":         `invalid versions "6+"`,
	"S: A bool -1+":        `invalid versions "-1+"`,
	"S: A bool 32768":      `invalid versions "32768"`,
	"S: A bool 0 null":     `invalid versions ""`,
	"S: A bool 0 tagone=0": `invalid tag "tagone"`,
}

func TestParseMalformed(t *testing.T) {
	for text, want := range malformed {
		if _, err := Parse(text, 5); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Parse(%q) = %v, want %q", text, err, want)
		}
	}
}

// Callers index the first struct and the first letter of each name without checking.
func FuzzParse(f *testing.F) {
	f.Add(lamp, int16(5))
	for text := range malformed {
		f.Add(text, int16(5))
	}

	f.Fuzz(func(t *testing.T, text string, highest int16) {
		structs, err := Parse(text, highest)
		if (err == nil) == (len(structs) == 0) {
			t.Fatalf("Parse = %v, %v", structs, err)
		}
		for _, s := range structs {
			for _, field := range s.Fields {
				if s.Name == "" || field.Name == "" || field.Type == "" || field.Versions.Low < 0 {
					t.Errorf("struct %q has field %+v", s.Name, field)
				}
			}
		}
	})
}
