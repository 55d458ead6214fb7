package schemaio

import (
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestHistoryHasTheCommitBeforeEachChange(t *testing.T) {
	repository(t, map[string]string{"app/schemas/A.json": "{}", "app/main.go": "", "README": ""})
	added := runGit(t, "rev-parse", "HEAD")
	change := func(name string) (hash string) {
		if err := os.WriteFile(name, []byte("{ }"), 0o666); err != nil {
			t.Fatal(err)
		}
		runGit(t, "commit", "--quiet", "--all", "--message=change")
		return runGit(t, "rev-parse", "HEAD")
	}
	schema, program := change("app/schemas/A.json"), change("app/main.go")
	change("README")
	t.Chdir("app")

	tests := []struct {
		name, source string
		want         []string
	}{
		{"from_top", "main:app/schemas", []string{"main", added}},
		{"relative", "main:./schemas", []string{"main", added}},
		{"parent", "main:../app/schemas/", []string{"main", added}},
		{"unclean", "main:app//schemas/.", []string{"main", added}},
		{"backslash", `main:app\schemas`, []string{"main", added}},
		{"file_pattern", "main:./schemas/*.json", []string{"main", added}},
		{"directory_pattern", "main:app/s*s", []string{"main", schema, added}},
		{"working_directory", "main:.", []string{"main", schema, added}},
		{"pattern_at_top", "main:*/schemas", []string{"main", program, schema, added}},
		{"pattern_in_parent", "main:../*/schemas", []string{"main", program, schema, added}},
		{"earlier_revision", "v1:./schemas", []string{"v1"}},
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

			var got []Commit
			for c, err := range History(sources) {
				if err != nil {
					t.Fatal(err)
				}
				got = append(got, c)
			}

			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("commits differ (-want +got):\n%s", diff)
			}
		})
	}
}

