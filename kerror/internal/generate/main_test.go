package main

import (
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// codes.go must match codes.json.
func TestUpToDate(t *testing.T) {
	source, err := os.ReadFile("../../codes.json")
	if err != nil {
		t.Fatal(err)
	}
	got, err := render(source)
	if err != nil {
		t.Fatal(err)
	}

	want, err := os.ReadFile("../../codes.go")
	if err != nil {
		t.Fatal(err)
	}
	// The file may have CRLF line endings on Windows.
	if d := cmp.Diff(strings.ReplaceAll(string(want), "\r\n", "\n"), string(got)); d != "" {
		t.Errorf("codes.go is out of date, run go generate ./kerror (-old +new):\n%.3000s", d)
	}
}

func TestRenderRefuses(t *testing.T) {
	for source, want := range map[string]string{
		`[{"code": 2, "name": "B", "meaning": "b"}, {"code": 1, "name": "A", "meaning": "a"}]`: "code 1 follows 2",
		`[{"code": 1, "name": "A", "meaning": "a"}, {"code": 3, "name": "B", "meaning": "b"}]`: "code 3 follows 1",
		`[{"code": 1, "name": "A", "meaning": "a"}, {"code": 1, "name": "B", "meaning": "b"}]`: "code 1 follows 1",
		`[{"code": 1, "name": "A"}]`:                     "has no name or no meaning",
		`[{"code": 1, "nmae": "A", "meaning": "a"}]`:     "nmae",
		`[{"code": 40000, "name": "A", "meaning": "a"}]`: "40000",
	} {
		if _, err := render([]byte(source)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got error %v, want it to contain %q", source, err, want)
		}
	}
}
