package gencmd

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/cmd/internal/load"
	"github.com/kgen-go/kgen/cmd/kgen/internal/recipe"
	"github.com/kgen-go/kgen/internal/codegen/output"
)

func TestChooseRecordedFlags(t *testing.T) {
	// A package moves from one directory of schemas to an identical one, inside or outside the repository.
	type move struct{ from, to string }
	inside, outside := move{"../old", "../new"}, move{"../../old", "../../new"}

	for name, test := range map[string]struct {
		job        packageJob
		mode       mode
		goGenerate bool

		keepsInside, keepsOutside bool // the package still records the old path
	}{
		"written by hand": {
			job: packageJob{origin: fromCommandLine},
		},
		"written by go generate": {
			job:          packageJob{origin: fromCommandLine},
			goGenerate:   true,
			keepsOutside: true,
		},
		"one directory is checked": {
			job:          packageJob{origin: fromCommandLine},
			mode:         mode{check: true},
			keepsInside:  true,
			keepsOutside: true,
		},
		"one directory is diffed": {
			job:          packageJob{origin: fromCommandLine},
			mode:         mode{diff: true},
			keepsInside:  true,
			keepsOutside: true,
		},
		"directive is checked": {
			job:          packageJob{origin: fromDirective},
			mode:         mode{check: true},
			keepsOutside: true,
		},
		"directive is updated": {
			job:          packageJob{origin: fromDirective},
			mode:         mode{update: true},
			keepsOutside: true,
		},
		"updated from the registry": {
			job:          packageJob{origin: fromRegistry},
			mode:         mode{update: true},
			keepsInside:  true,
			keepsOutside: true,
		},
		"updated with other schemas": {
			job:  packageJob{origin: fromRegistry, otherSchemas: true},
			mode: mode{update: true},
		},
	} {
		t.Run(name, func(t *testing.T) {
			setUnderGoGenerate(t, test.goGenerate)
			for move, keeps := range map[move]bool{inside: test.keepsInside, outside: test.keepsOutside} {
				enterRepository(t)
				_, old := generateWire(t, move.from)
				apply(t, "wire", old, nil)
				job := test.job
				var files []output.File
				job.recipe, files = generateWire(t, move.to)
				want := move.to
				if keeps {
					want = move.from
				}

				got, _ := recipe.RegistryIn(job.chooseRecordedFlags(files, test.mode)).Args()

				if diff := cmp.Diff([]string{"-schemas", want}, got); diff != "" {
					t.Errorf("recorded flags after the move to %s (-want +got):\n%s", move.to, diff)
				}
			}
		})
	}
}

// enterRepository changes to a new repository. The directories old and new, both in it
// and beside it, have the same schema.
func enterRepository(t *testing.T) {
	const note = `{"type": "data", "name": "Note", "validVersions": "0", "flexibleVersions": "none", "fields": []}`
	tree := fstest.MapFS{
		"old/Note.json":      {Data: []byte(note)},
		"new/Note.json":      {Data: []byte(note)},
		"repo/old/Note.json": {Data: []byte(note)},
		"repo/new/Note.json": {Data: []byte(note)},
		"repo/.git/HEAD":     {},
		"repo/go.mod":        {Data: []byte("module example.com/app\n")},
		"repo/wire/doc.go":   {Data: []byte("package wire\n")},
	}

	dir := t.TempDir()
	if err := os.CopyFS(dir, tree); err != nil {
		t.Fatal(err)
	}
	t.Chdir(filepath.Join(dir, "repo"))
}

// generateWire generates the package wire in memory. The path of the schemas is relative to it.
func generateWire(t *testing.T, schemas string) (*recipe.Recipe, []output.File) {
	t.Helper()
	r, err := recipe.Parse("wire", []string{"-schemas", schemas}, nil)
	if err != nil {
		t.Fatal(err)
	}

	result, err := r.Generate(recipe.Log{To: io.Discard, Format: base.FormatText})
	if err != nil {
		t.Fatal(err)
	}
	return r, result.Files
}

