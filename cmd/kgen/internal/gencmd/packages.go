package gencmd

import (
	"errors"
	"fmt"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/cmd/kgen/internal/base"
	"github.com/kgen-go/kgen/internal/codegen"
	"github.com/kgen-go/kgen/internal/codegen/output"
	"github.com/kgen-go/kgen/internal/gotool/directive"
)

// A packageJob checks or updates one package.
type packageJob struct {
	dir  string   // of the package
	from []string // the folders with the directives and registries that led to the job
	opts *generateOptions
	err  error // why the package cannot be checked

	place string        // of the directive that generates the package, if any
	files []output.File // that a directive has generated in a copy, if it had to run
}

// generateEach checks or updates each package that the patterns in opts match:
// those that directives generate, and those that kgen has generated before. It
// continues after a failure, so each package gets its result.
func generateEach(opts *generateOptions, std base.Stdio) error {
	jobs, err := findJobs(opts.packages, std)
	failures := []error{err}
	found := false
	for _, job := range jobs {
		switch err := job.run(opts, std); {
		case errors.Is(err, base.ErrFound):
			found = true
		case err != nil:
			failures = append(failures, err)
		}
	}
	if err := errors.Join(failures...); err != nil {
		return err
	}
	if found {
		return base.ErrFound
	}
	return nil
}

// run does what opts, the options of the command line, ask for.
func (job *packageJob) run(opts *generateOptions, std base.Stdio) error {
	if job.err != nil {
		return job.err
	}
	own := job.opts
	own.check, own.diff, own.update = opts.check, opts.diff, opts.update
	own.keepStale = own.keepStale || opts.keepStale
	own.report, own.format, own.verbose = opts.report, opts.format, opts.verbose
	own.out, own.forPackage = job.dir, true
	if opts.otherSchemas {
		if err := job.replaceSchemas(opts); err != nil {
			return err
		}
	}
	err := error(nil)
	if job.files != nil {
		err = deliver(own, job.files, std)
	} else {
		err = generate(own, std)
	}
	if errors.Is(err, fs.ErrNotExist) && !opts.otherSchemas && job.place == "" {
		err = fmt.Errorf("%w; to generate from other schemas, pass -schemas", err)
	}
	if err != nil && !errors.Is(err, base.ErrFound) {
		return fmt.Errorf("%s: %w", job.dir, err)
	}
	return err
}

// replaceSchemas makes the job read the schemas in opts. A directive must name the
// schemas that its package is generated from, so it is an error to write them.
func (job *packageJob) replaceSchemas(opts *generateOptions) error {
	switch {
	case job.files != nil:
		return fmt.Errorf("%s: -schemas cannot be used, because its directive runs another program", job.dir)
	case job.place != "" && opts.update:
		return fmt.Errorf("%s: the directive at %s names the schemas: change them there and run go generate", job.dir, job.place)
	}
	job.opts.schemas, job.opts.otherSchemas = nil, true
	return job.opts.flags.Set("schemas", opts.schemas.String())
}

// jobs are the jobs for each package, by the path of its folder without links.
type jobs map[string]*packageJob

// add adds a job, unless the package has one already.
func (all jobs) add(job *packageJob) {
	key := target(absolute(job.dir))
	if other := all[key]; other != nil {
		other.from = append(other.from, job.from...)
		return
	}
	all[key] = job
}

func (all jobs) has(dir string) bool { return all[target(absolute(dir))] != nil }

// findJobs returns the jobs for the packages that patterns match, in order of
// their folders. The error is about packages without a job.
func findJobs(patterns []string, std base.Stdio) ([]*packageJob, error) {
	listing := directive.List(patterns)
	for _, warning := range listing.Warnings {
		fmt.Fprintf(std.Err, "kgen: warning: %s\n", warning)
	}
	all := jobs{}
	all.addPlain(listing.Directives)
	made := map[string]madePackage{}
	for _, dir := range listing.Folders {
		if p, found := readPackage(dir); found {
			made[dir] = p
		}
	}
	failure := errors.Join(listing.Err, all.addIndirect(listing.Directives, made))
	for _, d := range listing.Skipped {
		if namesKgen(&d) {
			fmt.Fprintf(std.Err, "kgen: warning: %s: go generate skips this directive because of a build constraint; for a tag, set GOFLAGS=-tags=TAG\n", d.Place())
		}
	}
	for _, dir := range slices.Sorted(maps.Keys(made)) {
		all.add(made[dir].job())
	}
	sorted := slices.SortedFunc(maps.Values(all), func(a, b *packageJob) int { return strings.Compare(a.dir, b.dir) })
	for _, pattern := range patterns {
		matches := func(dir string) bool { return directive.Matches(pattern, dir) }
		if !slices.ContainsFunc(sorted, func(job *packageJob) bool { return slices.ContainsFunc(job.from, matches) }) {
			failure = errors.Join(failure, fmt.Errorf("%s: no package there was made by kgen", pattern))
		}
	}
	return sorted, failure
}

// addPlain adds a job for each package that a plain directive generates. An
// invalid directive counts for the folder that it is in.
func (all jobs) addPlain(directives []directive.Directive) {
	for _, d := range directives {
		from := filepath.Dir(d.File)
		opts, err := generatesBy(&d)
		if opts == nil && err == nil {
			continue
		}
		job := &packageJob{dir: from, from: []string{from}, opts: opts, err: err, place: d.Place()}
		if opts != nil {
			job.dir = opts.out
		}
		if other := all[target(absolute(job.dir))]; other != nil && other.place != job.place {
			other.err = errors.Join(other.err, err, sameOutput([]string{other.place, job.place}))
			continue
		}
		all.add(job)
	}
}

// A madePackage is a package that kgen has generated before.
type madePackage struct {
	dir       string
	name      string
	arguments []string // with which it was generated
	err       error    // why name or arguments are unknown
}

// job returns the job for a package that no directive generates: it repeats the
// last run.
func (p madePackage) job() *packageJob {
	job := &packageJob{dir: p.dir, from: []string{p.dir}, err: p.err}
	if p.err != nil {
		return job
	}
	if job.opts, job.err = optionsFrom(p.dir, p.arguments); job.err != nil {
		job.err = fmt.Errorf("%s: %w", filepath.Join(p.dir, codegen.RegistryFile), job.err)
		return job
	}
	job.opts.fallback = p.name
	return job
}

// readPackage reads the registry of a folder. It returns false if kgen has not
// generated a package there.
func readPackage(dir string) (p madePackage, found bool) {
	path := filepath.Join(dir, codegen.RegistryFile)
	text, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return p, false
	}
	p.dir = dir
	if err != nil {
		p.err = err
		return p, true
	}
	if !output.IsOwn(codegen.RegistryFile, text) {
		return p, false
	}
	arguments, stamped, err := codegen.StampedArguments(text)
	if err == nil && !stamped {
		err = errors.New("this package is from a kgen that did not record its flags; generate it once with them")
	}
	if err == nil {
		var file, parseErr = parser.ParseFile(token.NewFileSet(), path, text, parser.PackageClauseOnly)
		if err = parseErr; err == nil {
			p.name = file.Name.Name
		}
	}
	if err != nil {
		p.err = fmt.Errorf("%s: %w", path, err)
	}
	p.arguments = arguments
	return p, true
}
