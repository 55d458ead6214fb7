package kafkajson

import (
	"encoding/json"
	"strings"
	"testing"
)

// Token must reject exactly the strings in which package json substitutes U+FFFD.
func FuzzToken(f *testing.F) {
	for _, seed := range []string{
		`a`, "\xff", "\ufffd", `\ufffd\ud83d\uDE00`, `\ud83d`, `\ude00\ud83d`, `\ud83d\n`, `\uFFFD\\ud83d`, `\\\ud83d`,
	} {
		f.Add(seed)
	}

	withoutFFFD := strings.NewReplacer("\ufffd", "?", "fffd", "fffc", "F", "f", "D", "d")
	f.Fuzz(func(t *testing.T, content string) {
		literal := `"` + content + `"`
		_, err := NewDecoder([]byte(literal)).Token()
		if !json.Valid([]byte(literal)) {
			return
		}

		var decoded string
		masked := withoutFFFD.Replace(withoutFFFD.Replace(literal)) // the first pass lowers the case
		if err := json.Unmarshal([]byte(masked), &decoded); err != nil {
			t.Fatal(err)
		}
		if invalid := strings.Contains(decoded, "\ufffd"); invalid != (err != nil) {
			t.Errorf("Token(%q) returned error %v, want an error: %v", literal, err, invalid)
		}
	})
}
