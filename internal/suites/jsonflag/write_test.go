package jsonflag

import (
	"encoding/json"
	"errors"
	"math"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/testing/jsonfixtures/snake"
)

func TestMarshal(t *testing.T) {
	type envelope struct {
		snake.BatchOwner
		Seq int
	}

	for name, test := range map[string]struct {
		value any
		want  string
	}{
		"every field": {usedBatch(t), everyField},
		"only empty tags are omitted": {
			batch{},
			`{"timeout_ms":0,"offset":0,"port":0,"weight":0,"dry_run":false,"error_code":0,"kind":"","note":null,` +
				`"id":"AAAAAAAAAAAAAAAAAAAAAA","data":null,"job_ids":null,"levels":null,"hosts":null,"chunks":null,` +
				`"quota":{"limit":0},"jobs":null}`,
		},
		"embedding struct keeps its fields": {&envelope{Seq: 7}, `{"name":"","Seq":7}`},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := json.Marshal(test.value)
			if err != nil {
				t.Fatal(err)
			}

			if diff := cmp.Diff(test.want, string(got)); diff != "" {
				t.Errorf("Marshal (-want +got):\n%s", diff)
			}
		})
	}
}

// A struct that embeds a message would inherit the method, and lose its own fields.
func TestMessageHasNoMarshalJSON(t *testing.T) {
	if _, has := any(snake.NewBatch()).(json.Marshaler); has {
		t.Error("Batch implements json.Marshaler")
	}
}

func TestMarshalRejectsNumbersThatJSONLacks(t *testing.T) {
	for _, weight := range []float64{math.NaN(), math.Inf(1), math.Inf(-1)} {
		_, err := json.Marshal(batch{Weight: weight})

		if !errors.As(err, new(*json.UnsupportedValueError)) {
			t.Errorf("%v: got error %v, want an UnsupportedValueError", weight, err)
		}
	}
}

// The reader rejects invalid UTF-8, so Marshal must not write it.
func TestMarshalReplacesInvalidUTF8(t *testing.T) {
	m := snake.NewBatch()
	m.Kind, m.Note.Value = "caf\xe9", "caf\xe9"

	got := readBack(t, m)

	if want := "caf\ufffd"; got.Kind != want || got.Note.Value != want {
		t.Errorf("got %q and %q, want %q", got.Kind, got.Note.Value, want)
	}
}

// readBack marshals m, and unmarshals the result into a new message.
func readBack(t *testing.T, m *batch) *batch {
	t.Helper()
	text, err := json.Marshal(m)
	if err != nil {
		t.Fatal(err)
	}

	again := new(batch)
	if err := json.Unmarshal(text, again); err != nil {
		t.Fatalf("Unmarshal(%s): %v", text, err)
	}
	return again
}
