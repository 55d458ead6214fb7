package load

import (
	"fmt"
	"slices"

	"github.com/kgen-go/kgen/internal/codegen/output"
)

// isEmpty reports whether p has no package to check.
func (p *Program) isEmpty() bool { return len(p.Packages)+len(p.ErrorsOnly) == 0 }

// findTemplatesOnly returns the path of a matching package that has the output of -templates-only, or "".
func findTemplatesOnly(packages []*listedPackage) string {
	for _, p := range packages {
		if p.DepOnly {
			continue
		}
		if files, _ := output.ReadOwn(p.Dir); slices.ContainsFunc(files, output.IsTemplatesOnly) {
			return trimVariant(p.ImportPath)
		}
	}
	return ""
}

// rejectTemplatesOnly returns an error if all generated code in programs is from -templates-only.
// No rule applies to such code, and success would suggest that it was checked.
func rejectTemplatesOnly(programs []*Program) error {
	if slices.ContainsFunc(programs, func(p *Program) bool { return !p.isEmpty() }) {
		return nil
	}
	for _, p := range programs {
		if p.templatesOnly != "" {
			return fmt.Errorf("nothing to check: %s was generated with -templates-only, and vet knows only kgen's own code", p.templatesOnly)
		}
	}
	return nil
}