// A second read would hang at a named pipe, and its failure could hide a dropped version.
func TestCheckReadsEachSchemaOnce(t *testing.T) {
	for name, test := range map[string]struct {
		valid string // the package was generated from the versions 0-1
		mode  mode
		want  error
	}{
		"up_to_date":       {valid: "0-1", mode: mode{check: true}},
		"newer_in_report":  {valid: "0-2", mode: mode{check: true, report: base.FormatText}},
		"dropped":          {valid: "1", mode: mode{check: true}, want: base.ErrFound},
		"dropped_in_diff":  {valid: "1", mode: mode{diff: true}, want: base.ErrFound},
		"both_in_a_report": {valid: "1-2", mode: mode{check: true, report: base.FormatText}, want: base.ErrFound},
	} {
		t.Run(name, func(t *testing.T) {
			setUnderGoGenerate(t, false)
			enterRepository(t)
			r, err := recipe.Parse("wire", []string{"-schemas", "embedded:own", "-versions", "Job=0-1"}, nil)
			if err != nil {
				t.Fatal(err)
			}
			job := packageJob{dir: "wire", origin: fromDirective, recipe: r}
			std := base.Stdio{Out: io.Discard, Err: io.Discard}
			embedJob(t, "0-1")
			if err := job.generate(mode{update: true, format: base.FormatText}, std); err != nil {
				t.Fatal(err)
			}
			opened := embedJob(t, test.valid)
			test.mode.format = base.FormatText

			err = job.generate(test.mode, std)

			if got := opened["own/Job.json"]; got != 1 || !errors.Is(err, test.want) {
				t.Errorf("got %d reads and error %v, want 1 read and error %v", got, err, test.want)
			}
		})
	}
}

// embedJob replaces the built-in schemas with the set "own". The result counts how often each file is opened.
func embedJob(t *testing.T, validVersions string) map[string]int {
	text := `{"type": "data", "name": "Job", "validVersions": "` + validVersions + `", "flexibleVersions": "none", "fields": []}`
	counter := openCounter{
		files:  fstest.MapFS{"own/Job.json": {Data: []byte(text)}},
		opened: map[string]int{},
	}

	original := load.BuiltIn
	t.Cleanup(func() { load.BuiltIn = original })
	load.BuiltIn = counter
	return counter.opened
}

type openCounter struct {
	files  fs.FS
	opened map[string]int
}

func (c openCounter) Open(name string) (fs.File, error) {
	c.opened[name]++
	return c.files.Open(name)
}

// Stat keeps [fs.Stat] from opening the file.
func (c openCounter) Stat(name string) (fs.FileInfo, error) { return fs.Stat(c.files, name) }

func TestStaleFilePolicy(t *testing.T) {
	// The values of want.
	const (
		intact      = "intact"
		placeholder = "placeholder"
		removed     = "removed"
	)

	for name, test := range map[string]struct {
		keepStale, goGenerate, soleWriter bool

		want [2]string // the state of a stale file after a first and a second run
	}{
		"by hand":                      {want: [2]string{removed, removed}},
		"by hand with keep-stale":      {keepStale: true, want: [2]string{intact, intact}},
		"go generate with keep-stale":  {keepStale: true, goGenerate: true, soleWriter: true, want: [2]string{intact, intact}},
		"go generate with one writer":  {goGenerate: true, soleWriter: true, want: [2]string{placeholder, removed}},
		"go generate with two writers": {goGenerate: true, want: [2]string{placeholder, placeholder}},
	} {
		t.Run(name, func(t *testing.T) {
			setUnderGoGenerate(t, test.goGenerate)
			dir := t.TempDir()
			current, stale := generatedFile("current.go"), generatedFile("stale.go")
			apply(t, dir, []output.File{current, stale}, nil)
			job := packageJob{soleWriter: test.soleWriter}

			var got [2]string
			for run := range got {
				apply(t, dir, []output.File{current}, job.staleFilePolicy(mode{keepStale: test.keepStale}))

				switch content, err := os.ReadFile(filepath.Join(dir, stale.Name)); {
				case err != nil:
					got[run] = removed
				case output.IsEmptied(content):
					got[run] = placeholder
				default:
					got[run] = intact
				}
			}

			if got != test.want {
				t.Errorf("the stale file is %v, want %v", got, test.want)
			}
		})
	}
}

func generatedFile(name string) output.File {
	header, _ := output.Header(name)
	return output.File{Name: name, Content: []byte(header + "\n\npackage wire\n")}
}

func apply(t *testing.T, dir string, files []output.File, policy func(*output.Plan)) {
	t.Helper()
	if _, err := output.Apply(t.Context(), dir, files, policy); err != nil {
		t.Fatal(err)
	}
}

// setUnderGoGenerate sets or clears the variable by which kgen recognizes go generate.
func setUnderGoGenerate(t *testing.T, under bool) {
	t.Setenv("GOFILE", "")
	if under {
		t.Setenv("GOFILE", "doc.go")
	}
}
