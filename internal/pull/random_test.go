package pull

// This file plays random histories of a user and of two repositories. Git merge judges every pull.

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/testing/gitrepo"
)

var seeds = flag.Int("seeds", 1, "the number of histories in TestRandomHistories")

func TestRandomHistories(t *testing.T) {
	for seed := range *seeds {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			h := newHistory(t, seed)
			for range 10 {
				h.release()
				h.edit()
				h.pull(h.releases[h.rand.IntN(len(h.releases))])
			}
		})
	}
}

// A release is one directory at one tag. Its texts are those before any change of style.
type release struct {
	origin Origin
	texts  files
}

type history struct {
	t            *testing.T
	rand         *rand.Rand
	repositories []string
	releases     []release

	dir        string
	base, ours files // what the last pull has fetched, and what dir should have
}

func newHistory(t *testing.T, seed int) *history {
	return &history{
		t:            t,
		rand:         rand.New(rand.NewPCG(uint64(seed), 0)),
		repositories: []string{publish(t), publish(t)},
		dir:          t.TempDir(),
		ours:         files{},
	}
}

func (h *history) line() string { return fmt.Sprintf("line %d\n", h.rand.Uint32()) }

func (h *history) name() string { return fmt.Sprintf("%c.json", 'A'+h.rand.IntN(6)) }

// changed returns texts after a few additions, removals, renamings and edits.
func (h *history) changed(old files) files {
	texts := files{}
	maps.Copy(texts, old)
	for range 5 {
		name, action := h.name(), h.rand.IntN(12)
		text := texts[name]

		switch {
		case text == "":
			for range 16 {
				texts[name] += h.line()
			}
		case action == 0 && len(texts) > 1:
			delete(texts, name)
		case action == 1:
			delete(texts, name)
			texts[h.name()] = text
		case action == 2:
			texts[name] = strings.ReplaceAll(text, "line", " line")
		default:
			lines := slices.Collect(strings.Lines(text))
			i := h.rand.IntN(len(lines))
			added := []string{h.line(), h.line()}[:h.rand.IntN(3)]
			texts[name] = strings.Join(slices.Replace(lines, i, i+h.rand.IntN(2), added...), "")
		}
	}
	return texts
}

// styled returns texts with changes that do not count as edits.
func (h *history) styled(texts files) files {
	result := files{}
	for _, name := range slices.Sorted(maps.Keys(texts)) {
		text := texts[name]
		styles := []string{text, windows(text), strings.ReplaceAll(text, "\n", " \n"), strings.TrimSuffix(text, "\n")}
		result[name] = styles[h.rand.IntN(len(styles))]
	}
	return result
}

// release tags a change to the last release, in either repository and under either path.
func (h *history) release() {
	var last files
	if len(h.releases) > 0 {
		last = h.releases[len(h.releases)-1].texts
	}
	repository := h.repositories[h.rand.IntN(2)]
	r := release{at(repository, "v"+strconv.Itoa(len(h.releases))), h.changed(last)}
	r.origin.Path = []string{"old", "new"}[h.rand.IntN(2)]

	replaceSchemas(h.t, filepath.Join(repository, r.origin.Path), h.styled(r.texts))
	gitrepo.Git(h.t, repository, "add", "-A")
	gitrepo.Git(h.t, repository, "commit", "-q", "--allow-empty", "-m", "Release")
	gitrepo.Git(h.t, repository, "tag", r.origin.Revision)
	h.releases = append(h.releases, r)
}

// edit changes the user's files, and may take one from the last release.
func (h *history) edit() {
	h.ours = h.changed(h.ours)
	name := h.name()
	if text := h.releases[len(h.releases)-1].texts[name]; text != "" {
		h.ours[name] = text
	}
	replaceSchemas(h.t, h.dir, h.styled(h.ours))
}

