package git

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
)

// A Side is one of the three texts of a merge. Its label follows the conflict marker.
type Side struct{ Label, Text string }

// maxConflicts is the highest exit code by which git merge-file counts conflicts.
const maxConflicts = 127

// MergeFile applies the changes from base to theirs to ours. Unless the merge is clean, the text has conflict markers.
func MergeFile(ctx context.Context, ours, base, theirs Side) (string, error) {
	dir, err := os.MkdirTemp("", "kgen-merge-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(dir)
	for name, side := range map[string]Side{"ours": ours, "base": base, "theirs": theirs} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(side.Text), 0o600); err != nil {
			return "", err
		}
	}

	out, err := At(dir).command(ctx, "merge-file", "--stdout",
		"-L", ours.Label, "-L", base.Label, "-L", theirs.Label, "ours", "base", "theirs").Output()
	var exit *exec.ExitError
	if !errors.As(err, &exit) {
		return string(out), err
	}

	// On Windows, a killed process exits with 1 too.
	hasConflicts := exit.ExitCode() > 0 && exit.ExitCode() <= maxConflicts && len(out) > 0
	if !hasConflicts {
		return "", failure(exit.Stderr, err)
	}
	return string(out), nil
}
