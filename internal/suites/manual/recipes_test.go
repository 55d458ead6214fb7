package manual

// This file follows the recipes of schemas.md, each on a branch of its own.

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/testing/pageedit"
)

// peer extends the page's program, so that "A serve B" runs the handler of A against the client of B.
const peer = `package main

import (
	"context"
	"log"
	"os"
	"os/exec"

	"github.com/kgen-go/kgen/kapi"
)

func init() {
	if os.Args[1] == "ask" {
		if err := ask(context.Background(), os.Args[2]); err != nil {
			log.Fatal(err)
		}
		os.Exit(0)
	}

	var server kapi.Server
	kapi.Handle(&server, watch)
	if err := server.Start("127.0.0.1:0"); err != nil {
		log.Fatal(err)
	}
	client := exec.Command(os.Args[2], "ask", server.Addr().String())
	client.Stdout, client.Stderr = os.Stdout, os.Stdout
	client.Run() // the output shows a failure
	os.Exit(0)
}
`

const (
	addVersion = "Add a version"
	results    = "alpha 1 NONE\nbeta 2 NONE\n"
)

func TestRecipes(t *testing.T) {
	r := newGatedReader(t, "schemas.md")
	page := readPage(t, findPage(t, r.page))
	for _, b := range parseBlocks(page) {
		r.apply(b)
	}
	r.check(os.WriteFile(filepath.Join(r.dir, "watcher/peer.go"), []byte(peer), 0o666))
	r.run("git init -q -b main && git add -A && git commit -qm start && go build -o ../main.exe ./watcher")

	for _, recipe := range []struct {
		branch, base string
		sections     []string
	}{
		{"add", "main", []string{addVersion, "Add a field"}},
		{"retire", "main", []string{addVersion, "Retire a field"}},
		{"rename", "main", []string{"Rename a field"}},
		{"widen", "main", []string{addVersion, "Widen a field"}},
		{"nullable", "main", []string{addVersion, "Make a field nullable"}},
		{"drop_version", "retire", []string{"Drop a version"}},
		{"undo", "add", []string{"Undo a version"}},
		{"drop_api", "main", []string{"Drop an API"}},
	} {
		r.run("git checkout -qb " + recipe.branch + " " + recipe.base + " && git update-ref refs/remotes/origin/main " + recipe.base)
		r.followRecipe(page, recipe.sections)

		r.run("unset GITHUB_BASE_REF GITHUB_REF; sh -e ../gate.sh\ngo build -o ../" + recipe.branch + ".exe ./watcher")

		for _, pair := range [][2]string{{recipe.branch, recipe.branch}, {recipe.branch, recipe.base}, {recipe.base, recipe.branch}} {
			if diff := cmp.Diff(results, r.exchange(pair[0], pair[1])); diff != "" {
				t.Errorf("the server of %s, with the client of %s (-want +got):\n%s", pair[0], pair[1], diff)
			}
		}
	}

	checkWarningsOfRecipes(t, r)
	checkWideningWithADefault(t, r)
	checkNullInAResponse(t, r)
}

// An edit is a command of sed, and the file that it changes.
type edit struct{ file, command string }

const (
	watchRequest  = "schemas/WatchRequest.json"
	watchResponse = "schemas/WatchResponse.json"
	watchProgram  = "watcher/main.go"
)

// buildVariant builds the program of a branch with some edits, under the given name.
func (r *reader) buildVariant(name, branch string, edits ...edit) {
	r.run("git checkout -qf " + branch)
	for _, e := range edits {
		r.run("sed '" + e.command + "' " + e.file + " >../edited\nif cmp -s ../edited " + e.file + "; then exit 1; fi\ncat ../edited >" + e.file)
	}
	r.run("go generate ./ping && go build -o ../" + name + ".exe ./watcher")
}

