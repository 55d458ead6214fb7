package limits

import (
	"errors"
	"fmt"
	"go/ast"
	"go/constant"
	"go/parser"
	"go/token"
	"go/types"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// The limits on the page must match the constants that set them. A comment
// after each number names the constant.
func TestConstants(t *testing.T) {
	rows := table(t, "Limit")
	if len(rows) < 15 {
		t.Errorf("the page has only %d limits, want 15 or more", len(rows))
	}

	settings := table(t, "Setting")
	rows["MaxFrame"], rows["MaxElements"] = settings["`MaxFrame`"], settings["`MaxElements`"]

	packages := map[string]*types.Package{}
	for name, row := range rows {
		stated, path, _ := strings.Cut(strings.TrimSuffix(row[0], " -->"), " <!-- ")
		dot := strings.LastIndex(path, ".")
		dir, constantName := path[:dot], path[dot+1:]

		if packages[dir] == nil {
			packages[dir] = declarations(t, dir)
		}
		c, ok := packages[dir].Scope().Lookup(constantName).(*types.Const)
		if !ok {
			t.Errorf("%s: unknown constant %s", name, path)
			continue
		}

		value, _ := constant.Int64Val(constant.ToInt(c.Val()))
		stated, _, _ = strings.Cut(strings.TrimPrefix(stated, "about "), ", or ")
		if forms := written(value); !slices.Contains(forms, stated) {
			t.Errorf("%s: the page has %s, but %s is %s", name, stated, path, forms)
		}
	}
}

// written returns the ways in which the page can write a number.
func written(n int64) []string {
	digits := fmt.Sprint(n)
	for i := len(digits) - 3; i > 0; i -= 3 {
		digits = digits[:i] + "," + digits[i:]
	}

	forms := []string{digits}
	for i, unit := range []string{"KiB", "MiB", "GiB"} {
		if size := int64(1) << (10 * (i + 1)); n%size == 0 {
			forms = append(forms, fmt.Sprintf("%d %s", n/size, unit))
		}
	}
	return forms
}

// declarations type-checks a package far enough to evaluate its constants.
func declarations(t *testing.T, dir string) *types.Package {
	t.Helper()
	fset := token.NewFileSet()
	paths, err := filepath.Glob(filepath.Join("../../..", dir, "*.go"))
	if err != nil || len(paths) == 0 {
		t.Fatalf("%s: no files, %v", dir, err)
	}

	var files []*ast.File
	for _, path := range paths {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		f, err := parser.ParseFile(fset, path, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, f)
	}

	config := types.Config{Importer: mathOnly{}, IgnoreFuncBodies: true, Error: func(error) {}}
	pkg, _ := config.Check(dir, fset, files, nil) // fails because most imports are skipped
	return pkg
}

// mathOnly imports package math with its limits of integers, which the constants
// need, and no other package. It does not read the source of math, because test
// binaries built with -trimpath cannot find it.
type mathOnly struct{}

func (mathOnly) Import(path string) (*types.Package, error) {
	if path != "math" {
		return nil, errors.New("skipped")
	}

	pkg := types.NewPackage(path, path)
	for name, value := range map[string]int64{
		"MaxInt8":   math.MaxInt8,
		"MaxInt16":  math.MaxInt16,
		"MaxInt32":  math.MaxInt32,
		"MaxInt64":  math.MaxInt64,
		"MaxUint8":  math.MaxUint8,
		"MaxUint16": math.MaxUint16,
		"MaxUint32": math.MaxUint32,
	} {
		c := types.NewConst(token.NoPos, pkg, name, types.Typ[types.UntypedInt], constant.MakeInt64(value))
		pkg.Scope().Insert(c)
	}
	pkg.MarkComplete()
	return pkg, nil
}

// table returns the rows of the page's table whose first column has the given
// heading. The keys are the cells of that column.
func table(t *testing.T, heading string) map[string][]string {
	t.Helper()
	page, err := os.ReadFile("../../../docs/reference/limits.md")
	if err != nil {
		t.Fatal(err)
	}

	rows := map[string][]string{}
	inside := false
	for line := range strings.Lines(string(page)) {
		cells := strings.Split(strings.Trim(strings.TrimSpace(line), "|"), "|")
		for i := range cells {
			cells[i] = strings.TrimSpace(cells[i])
		}

		switch {
		case len(cells) < 2:
			inside = false
		case cells[0] == heading:
			inside = true
		case inside && !strings.HasPrefix(cells[0], "--"):
			rows[cells[0]] = cells[1:]
		}
	}

	if len(rows) == 0 {
		t.Fatalf("the page has no table with the heading %s", heading)
	}
	return rows
}
