// Package pull copies schemas from a git repository into a directory, and merges later
// revisions with the user's edits.
//
// A "copy" is a file that an earlier pull has written, and its "base" is the text that it had
// upstream. The "record" lists the copies. All other files in the directory are the user's own.
package pull

import (
	"cmp"
	"context"
	"fmt"

	"github.com/kgen-go/kgen/internal/schema"
)

const kafkaRepository = "https://github.com/apache/kafka.git"

// A Result describes a completed pull. Each list has sorted file names.
type Result struct {
	Old, New Origin // Old is zero after the first pull
	Skipped  string // the latest release, if the directory was already past it

	Added, Changed, Removed []string // copies without edits
	Merged, Conflicted      []string // edited copies that upstream has changed
	Orphaned                []string // edited copies that upstream has removed; now the user's own
}

// Run updates the directory at path to the wanted revision. From and Path default to the
// recorded ones, or Kafka's. It calls announce before it uses the network, and writes
// nothing until it knows the new content of every file.
func Run(ctx context.Context, path string, wanted Origin, announce func(Origin)) (*Result, error) {
	dir, err := readDirectory(path)
	if err != nil {
		return nil, err
	}
	if err := checkResolved(dir); err != nil {
		return nil, err
	}

	old := dir.record.Origin
	wanted.From = cmp.Or(wanted.From, old.From, kafkaRepository)
	wanted.Path = cmp.Or(wanted.Path, old.Path, schema.DefaultDownloadDir)
	if err := wanted.check(); err != nil {
		return nil, err
	}

	announce(wanted)
	var skipped string
	if wanted.Revision == "latest" {
		if wanted.Revision, skipped, err = resolveLatest(ctx, wanted.From, old.Revision); err != nil {
			return nil, err
		}
	}
	upstream, err := download(ctx, wanted)
	if err != nil {
		return nil, fmt.Errorf("cannot pull %s from %s: %w", wanted.Revision, wanted.From, err)
	}

	p, err := newPlan(ctx, dir, upstream)
	if err != nil {
		return nil, err
	}
	if err := p.apply(ctx); err != nil {
		return nil, err
	}
	p.result.Skipped = skipped
	return &p.result, nil
}
