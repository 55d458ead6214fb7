// Package jsoniter_test tests generated code with json-iterator, a replacement for encoding/json.
// That library calls methods through unsafe pointers, so a fault can crash the test.
package jsoniter_test

import (
	"encoding/json"
	"flag"
	"fmt"
	"reflect"
	"testing"

	"github.com/google/go-cmp/cmp"
	jsoniter "github.com/json-iterator/go"

	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/internal/testvector"
	"github.com/kgen-go/kgen/kwire"
)

var hasJSONFlag = flag.Bool("has-json-flag", false, "expect that the packages in gen were generated with -json")

var configs = map[string]jsoniter.API{
	"ConfigDefault":                       jsoniter.ConfigDefault,
	"ConfigCompatibleWithStandardLibrary": jsoniter.ConfigCompatibleWithStandardLibrary,
}

// TestRoundTrip compares values and not text, because json-iterator ignores omitzero.
func TestRoundTrip(t *testing.T) {
	schemas, err := messages.Schemas()
	must(t, err)
	vectors, err := testvector.All()
	must(t, err)

	// All versions of a message share one struct, so the vectors of the latest are enough.
	vectorsOf := map[string][]testvector.Vector{}
	for _, v := range vectors {
		if v.Version == messages.Schema(v.Message).Valid.High {
			vectorsOf[v.Message] = append(vectorsOf[v.Message], v)
		}
	}

	for _, schema := range schemas {
		t.Run(schema.Name, func(t *testing.T) {
			if len(vectorsOf[schema.Name]) == 0 {
				t.Fatal("no vectors")
			}
			if _, got := messages.New(schema.Name).(json.Unmarshaler); got != *hasJSONFlag {
				t.Fatalf("the message has UnmarshalJSON: %t, want %t", got, *hasJSONFlag)
			}

			for _, v := range vectorsOf[schema.Name] {
				for _, tags := range []string{"", "7=00ff 9="} {
					m := messages.New(v.Message)
					must(t, m.Decode(v.Hex, v.Version))
					setUnknownTags(t, reflect.ValueOf(m), tags)

					if err := checkRoundTrips(m); err != nil {
						t.Fatalf("version %d, %s vector %d, tags %q: %v", v.Version, v.Kind, v.N, tags, err)
					}
				}
			}
		})
	}
}

// checkRoundTrips marshals m in each configuration, by pointer and by value, and reads it back.
func checkRoundTrips(m kwire.Message) error {
	value := reflect.ValueOf(m).Elem()
	arguments := []any{m}
	if !hasOnlyUnknownTags(value.Type()) {
		arguments = append(arguments, value.Interface())
	}

	for name, config := range configs {
		for _, argument := range arguments {
			text, err := config.Marshal(argument)
			if err != nil {
				return fmt.Errorf("%s.Marshal(%T): %w", name, argument, err)
			}

			got := reflect.New(value.Type()).Interface()
			if err := config.Unmarshal(text, got); err != nil {
				return fmt.Errorf("%s.Unmarshal(%s): %w", name, text, err)
			}
			if !cmp.Equal(m, got) {
				return fmt.Errorf("%s, %T (-want +got):\n%s", name, argument, cmp.Diff(m, got))
			}
		}
	}
	return nil
}

var tagsType = reflect.TypeFor[kwire.Tags]()

// hasOnlyUnknownTags reports whether json-iterator needs a pointer to the struct, as examples/json/README.md says.
func hasOnlyUnknownTags(t reflect.Type) bool {
	return t.NumField() == 1 && t.Field(0).Type == tagsType
}

// setUnknownTags replaces the unknown tags of every struct in v with those in text.
func setUnknownTags(t *testing.T, v reflect.Value, text string) {
	switch {
	case v.Type() == tagsType:
		must(t, v.Addr().Interface().(*kwire.Tags).UnmarshalText([]byte(text)))
	case v.Kind() == reflect.Pointer && !v.IsNil():
		setUnknownTags(t, v.Elem(), text)
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			setUnknownTags(t, v.Field(i), text)
		}
	case v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Struct:
		for i := range v.Len() {
			setUnknownTags(t, v.Index(i), text)
		}
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