func (h *history) pull(r release) {
	t := h.t
	want, unmerged := gitMerge(t, h.base, h.ours, r.texts)
	if blocking := unmerged["AA"]; len(blocking) > 0 {
		t.Log("refused")
		before := read(t, h.dir)
		wantError(t, pull(h.dir, r.origin), "move them away")
		wantFiles(t, h.dir, before)
		for _, name := range blocking {
			write(t, h.dir, files{name: ""})
			want[name] = r.texts[name]
		}
	}
	for h.rand.IntN(3) == 0 {
		h.interrupt(r.origin)
	}

	result, err := Run(t.Context(), h.dir, r.origin, func(Origin) {})

	check(t, err)
	t.Logf("pulled: %d merged, %d conflicted, %d orphaned", len(result.Merged), len(result.Conflicted), len(result.Orphaned))
	if !slices.Equal(result.Conflicted, unmerged["UU"]) || !slices.Equal(result.Orphaned, unmerged["UD"]) {
		t.Fatalf("conflicted %v and orphaned %v, but git has %v", result.Conflicted, result.Orphaned, unmerged)
	}
	h.base, h.ours = r.texts, resolved(read(t, h.dir))
	if diff := cmp.Diff(resolved(want), h.ours); diff != "" {
		t.Fatal(diff)
	}
}

// interrupt performs some steps of a pull, but not the last.
func (h *history) interrupt(o Origin) {
	dir, err := readDirectory(h.dir)
	check(h.t, err)
	upstream, err := download(h.t.Context(), o, "sha1")
	check(h.t, err)
	p, err := newPlan(h.t.Context(), dir, upstream)
	check(h.t, err)

	h.t.Log("interrupted")
	steps, staged := p.steps(), filepath.Join(h.t.TempDir(), "staged")
	for _, s := range steps[:h.rand.IntN(max(1, len(steps)))] {
		_, err := dir.stage(s, staged)
		check(h.t, err)
		check(h.t, dir.perform(s, staged))
	}
}

// gitMerge returns the merged files, and the names of the unmerged ones by their code in git status.
// Like pull, it follows no renaming, and restores what the user has deleted.
func gitMerge(t *testing.T, base, ours, theirs files) (merged files, unmerged map[string][]string) {
	restored := files{}
	maps.Copy(restored, base)
	maps.Copy(restored, ours)

	repository := publish(t)
	commit := func(message string, texts files) {
		replaceSchemas(t, repository, texts)
		gitrepo.Git(t, repository, "add", "-A")
		gitrepo.Git(t, repository, "commit", "-q", "--allow-empty", "-m", message)
	}
	commit("Base", base)
	commit("Theirs", theirs)
	gitrepo.Git(t, repository, "checkout", "-q", "-b", "ours", "HEAD~")
	commit("Ours", restored)

	merge := exec.Command("git", "-c", "user.name=a", "-c", "user.email=a@b", "merge", "-s", "recursive", "-X", "no-renames", "-")
	merge.Dir = repository
	if out, _ := merge.CombinedOutput(); merge.ProcessState.ExitCode() > 1 {
		t.Fatalf("%s", out)
	}

	unmerged = map[string][]string{}
	for line := range strings.SplitSeq(gitrepo.Git(t, repository, "status", "--porcelain"), "\n") {
		code, name, _ := strings.Cut(line, " ")
		unmerged[code] = append(unmerged[code], name)
	}
	check(t, os.RemoveAll(filepath.Join(repository, ".git")))
	return read(t, repository), unmerged
}

// resolved returns the schemas without their style, and with the user's side of each conflict.
func resolved(texts files) files {
	result := files{}
	for name, text := range texts {
		isTheirs := false
		for line := range strings.Lines(text) {
			switch line = strings.TrimRight(strings.TrimPrefix(line, "\uFEFF"), " \r\n"); {
			case line == "=======" || strings.HasPrefix(line, ">"):
				isTheirs = !isTheirs
			case !isTheirs && !strings.HasPrefix(line, "<"):
				result[name] += line + "\n"
			}
		}
	}
	delete(result, recordName)
	return result
}

func replaceSchemas(t *testing.T, dir string, texts files) {
	check(t, os.MkdirAll(dir, 0o777))
	entries, err := os.ReadDir(dir)
	check(t, err)
	for _, entry := range entries {
		if filepath.Ext(entry.Name()) == ".json" {
			check(t, os.Remove(filepath.Join(dir, entry.Name())))
		}
	}
	write(t, dir, texts)
}
