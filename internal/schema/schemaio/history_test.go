package schemaio

import (
	"os"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestHistoryHasTheCommitsThatChangedASource(t *testing.T) {
	repository(t, map[string]string{"app/schemas/A.json": "{}", "app/main.go": "", "README": ""})
	added := runGit(t, "rev-parse", "HEAD")
	change := func(name string) (hash string) {
		if err := os.WriteFile(name, []byte("{ }"), 0o666); err != nil {
			t.Fatal(err)
		}
		runGit(t, "commit", "--quiet", "--all", "--message=change")
		return runGit(t, "rev-parse", "HEAD")
	}
	schema, program, readme := change("app/schemas/A.json"), change("app/main.go"), change("README")
	t.Chdir("app")

	tests := []struct {
		name, source string
		want         []string
	}{
		{"from_top", "main:app/schemas", []string{schema, added}},
		{"relative", "main:./schemas", []string{schema, added}},
		{"parent", "main:../app/schemas/", []string{schema, added}},
		{"unclean", "main:app//schemas/.", []string{schema, added}},
		{"backslash", `main:app\schemas`, []string{schema, added}},
		{"file_pattern", "main:./schemas/*.json", []string{schema, added}},
		{"directory_pattern", "main:app/s*s", []string{program, schema, added}},
		{"working_directory", "main:.", []string{program, schema, added}},
		{"pattern_at_top", "main:*/schemas", []string{readme, program, schema, added}},
		{"earlier_revision", "v1:./schemas", []string{added}},
		{"on_disk", "schemas", nil},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			sources := ParseSources([]string{"embedded:headers", test.source})
			var want []Commit
			for _, hash := range test.want {
				earlier := sources[1]
				earlier.Revision = hash
				want = append(want, Commit{Hash: hash, Sources: []Source{sources[0], earlier}})
			}

			got, err := History(sources)

			if diff := cmp.Diff(want, got); err != nil || diff != "" {
				t.Errorf("error %v, commits differ (-want +got):\n%s", err, diff)
			}
		})
	}
}
