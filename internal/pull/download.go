package pull

import (
	"context"
	"fmt"
	"slices"

	"github.com/kgen-go/kgen/internal/gotool/git"
	"github.com/kgen-go/kgen/internal/schema"
)

// A snapshot has the upstream files of one commit.
type snapshot struct {
	record record
	texts  map[string]string // by name
}

// download fetches the revision of o or, if o has a commit, that commit from the revision's history.
func download(ctx context.Context, o Origin, format git.ObjectFormat) (*snapshot, error) {
	mirror, err := git.NewMirror(o.From, format)
	if err != nil {
		return nil, err
	}
	defer mirror.Remove()

	if o.Commit == "" {
		o.Commit, err = mirror.FetchCommit(ctx, o.Revision)
	} else {
		err = mirror.FetchAncestor(ctx, o.Commit, o.Revision)
	}
	if err != nil {
		return nil, err
	}
	texts, err := schema.Download(ctx, mirror, o.Commit, o.Path)
	if err != nil {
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

// downloadBases fetches the commit of old. It asks the repository at from first, because the
// recorded one may have moved there. It asks by name last, because that can download a whole history.
func downloadBases(ctx context.Context, old Origin, from string) (bases *snapshot, err error) {
	var byHash, byName []Origin
	for _, address := range slices.Compact([]string{from, old.From}) {
		byHash = append(byHash, Origin{From: address, Path: old.Path, Revision: old.Commit})
		byName = append(byName, Origin{From: address, Path: old.Path, Revision: old.Revision, Commit: old.Commit})
	}

	for _, o := range slices.Concat(byHash, byName) {
		bases, err = download(ctx, o, git.FormatOf(old.Commit))
		if err == nil || ctx.Err() != nil {
			break
		}
	}
	return bases, err
}
