package gencmd

// This file runs a round: a list of required directives and optional make targets that
// survey_indirect.go has chosen. For the optional "make fetch" and then the required "make gen":
//
//	make fetch   make gen   outcome
//	succeeds     succeeds   completed: the generated files become jobs (survey_results.go)
//	fails        not run    spoiled: kgen warns, and adds no job
//	succeeds     fails      spoiled too, because fetch may be to blame
//
// A round without optional targets is never spoiled. It completes, and its failures are among its results.

import (
	"context"
	"slices"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/internal/codegen"
	"github.com/kgen-go/kgen/internal/codegen/output"
	"github.com/kgen-go/kgen/internal/gotool/replica"
	"github.com/kgen-go/kgen/internal/text/printable"
)

// An outcome says how a round of directives has ended.
type outcome int

const (
	completed   outcome = iota // all have had their turn, although required ones may have failed
	spoiled                    // an optional target has failed, or may have made kgen fail
	interrupted                // a signal has arrived
)

// runRound runs directives in the replica of r. Their results count only if the round completes.
func (s *survey) runRound(ctx context.Context, r *repository, round []*candidate) outcome {
	result := s.tryInReplica(ctx, r, round)
	if result == completed {
		s.acceptResults(r, round)
	}
	return result
}

// tryInReplica runs the directives in order, and stores the results in each candidate. It adds no jobs.
// If the replica cannot be created, each directive fails with that error.
func (s *survey) tryInReplica(ctx context.Context, r *repository, round []*candidate) outcome {
	var replicaErr error
	if r.replica == nil && len(round) > 0 {
		r.replica, replicaErr = replica.New(ctx, r.root, isRegistry)
	}

	for i, c := range round {
		earlier := round[:i]

		c.generated, c.err = nil, replicaErr // in a retry, these still refer to the discarded replica
		if replicaErr == nil && !slices.ContainsFunc(earlier, c.isTwinOf) {
			s.announce(c)
			c.runIn(ctx, r.replica)
		}

		if ctx.Err() != nil {
			return interrupted
		}
		if c.err != nil && c.failureSpoilsRound(earlier) {
			s.warnFailure(c, c.err)
			return spoiled
		}
	}
	return completed
}

// runIn runs c in a replica, and stores the results in c.
func (c *candidate) runIn(ctx context.Context, r *replica.Replica) {
	c.generated, c.err = r.Run(ctx, &c.Directive)
	c.idle = c.err == nil && len(c.generated) == 0
}

// isRegistry tells a replica how to recognize the registry.go of a generated package.
func isRegistry(name string, content []byte) bool {
	return codegen.IsRegistry(output.File{Name: name, Content: content})
}

// isTwinOf reports whether running other also runs c. go generate -run selects by text,
// so if a file has "make gen" twice, both lines run at once.
func (c *candidate) isTwinOf(other *candidate) bool {
	return other.File == c.File && other.Text == c.Text
}

// isOptional reports whether c, which must be in a round, is one of its optional targets.
func (c *candidate) isOptional() bool { return !c.isRequired() }

// failureSpoilsRound reports whether an optional target is to blame for c.err: either c itself,
// or perhaps one that ran earlier.
//
// A pipe can hide the failure of an optional target until kgen runs. A replica lacks the directories
// beside the repository, so "cat ../kafka/Fetch.json | tee schemas/Fetch.json" empties that schema.
func (c *candidate) failureSpoilsRound(earlier []*candidate) bool {
	kgenMayHaveFailed := c.mayRunKgen() || isKgenFailure(c.err)
	followsOptional := slices.ContainsFunc(earlier, (*candidate).isOptional)
	return c.isOptional() || (kgenMayHaveFailed && followsOptional)
}

func (s *survey) announce(c *candidate) {
	if s.format != base.FormatJSON { // keep the output valid JSON Lines
		notef(s.std, "kgen: %s: running in a copy of the repository: %s", c.Pos(), printable.Line(c.Command()))
	}
}
