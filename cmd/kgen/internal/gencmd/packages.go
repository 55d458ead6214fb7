package gencmd

import (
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

	step  *step         // the directive that generates the package; nil if opts are the recorded flags
	files []output.File // the output, if known: that of a directive run in a copy, or the standalone runtime
}

// generateEach checks or updates each package that the patterns in opts select. It
// continues after a failure, so that every package gets a result.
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
	var found error
	for _, job := range jobs {
		err := job.run(opts, std)
		stale := errors.Is(err, base.ErrFound)
		s.warnUnverified(job, stale || opts.update)
		if stale {
			found = err
		} else {
			errs = append(errs, err)
		}
	}
	if err := errors.Join(errs...); err != nil {
		return err
	}
	return found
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