// Git records only the commit of a submodule, and so reports no change to a path in it.
func TestHistoryFollowsADirectoryInASubmodule(t *testing.T) {
	writeFiles(t, map[string]string{"app/sub/s/A.json": "{}", "app/README": ""})
	t.Chdir("app/sub")
	commit(t)
	t.Chdir("../..")
	commit(t)
	t.Chdir("app")
	change := func(dir, name, text string) {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
		runGit(t, "-C", dir, "commit", "--quiet", "--all", "--message=change")
	}
	want := []string{"main"}
	for _, text := range []string{"{ }", "{  }"} {
		change(".", "README", text)
		want = slices.Insert(want, 1, runGit(t, "rev-parse", "HEAD"))
		change("sub", "s/A.json", text)
		runGit(t, "commit", "--quiet", "--all", "--message=move the submodule")
	}

	// The filters of this graph omit the submodule's changes.
	if err := os.WriteFile("../.gitmodules", []byte("[submodule \"sub\"]\npath = app/sub\nignore = all\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	runGit(t, "commit-graph", "write", "--reachable", "--changed-paths")

	for _, source := range []string{"main:./sub", "main:./sub/s", "main:app/sub/s", "main:./sub/s/*.json"} {
		if diff := cmp.Diff(want, hashesOf(t, source)); diff != "" {
			t.Errorf("%s: commits differ (-want +got):\n%s", source, diff)
		}
	}
}

// Git reports no change to a link if only its target changes.
func TestHistoryHasEveryCommitBehindASymbolicLink(t *testing.T) {
	repository(t, map[string]string{"real/s/A.json": "{}"})
	added := runGit(t, "rev-parse", "HEAD")
	if err := os.Symlink("real", "link"); err != nil {
		t.Skip("needs symbolic links:", err)
	}
	runGit(t, "add", "link")
	runGit(t, "commit", "--quiet", "--message=link")
	want := []string{"main", runGit(t, "rev-parse", "HEAD"), added}
	if err := os.WriteFile("real/s/A.json", []byte("{ }"), 0o666); err != nil {
		t.Fatal(err)
	}
	runGit(t, "commit", "--quiet", "--all", "--message=change the target")

	for _, source := range []string{"main:link", "main:link/s", "main:./link/*/*.json"} {
		if diff := cmp.Diff(want, hashesOf(t, source)); diff != "" {
			t.Errorf("%s: commits differ (-want +got):\n%s", source, diff)
		}
	}
}

func TestHistoryIgnoresTheUsersSettingsForPathspecs(t *testing.T) {
	repository(t, map[string]string{"app/s/A.json": "{}"})
	want := []string{"main", runGit(t, "rev-parse", "HEAD")}
	if err := os.WriteFile("app/s/A.json", []byte("{ }"), 0o666); err != nil {
		t.Fatal(err)
	}
	runGit(t, "commit", "--quiet", "--all", "--message=change")

	for _, variable := range []string{"GIT_LITERAL_PATHSPECS", "GIT_GLOB_PATHSPECS", "GIT_ICASE_PATHSPECS"} {
		t.Run(variable, func(t *testing.T) {
			t.Setenv(variable, "1")

			if diff := cmp.Diff(want, hashesOf(t, "main:app/s")); diff != "" {
				t.Errorf("commits differ (-want +got):\n%s", diff)
			}
		})
	}
}

// hashesOf returns the commits in the history of a source.
func hashesOf(t *testing.T, source string) (hashes []string) {
	t.Helper()
	for c, err := range History(ParseSources([]string{source})) {
		if err != nil {
			t.Fatal(err)
		}
		hashes = append(hashes, c.Hash)
	}
	return hashes
}

// A clone without trees fetches those of each commit that git passes, one commit at a time.
func TestHistoryFetchesOnlyTheCommitsThatItPasses(t *testing.T) {
	repository(t, map[string]string{"schemas/A.json": "{}", "README": ""})
	change := func(name, text string) {
		if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
		runGit(t, "commit", "--quiet", "--all", "--message=change")
	}
	for i := range 8 {
		change("README", strconv.Itoa(i))
	}
	want := runGit(t, "rev-parse", "HEAD")
	change("schemas/A.json", "{ }")

	clone, trace := t.TempDir(), filepath.Join(t.TempDir(), "trace")
	runGit(t, "config", "uploadpack.allowFilter", "true")
	runGit(t, "clone", "--quiet", "--no-local", "--filter=tree:0", "--config=gc.auto=0", "--config=maintenance.auto=false", ".", clone)
	t.Chdir(clone)
	t.Setenv("GIT_TRACE", trace)

	var got string
	for c, err := range History(ParseSources([]string{"main:schemas"})) {
		if err != nil {
			t.Fatal(err)
		}
		if got = c.Hash; got != "main" {
			break
		}
	}

	commands, err := os.ReadFile(trace)
	if err != nil {
		t.Fatal(err)
	}
	if fetches := strings.Count(string(commands), "built-in: git fetch"); got != want || fetches < 1 || fetches > 5 {
		t.Errorf("got commit %s after %d fetches, want %s after 1 to 5", got, fetches, want)
	}
}

func TestHistoryOmitsTheCommitsOfAMergedBranch(t *testing.T) {
	repository(t, map[string]string{"schemas/A.json": "{}"})
	added := runGit(t, "rev-parse", "HEAD")
	runGit(t, "checkout", "--quiet", "-b", "draft")
	t.Setenv("GIT_COMMITTER_DATE", "2090-01-01T00:00:00Z") // among commits of one second, git lists a first parent first anyway
	for _, text := range []string{"{ }", "{  }"} {
		if err := os.WriteFile("schemas/A.json", []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
		runGit(t, "commit", "--quiet", "--all", "--message=draft")
	}
	runGit(t, "checkout", "--quiet", "main")
	runGit(t, "merge", "--quiet", "--no-ff", "--no-edit", "draft")

	var got []string
	for c, err := range History(ParseSources([]string{"main:schemas"})) {
		if err != nil {
			t.Fatal(err)
		}
		got = append(got, c.Hash)
	}

	if diff := cmp.Diff([]string{"main", added}, got); diff != "" {
		t.Errorf("commits differ (-want +got):\n%s", diff)
	}
}
