package pull

import (
	"fmt"
	"maps"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/testing/gitrepo"
)

// declare returns a schema whose first and last lines can change without a conflict.
func declare(messageType, name string, key int) string {
	return fmt.Sprintf("// First.\n{\"type\": %q, \"name\": %q,\n\"apiKey\": %d}\n// Last.\n", messageType, name, key)
}

// protocol returns the schemas of three APIs, a header and a license.
func protocol() files {
	texts := files{"LICENSE": baseText, "RequestHeader.json": declare("header", "RequestHeader", 0)}
	for i, api := range []string{"Ping", "Pong", "Quit"} {
		texts[api+"Request.json"] = declare("request", api+"Request", 1000+i)
		texts[api+"Response.json"] = declare("response", api+"Response", 1000+i)
	}
	return texts
}

// changed returns texts with a replacement in each.
func changed(texts files, old, new string) files {
	result := files{}
	for name, text := range texts {
		result[name] = strings.Replace(text, old, new, 1)
	}
	return result
}

// selecting returns a directory with a selection from v1 of the repository.
func selecting(t *testing.T, repository string, only Selection) (dir string) {
	dir = t.TempDir()
	o := at(repository, "v1")
	o.Only = only
	check(t, pull(dir, o))
	return dir
}

// wantAPIs checks that dir has just the given APIs of [protocol].
func wantAPIs(t *testing.T, dir string, apis ...string) {
	t.Helper()
	want := []string{"LICENSE", "RequestHeader.json", recordName}
	for _, api := range apis {
		want = append(want, api+"Request.json", api+"Response.json")
	}
	slices.Sort(want)

	if diff := cmp.Diff(want, slices.Sorted(maps.Keys(read(t, dir)))); diff != "" {
		t.Error(diff)
	}
}

