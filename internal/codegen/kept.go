package codegen

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/codegen/output"
	"github.com/kgen-go/kgen/internal/text/printable"
)

// Kept holds the stale files that -keep-stale leaves in a package, and what they declare.
type Kept struct {
	files []output.File
	code  *userCode
}

// ParseKept parses the old files of package pkg that the new files do not replace.
func ParseKept(pkg string, old, files []output.File) Kept {
	stale := without(old, files)
	return Kept{files: stale, code: parseUserCode(pkg, "", stale, "")}
}

// Check returns an error if a stale file declares the same name as one of the new files,
// as it does if -file changes, or if only one of the two is from -templates-only.
func (k Kept) Check(files []output.File) error {
	if err := checkNoMixture(k.files, files); err != nil {
		return err
	}

	affected := k.code.parseAffected(files)
	for _, i := range slices.Sorted(maps.Keys(affected)) {
		condition := affected[i].condition()
		for _, name := range slices.Sorted(maps.Keys(affected[i].declarations())) {
			if d := k.code.declared[name]; d != nil && buildTogether(d.condition, condition) {
				return fmt.Errorf("-keep-stale would keep %s, which declares the same names as the new code; "+
					"regenerate once without the flag", printable.Line(d.path))
			}
		}
	}
	return nil
}

// WithoutJSON returns the names of the stale files whose structs have no UnmarshalJSON.
// The methods of -json are in a shared file, which covers only the current messages.
func (k Kept) WithoutJSON() []string {
	names := map[string]bool{}
	for name, d := range k.code.declared {
		typ, isStruct := strings.CutSuffix(name, ".SetDefaults")
		if isStruct && k.code.declared[typ+".UnmarshalJSON"] == nil {
			names[d.path] = true
		}
	}
	return slices.Sorted(maps.Keys(names))
}

// buildTogether reports whether some build is certain to have files with both conditions.
// Files with different conditions, such as wire_js.go and wire_linux.go, may never meet.
func buildTogether(a, b string) bool { return a == b || a == "" || b == "" }
