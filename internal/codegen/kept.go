package codegen

import (
	"cmp"
	"fmt"
	"go/parser"
	"go/token"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kgen-go/kgen/internal/codegen/output"
	"github.com/kgen-go/kgen/internal/gotool/gofile"
	"github.com/kgen-go/kgen/internal/text/phrase"
	"github.com/kgen-go/kgen/internal/text/printable"
)

// Kept holds the stale files that -keep-stale leaves in a package, and what they declare.
type Kept struct {
	old   []output.File // all old files
	files []output.File // the stale ones
	code  *userCode
}

// ParseKept parses the old files of package pkg that the new files do not replace.
func ParseKept(pkg string, old, files []output.File) Kept {
	stale := without(old, files)
	return Kept{old: old, files: stale, code: parseUserCode(pkg, "", stale, "")}
}

// Check returns an error if the stale files cannot be in one package with the new files.
func (k Kept) Check(files []output.File) error {
	return cmp.Or(checkNoMixture(k.files, files), k.checkNames(files), k.checkPackage(files), k.checkGeneration())
}

// checkNames returns an error if a stale file declares the same name as a new one, as it does if -file changes.
func (k Kept) checkNames(files []output.File) error {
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

// checkPackage returns an error if a stale codec has the old name of the package, or imports
// another copy of the runtime, as it does if -standalone changes.
func (k Kept) checkPackage(files []output.File) error {
	i := slices.IndexFunc(files, func(f output.File) bool { return generationLine.Match(f.Content) })
	if i < 0 {
		return nil // there is no codec
	}
	name, runtime := packageOf(files[i]), runtimeOf(files[i])

	isInOther := func(f output.File) bool { return hasCodec(f) && packageOf(f) != name }
	importsOther := func(f output.File) bool { return hasCodec(f) && runtimeOf(f) != runtime }
	return cmp.Or(
		k.refuse(isInOther, "would not be in package "+name),
		k.refuse(importsOther, "would not import "+runtime),
	)
}

// codecImport matches the import of package codec, and captures the path of its kwire.
var codecImport = regexp.MustCompile(`"([^"\s]+/kwire)/codec"`)

// runtimeOf returns the import path of the kwire that the codec in f uses, or "" if f has no codec.
func runtimeOf(f output.File) string {
	match := codecImport.FindSubmatch(f.Content)
	if match == nil {
		return ""
	}
	return string(match[1])
}

// packageOf returns the name in the package clause of f, or "" if it has none.
func packageOf(f output.File) string {
	parsed, err := parser.ParseFile(token.NewFileSet(), f.Name, f.Content, parser.PackageClauseOnly)
	if err != nil {
		return ""
	}
	return parsed.Name.Name
}

// oldestGeneration is the number of the oldest constant, such as Generation9, that package codec has.
const oldestGeneration = 9

// generationLine matches the line with which a registry refers to such a constant.
var generationLine = regexp.MustCompile(`(?m)^const _ = codec\.Generation(\d+)`)

// checkGeneration returns an error if a stale file has a codec that the runtime no longer supports.
// Only the registry names the generation, so this must stop the run that would replace it.
func (k Kept) checkGeneration() error {
	if !slices.ContainsFunc(k.old, isUnsupportedRegistry) {
		return nil
	}
	return k.refuse(hasCodec, "would not compile with this version of kgen")
}

func hasCodec(f output.File) bool { return runtimeOf(f) != "" }

func isUnsupportedRegistry(f output.File) bool {
	match := generationLine.FindSubmatch(f.Content)
	if match == nil {
		return false
	}
	generation, _ := strconv.Atoi(string(match[1]))
	return generation < oldestGeneration
}

// refuse returns an error that names the stale Go files for which isBroken is true, or nil if there are none.
func (k Kept) refuse(isBroken func(output.File) bool, problem string) error {
	var names []string
	for _, f := range k.files {
		if gofile.IsSource(f.Name) && isBroken(f) {
			names = append(names, f.Name)
		}
	}
	if len(names) == 0 {
		return nil
	}
	return fmt.Errorf("-keep-stale would keep %s, which %s; generate those messages once more, or delete their files",
		printable.Line(phrase.And(names)), problem)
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
