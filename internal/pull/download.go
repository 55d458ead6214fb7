package pull

import (
	"context"
	"fmt"

	"github.com/kgen-go/kgen/internal/gotool/git"
	"github.com/kgen-go/kgen/internal/schema"
)

// A snapshot has the upstream files of one commit.
type snapshot struct {
	record record
	texts  map[string]string // by name
}

// download fetches the revision of o.
func download(ctx context.Context, o Origin) (*snapshot, error) {
	mirror, err := git.NewMirror(o.From)
	if err != nil {
		return nil, err
	}
	defer mirror.Remove()

	var texts map[string]string
	if o.Commit, texts, err = schema.Download(ctx, mirror, o.Revision, o.Path); err != nil {
		return nil, err
	}

	sums := map[string]string{}
	for name, text := range texts {
		if !isCopyName(name) {
			return nil, fmt.Errorf("invalid file name %q", name)
		}
		sums[name] = checksum(text)
	}
	return &snapshot{record{Origin: o, sums: sums}, texts}, nil
}

// downloadBases fetches the recorded commit. It asks the repository at from first, because
// the recorded one may have moved there.
func downloadBases(ctx context.Context, r record, from string) (*snapshot, error) {
	bases, err := download(ctx, Origin{From: from, Path: r.Path, Revision: r.Commit})
	if err != nil && from != r.From {
		return downloadBases(ctx, r, r.From)
	}
	return bases, err
}
