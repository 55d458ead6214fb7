package gencmd

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"

	"github.com/kgen-go/kgen/cmd/kgen/internal/base"
	"github.com/kgen-go/kgen/internal/codegen/output"
)

// A packageJob checks or updates one generated package.
type packageJob struct {
	dir   string
	opts  *generateOptions // the package's own flags
	err   error            // why the package cannot be generated
	named bool             // selected by name rather than by a wildcard
	stale bool             // set by runJobs if the package is out of date or its schemas have errors

	step  *step         // the directive that generates the package; nil if opts are the recorded flags
	files []output.File // the output, if known: that of a directive run in a copy, or the standalone runtime
}

// generateEach checks or updates each package that the patterns in opts select.
func generateEach(opts *generateOptions, std base.Stdio) error {
	s, err := surveyPackages(opts.packages, std)
	if err != nil {
		return err
	}
	jobs := s.sortedJobs()
	errs := s.errs
	if opts.otherSchemas {
		jobs, err = replaceSchemas(jobs, opts, std)
		errs = append(errs, err)
	}
	result := runJobs(jobs, opts, std, errs...)
	for _, job := range jobs {
		s.warnUnverified(job, job.stale || opts.update)
	}
	return result
}

// runJobs runs every job, even after a failure. It returns the failures, starting with
// the earlier ones in errs. If there are none but a package is stale, it returns [base.ErrFound].
func runJobs(jobs []*packageJob, cmdline *generateOptions, std base.Stdio, errs ...error) error {
	var found error
	for _, job := range jobs {
		err := job.run(cmdline, std)
		job.stale = errors.Is(err, base.ErrFound)
		if job.stale {
			found = err
		} else {
			errs = append(errs, err)
		}
	}
	return cmp.Or(errors.Join(errs...), found)
}

// run applies the mode on the command line to the package.
func (job *packageJob) run(cmdline *generateOptions, std base.Stdio) error {
	if job.err != nil {
		return job.err
	}
	opts := job.opts
	opts.check, opts.diff, opts.update = cmdline.check, cmdline.diff, cmdline.update
	opts.report, opts.format, opts.verbose = cmdline.report, cmdline.format, cmdline.verbose
	opts.keepStale = opts.keepStale || cmdline.keepStale
	opts.out = job.dir
	opts.forPackage = true
	opts.forRuntime = job.isRuntime()

	var err error
	if job.files != nil {
		err = deliver(opts, job.files, std)
	} else {
		err = generate(opts, std)
	}
	switch {
	case err == nil || errors.Is(err, base.ErrFound):
		return err
	case errors.Is(err, fs.ErrNotExist) && !opts.otherSchemas && job.step == nil:
		return fmt.Errorf("%s: %w; to generate from other schemas, pass -schemas", job.dir, err)
	}
	return fmt.Errorf("%s: %w", job.dir, err)
}
