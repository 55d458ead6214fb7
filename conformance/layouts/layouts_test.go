// Package layouts derives internal/suites/layouts/layouts.txt from Kafka's protocol guide.
package layouts

import (
	"flag"
	"os"
	"reflect"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/conformance/internal/java"
	"github.com/kgen-go/kgen/internal/suites/layouts"
)

var update = flag.Bool("update", false, "rewrite "+stored)

const stored = "../../internal/suites/layouts/layouts.txt"

const preamble = `# The byte layouts in Kafka's protocol guide. See doc.go for the notation.
# Do not edit. To rewrite this file, run: go -C conformance test ./layouts -update
`

// The stored file must have the layouts of the guide that Kafka's jar prints.
func TestStoredLayouts(t *testing.T) {
	page, err := java.Output(t.Context(), "128m", "org.apache.kafka.common.protocol.Protocol")
	if err != nil {
		t.Fatal(err)
	}
	documented, err := readGuide(string(page))
	if err != nil {
		t.Fatal(err)
	}
	if err := correct(documented); err != nil {
		t.Fatal(err)
	}

	want := preamble + layouts.Format(merge(documented))
	checkLossless(t, want, documented)
	if *update {
		if err := os.WriteFile(stored, []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
	}

	text, err := os.ReadFile(stored)
	if err != nil {
		t.Fatal(err)
	}
	got := strings.ReplaceAll(string(text), "\r\n", "\n")
	if diff := cmp.Diff(strings.Split(want, "\n"), strings.Split(got, "\n")); diff != "" {
		t.Errorf("%s differs from the guide; rewrite it with -update (-guide +stored):\n%s", stored, diff)
	}
}

// checkLossless checks that text has exactly the documented layouts.
func checkLossless(t *testing.T, text string, documented []*layouts.Message) {
	t.Helper()
	messages, err := layouts.Parse(text)
	if err != nil {
		t.Fatal(err)
	}

	var got []*layouts.Message
	for _, m := range messages {
		for version := m.Versions.From; version < m.Versions.Below; version++ {
			got = append(got, m.At(version))
		}
	}
	if !reflect.DeepEqual(documented, got) {
		t.Fatalf("the notation cannot express the guide (-guide +parsed):\n%s", cmp.Diff(documented, got))
	}
}
