package upgrade

import (
	"slices"

	"github.com/kgen-go/kgen/internal/compare"
)

// A Level is a semantic version bump.
type Level string

const (
	Major Level = "major"
	Minor Level = "minor"
	Patch Level = "patch"
)

// Advise returns the version bump for a module that publishes the package, and the reason.
func Advise(diffs []compare.Difference) (level Level, why string) {
	worst := compare.Descriptive
	for _, d := range diffs {
		if d.Class.AtLeast(worst) {
			worst = d.Class
		}
	}

	switch worst {
	case compare.Wire:
		return Major, "programs with the old and the new code encode or read some messages differently, in a version that both support"
	case compare.Drops:
		return Major, "messages, versions or tags were removed"
	case compare.Source:
		return Major, "code that uses the package may no longer compile, or may behave differently"
	case compare.Added:
		if slices.ContainsFunc(diffs, func(d compare.Difference) bool { return d.GoDefault != "" }) {
			return Minor, "there are only additions, but struct literals must set the new fields with non-zero defaults"
		}
		return Minor, "there are additions, but no other changes"
	}
	return Patch, "the encodings and the exported names are the same"
}
