package manual

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/kafkadata/defaults"
)

var update = flag.Bool("update", false, "rewrite the table of harmful defaults in docs/reference/defaults.md")

const defaultsHeading = "| in | value | effect | set it to | `kapi` | vet |\n"

func TestHarmfulDefaults(t *testing.T) {
	path := findPage(t, "defaults.md")
	before, rest, found := strings.Cut(readPage(t, path), defaultsHeading)
	if !found {
		t.Fatalf("%s has no table with the heading %s", path, defaultsHeading)
	}
	got, after, _ := strings.Cut(rest, "\n\n")
	want := defaultsRows()

	if *update {
		if err := os.WriteFile(path, []byte(before+defaultsHeading+want+"\n\n"+after), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("%s differs from internal/kafkadata/defaults; run this test with -update (-want +got):\n%s", path, diff)
	}
}

// defaultsRows returns the table below its heading, with a title for each kind of harm.
func defaultsRows() string {
	titles := map[defaults.Harm]string{
		defaults.LostData:     "Lost data",
		defaults.SilentResult: "Wrong results, without an error",
		defaults.Failure:      "Errors",
	}

	lines := []string{"|---|---|---|---|---|---|"}
	for i, row := range defaults.Table {
		if i == 0 || row.Harm != defaults.Table[i-1].Harm {
			lines = append(lines, fmt.Sprintf("| *%s* | | | | | |", titles[row.Harm]))
		}

		vet := "no"
		if row.Vet != "" {
			vet = "yes"
		}
		client := row.Client.Action
		if strings.Contains(row.Fields[0].Path, "Response.") {
			client = "not a request"
		} else if client == "" {
			client = "sends it"
		}
		m := row.Manual
		lines = append(lines, fmt.Sprintf("| %s | %s | %s | %s | %s | %s |", m.In, m.Value, m.Effect, m.SetTo, client, vet))
	}
	return strings.Join(lines, "\n")
}