func TestWhatASelectionCopies(t *testing.T) {
	for name, tt := range map[string]struct {
		only            Selection
		change          files
		want, wantError string
	}{
		"api":     {only: "Ping", want: "PingRequest PingResponse"},
		"message": {only: "PingResponse", want: "PingRequest PingResponse"},
		"data":    {only: "Note", change: files{"Note.json": declare("data", "Note", 0)}, want: "Note"},
		"record": {
			only:   "SeatKey",
			change: files{"K.json": declare("coordinator-key", "SeatKey", 1), "V.json": declare("coordinator-value", "SeatValue", 1)},
			want:   "K V",
		},
		"misnamed": {
			only:   "Ping",
			change: files{"PingResponse.json": declare("response", "PngResponse", 7)},
			want:   "PingRequest PingResponse",
		},
		"malformed": {
			only:   "Ping",
			change: files{"PingRequest.json": "{", "PingResponse.json": "{", "QuitRequest.json": `{"name": "QuitRequest"`},
			want:   "PingRequest PingResponse",
		},
		"typo":    {only: "Qiut", wantError: "did you mean Quit?"},
		"renamed": {only: "AlterIsr", change: files{"A.json": declare("request", "AlterPartitionRequest", 56)}, wantError: "call it AlterPartition"},
	} {
		t.Run(name, func(t *testing.T) {
			s := &snapshot{record: record{Origin: Origin{Only: tt.only}}, texts: protocol()}
			maps.Copy(s.texts, tt.change)

			err := s.narrow()

			if tt.wantError != "" {
				wantError(t, err, tt.wantError)
				return
			}
			check(t, err)
			want := []string{"LICENSE", "RequestHeader.json"}
			for name := range strings.FieldsSeq(tt.want) {
				want = append(want, name+".json")
			}
			slices.Sort(want)
			if diff := cmp.Diff(want, slices.Sorted(maps.Keys(s.texts))); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestEditSurvivesOtherSelections(t *testing.T) {
	next := changed(protocol(), "Last", "Theirs")
	dir := selecting(t, publish(t, protocol(), next), "Ping,Pong")
	write(t, dir, files{"PingRequest.json": changed(protocol(), "First", "Ours")["PingRequest.json"]})

	for _, step := range []struct {
		wanted Origin
		apis   []string
	}{
		{Origin{Revision: "v2"}, []string{"Ping", "Pong"}},
		{Origin{Only: "Ping,Quit"}, []string{"Ping", "Quit"}},
		{Origin{Only: All}, []string{"Ping", "Pong", "Quit"}},
		{Origin{Only: "Ping"}, []string{"Ping"}},
	} {
		check(t, pull(dir, step.wanted))

		wantAPIs(t, dir, step.apis...)
		if diff := cmp.Diff(changed(next, "First", "Ours")["PingRequest.json"], read(t, dir)["PingRequest.json"]); diff != "" {
			t.Errorf("after %+v: %s", step.wanted.Only, diff)
		}
	}
}

func TestSelectionThatOmitsAnEditWritesNothing(t *testing.T) {
	dir := edited(t, publish(t, protocol(), changed(protocol(), "Last", "Theirs")), files{"PongResponse.json": ourText})
	before := read(t, dir)

	err := pull(dir, Origin{Revision: "v2", Only: "Ping"})

	wantError(t, err, "omits files that you have edited:\n\t"+filepath.Join(dir, "PongResponse.json"))
	wantFiles(t, dir, before)

	write(t, dir, files{"PongResponse.json": ""})
	check(t, pull(dir, Origin{Revision: "v2", Only: "Ping"}))
	wantAPIs(t, dir, "Ping")
}

func TestOwnFileWithAnOmittedNameStays(t *testing.T) {
	dir := selecting(t, publish(t, protocol()), "Ping")
	write(t, dir, files{"QuitRequest.json": ourText})
	before := read(t, dir)

	result, err := Run(t.Context(), dir, Origin{Revision: "v1"}, func(Origin) {})
	widerErr := pull(dir, Origin{Only: All})

	check(t, err)
	if diff := cmp.Diff([]string{"QuitRequest.json"}, result.Unselected); diff != "" {
		t.Error(diff)
	}
	wantError(t, widerErr, "names of yours")
	wantFiles(t, dir, before)
}

func TestNewSelectionKeepsTheCommit(t *testing.T) {
	repository := publish(t, protocol(), changed(protocol(), "Last", "Theirs"))
	want := read(t, selecting(t, repository, "Ping,Quit"))
	dir := selecting(t, repository, "Ping")
	gitrepo.Git(t, repository, "tag", "-f", "v1", "HEAD")

	check(t, pull(dir, Origin{Only: "Ping,Quit"}))

	wantFiles(t, dir, want)
}

func TestRecordedAPIThatUpstreamRemoves(t *testing.T) {
	dir := selecting(t, publish(t, protocol(), files{"QuitRequest.json": "", "QuitResponse.json": ""}), "Ping,Quit")
	before := read(t, dir)

	err := pull(dir, Origin{Revision: "v2"})

	wantError(t, err, "SOURCE records -only Ping,Quit")
	wantFiles(t, dir, before)
}

func TestInterruptedPullNeedsTheSameSelection(t *testing.T) {
	repository := publish(t, protocol())
	dir := selecting(t, repository, "Ping,Pong")
	old, err := readDirectory(dir)
	check(t, err)
	upstream, err := download(t.Context(), Origin{From: old.record.From, Path: ".", Revision: "v1", Only: "Ping,Quit"}, "sha1")
	check(t, err)
	check(t, upstream.narrow())
	p, err := newPlan(t.Context(), old, upstream)
	check(t, err)
	for _, s := range p.steps()[:len(p.steps())-2] {
		write(t, dir, files{s.name: s.text})
	}

	otherErr := pull(dir, Origin{Revision: "v1"})
	err = pull(dir, Origin{Only: "Ping,Quit"})

	wantError(t, otherErr, "the same -from, -only Ping,Quit and")
	check(t, err)
	wantAPIs(t, dir, "Ping", "Quit")
}

// A clean merge would leave the added API at the old revision.
func TestNewSelectionConflictsWithNewRevision(t *testing.T) {
	repository := publish(t, protocol(), files{"QuitRequest.json": theirText})
	project := publish(t)
	dir := filepath.Join(project, "upstream")
	commitPull := func(revision string, only Selection) {
		check(t, pull(dir, Origin{From: gitrepo.FileURL(repository), Path: ".", Revision: revision, Only: only}))
		gitrepo.Commit(t, project)
	}
	commitPull("v1", "Ping")
	commitPull("v1", "Ping,Quit")
	gitrepo.Git(t, project, "branch", "other")
	gitrepo.Git(t, project, "reset", "--hard", "HEAD~")
	commitPull("v2", "Ping")

	mergeErr := exec.Command("git", "-C", project, "merge", "other").Run()

	wantError(t, mergeErr, "exit status 1")
	wantError(t, pull(dir, Origin{Revision: "v2"}), "with the same -only")
}
