package main

import (
	"encoding/json"
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kreflect"
)

func table(t *testing.T) []byte {
	t.Helper()
	text, err := os.ReadFile("../../values.json")
	if err != nil {
		t.Fatal(err)
	}
	return text
}

func TestValuesAreUpToDate(t *testing.T) {
	want, err := generate(table(t))
	if err != nil {
		t.Fatal(err)
	}
	got, err := os.ReadFile("../../values.go")
	if err != nil {
		t.Fatal(err)
	}

	if diff := cmp.Diff(string(want), string(got)); diff != "" {
		t.Errorf("values.go is out of date, run go generate ./kenum (-want +got):\n%s", diff)
	}
}

// All fields in values.json must exist in the schemas and have the given type.
func TestFieldsAreInTheSchemas(t *testing.T) {
	var list []enum
	if err := json.Unmarshal(table(t), &list); err != nil {
		t.Fatal(err)
	}

	for _, e := range list {
		for _, path := range e.Fields {
			message, rest, _ := strings.Cut(path, ".")
			schema, err := kreflect.Of(kafka.NewMessage(message))
			if err != nil {
				t.Fatalf("%s: %v", path, err)
			}

			s := schema.Body
			var f *kreflect.Field
			for step := range strings.SplitSeq(rest, ".") {
				if s == nil {
					break
				}
				f = s.Field(step)
				if f == nil {
					break
				}
				s = f.Struct
			}

			if f == nil || strings.TrimPrefix(f.Type(), "[]") != e.Type {
				t.Errorf("%s is not a field of type %s", path, e.Type)
			}
		}

		if (e.Values == nil) == (e.Words == nil) {
			t.Errorf("%s must have either values or words", e.Name)
		}
	}
}

func TestGenerateRefusesUnknownKeys(t *testing.T) {
	if _, err := generate([]byte(`[{"name": "X", "sort": 1}]`)); err == nil {
		t.Error("no error for an unknown key")
	}
}

// Constants must have exported CamelCase names, however Kafka writes the words.
func TestGenerateWords(t *testing.T) {
	source, err := generate([]byte(
		`[{"name": "GroupType", "type": "string", "words": ["classic", "NotReady", "two_words"]}]`,
	))
	if err != nil {
		t.Fatal(err)
	}

	text := strings.Join(strings.Fields(string(source)), " ")
	for _, want := range []string{
		`GroupTypeClassic GroupType = "classic"`,
		`GroupTypeNotReady GroupType = "NotReady"`,
		`GroupTypeTwoWords GroupType = "two_words"`,
	} {
		if !strings.Contains(text, want) {
			t.Errorf("the source does not contain %s:\n%s", want, source)
		}
	}
}
