package main

import (
	"bytes"
	"os"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/kgen-go/kgen/conformance/internal/jars"
	"github.com/kgen-go/kgen/conformance/internal/java"
	"github.com/kgen-go/kgen/internal/model"
)

// The committed table must have the versions from the jars of all releases. The
// conformance tests must use a release of its newest line.
func TestCommittedTable(t *testing.T) {
	version, err := java.Version()
	if err != nil {
		t.Fatal(err)
	}
	releases := jars.Releases()
	if newest := releases[len(releases)-1]; jars.Line(newest) != jars.Line(version) {
		t.Fatalf("the newest release in conformance/internal/jars/releases.go is %s, but the tests use %s: add it there",
			newest, version)
	}

	want, err := readReleases("../work")
	if err != nil {
		t.Fatal(err)
	}
	var b bytes.Buffer
	want.print(&b)

	committed, err := os.ReadFile("../../internal/kafkadata/releases/releases.txt")
	if err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff(b.String(), string(committed)); d != "" {
		t.Errorf("internal/kafkadata/releases/releases.txt is out of date; run make releases (-jars +table):\n%s", d)
	}
}

func TestReadSchema(t *testing.T) {
	tests := map[string]struct {
		api    api
		stable model.Versions
	}{
		"// c\n{\"name\": \"FetchRequest\", \"apiKey\": 1, \"validVersions\": \"4-17\"}]\n": {
			api{"Fetch", 1}, model.Versions{Low: 4, High: 17},
		},
		`{"name": "NewRequest", "apiKey": 9, "validVersions": "0-1", "latestVersionUnstable": true}`: {
			api{"New", 9}, model.Versions{Low: 0, High: 0},
		},
		`{"name": "NewRequest", "apiKey": 9, "validVersions": "0", "latestVersionUnstable": true}`: {
			api{"New", 9}, model.None,
		},
		`{"name": "OldRequest", "apiKey": 4, "validVersions": "none"}`: {
			api{"Old", 4}, model.None,
		},
	}

	for text, want := range tests {
		a, stable, err := readSchema([]byte(text))
		if err != nil || a != want.api || (stable != want.stable && !(stable.Empty() && want.stable.Empty())) {
			t.Errorf("%s: %v %v %v, want %v", text, a, stable, err, want)
		}
	}
}