// checkWideningWithADefault adapts that recipe as the page says, to a field whose default is -1.
func checkWideningWithADefault(t *testing.T, r *reader) {
	withDefault := edit{watchResponse, `/WatchId/s/"type"/"default": "-1", &/`}
	r.buildVariant("narrow", "main", withDefault)
	r.buildVariant("wide", "widen", withDefault, edit{watchProgram, `s/WatchId == 0/WatchId == -1/`})

	for _, pair := range [][2]string{{"wide", "wide"}, {"wide", "narrow"}, {"narrow", "wide"}} {
		if diff := cmp.Diff(results, r.exchange(pair[0], pair[1])); diff != "" {
			t.Errorf("with a default of -1, the %s server and the %s client (-want +got):\n%s", pair[0], pair[1], diff)
		}
	}
}

func checkNullInAResponse(t *testing.T, r *reader) {
	r.buildVariant("null_results", "nullable",
		edit{watchResponse, `s/"name": "Results",/& "nullableVersions": "1+",/`},
		edit{watchProgram, `s/^\(.\)return nil$/\1resp.Results = nil; return nil/`})

	if got := r.exchange("null_results", "main"); got != "" {
		t.Errorf("for a null list, an old client printed %q, want no results and no error", got)
	}
}

// checkWarningsOfRecipes makes the edits whose effects the page describes in prose.
func checkWarningsOfRecipes(t *testing.T, r *reader) {
	for _, c := range []struct {
		name, base, file, edit string
		server, client, want   string
	}{
		{"new_value", "add", watchProgram, `s/req.Retries = 3/req.IntervalMs = 5/`, "main", "new_value", "v0: IntervalMs: field is not in this version"},
		{"not_ignorable", "retire", watchRequest, `s/, "ignorable": true//`, "retire", "not_ignorable", "v1: Retries: field is not in this version"},
		{"null", "nullable", watchProgram, `s/kwire.StringOf("web")/kwire.NullString{}/`, "main", "null", "v0: Label: null"},
		{"too_large", "widen", watchProgram, `s/lastID.Add(1)/& << 32/`, "too_large", "main", "alpha 0 UNSUPPORTED_VERSION"},

		// These programs have only version 1 in common, which is unstable in the server, and then in the client.
		{"unstable", "retire", watchRequest, `s/"listeners"/"latestVersionUnstable": true, &/`, "unstable", "drop_version", "supports versions 0-0"},
		{"unstable", "", "", "", "drop_version", "unstable", "the request has versions 0:"},
	} {
		if c.edit != "" {
			r.buildVariant(c.name, c.base, edit{c.file, c.edit})
		}

		contains(t, "the output of "+c.client+" against "+c.server, r.exchange(c.server, c.client), c.want)
	}
}

// followRecipe makes the edits that the sections show, regenerates, runs their commands, and commits.
func (r *reader) followRecipe(page string, headings []string) {
	commands := ""
	for _, heading := range headings {
		_, section, _ := strings.Cut(page, "\n### "+heading+"\n")
		section, _, _ = strings.Cut(section, "\n##")
		blocks := parseBlocks(section)
		if !slices.ContainsFunc(blocks, func(b block) bool { return b.language == "diff" }) {
			r.fatalf("found no edit under the heading %q", heading)
		}

		for _, b := range blocks {
			if b.language == "sh" {
				commands += b.text
			} else {
				r.applyToEach(b.text)
			}
		}
	}
	r.run("go generate ./...\n" + commands + "\ngit add -A && git commit -m change")
}

// applyToEach applies a diff block to each file that matches the pattern in its first line.
func (r *reader) applyToEach(diff string) {
	header, hunks, _ := strings.Cut(diff, "\n")
	names, err := fs.Glob(os.DirFS(r.dir), strings.TrimPrefix(header, "--- "))
	if len(names) == 0 {
		r.fatalf("no file matches %q: %v", header, err)
	}
	for _, name := range names {
		r.check(pageedit.Apply(r.dir, "--- "+name+"\n"+hunks))
	}
}

// exchange returns what the client of one branch prints for the server of another.
func (r *reader) exchange(server, client string) string {
	r.run("../" + server + ".exe serve ../" + client + ".exe")
	return r.stdout
}
