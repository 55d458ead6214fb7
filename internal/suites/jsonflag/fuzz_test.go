package jsonflag

import (
	"encoding/json"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// The reader must not panic, and what it accepts must marshal and read back as an equal message.
func FuzzUnmarshalJSON(f *testing.F) {
	f.Add([]byte(everyField))
	for _, test := range accepted {
		f.Add([]byte(test.input))
	}
	for _, test := range rejected {
		f.Add([]byte(test.input))
	}
	for _, test := range unknownKeys {
		f.Add([]byte(test.input))
	}

	f.Fuzz(func(t *testing.T, data []byte) {
		var strict, lenient batch
		strictErr := strict.UnmarshalJSON(data)
		lenientErr := lenient.UnmarshalJSONLenient(data)

		switch {
		case lenientErr != nil && strictErr == nil:
			t.Fatalf("only UnmarshalJSONLenient fails: %v", lenientErr)
		case lenientErr != nil:
			return
		case !json.Valid(data):
			t.Fatal("accepted invalid JSON")
		case strictErr == nil && !cmp.Equal(strict, lenient):
			t.Fatalf("the methods disagree (-strict +lenient):\n%s", cmp.Diff(strict, lenient))
		}

		if diff := cmp.Diff(&lenient, readBack(t, &lenient)); diff != "" {
			t.Errorf("after Marshal and Unmarshal (-want +got):\n%s", diff)
		}
	})
}
