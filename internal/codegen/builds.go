package codegen

// This file finds output that the go command would reject, or include only in some builds.

import (
	"bytes"
	"fmt"
	"maps"
	"path"
	"slices"

	"github.com/kgen-go/kgen/internal/codegen/output"
	"github.com/kgen-go/kgen/internal/gotool/gofile"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/schema"
)

// IDs of the rules for the generated package.
const (
	ClashRule   = "go-name-clash"
	PartialRule = "go-partial-build" // some builds lack a part of the package
)

// checkGoFiles returns an error if the go command would reject one of the files.
func checkGoFiles(files []output.File) error {
	for _, f := range files {
		if !gofile.IsSource(f.Name) {
			continue
		}
		if err := gofile.Check(f.Name, f.Content); err != nil {
			return fmt.Errorf("the go command would reject %q: %w; see -file, -license and -templates", f.Name, err)
		}
	}
	return nil
}

// omissions warns about what the package lacks although no flag asks for that.
func (cfg Config) omissions(unpruned *model.Set, files []output.File) []schema.Diagnostic {
	var warnings []schema.Diagnostic
	warn := func(path, rule, message string) {
		warnings = append(warnings, schema.Diagnostic{Path: path, Rule: rule, Message: message, Warning: true})
	}
	if cfg.File != "" && gofile.HasPlatformSuffix(cfg.File) {
		warn(path.Join(cfg.Dir, cfg.File), PartialRule, "the suffix of this name limits the package to some platforms; change -file")
	}
	hasSplitRequest := func(f output.File) bool { return bytes.Contains(f.Content, []byte("\nfunc SplitRequest(")) }
	if len(unpruned.Unparsed) > 0 && slices.ContainsFunc(files, hasSplitRequest) {
		for _, file := range unpruned.Unparsed {
			warn(file.Path, model.SelectionRule, "this omitted schema does not parse, so SplitRequest may lack its API; run kgen lint")
		}
	}
	return warnings
}

// CheckKept returns an error if the package would not compile with the stale files among the old
// ones, because they declare the same names as the new ones. That happens if the layout changes.
func CheckKept(pkg string, old, files []output.File) error {
	stale := parseUserCode(pkg, "", without(old, files), "")
	clashing := map[string]bool{}
	for _, f := range stale.parseAffected(files) {
		condition := f.condition()
		for name := range f.declarations() {
			// Files with different conditions, such as wire_js.go and wire_linux.go, may never meet.
			if d := stale.declared[name]; d != nil && (d.condition == condition || d.condition == "" || condition == "") {
				clashing[d.path] = true
			}
		}
	}
	if len(clashing) == 0 {
		return nil
	}
	return fmt.Errorf("-keep-stale would keep %s, which declares the same names as the new code; regenerate once without the flag",
		slices.Min(slices.Collect(maps.Keys(clashing))))
}
