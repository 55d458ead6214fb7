package pull

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/kgen-go/kgen/internal/text/printable"
)

// Verify is the counterpart of [Run] that neither connects nor writes. It returns an error unless
// the directory already has what is wanted. Any recorded revision passes for "latest".
func Verify(path string, wanted Origin) (*Result, error) {
	dir, err := readDirectory(path)
	if err != nil {
		return nil, err
	}

	old := dir.record.Origin
	switch {
	case !dir.record.exists():
		return nil, fmt.Errorf("%s has no %s", printable.Line(path), recordName)
	case dir.record.pending != "":
		return nil, fmt.Errorf("a pull into %s was interrupted", printable.Line(path))
	case cmp.Or(wanted.From, old.From) != old.From:
		return nil, fmt.Errorf("%s is from another repository, %s", printable.Line(path), old.From)
	case cmp.Or(wanted.Path, old.Path) != old.Path:
		return nil, fmt.Errorf("%s is from the path %s, not %s", printable.Line(path), old.Path, wanted.Path)
	case !slices.Contains([]string{latestRevision, old.Revision, old.Commit}, wanted.Revision):
		return nil, fmt.Errorf("%s has revision %s, not %s", printable.Line(path), old.Revision, wanted.Revision)
	}

	return &Result{Old: old, New: old, Different: dir.differentCopies()}, nil
}
