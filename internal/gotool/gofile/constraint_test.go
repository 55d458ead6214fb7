package gofile

import (
	"go/build"
	"go/parser"
	"go/token"
	"slices"
	"testing"
)

func FuzzConstraintAgreesWithGoBuild(f *testing.F) {
	for _, header := range []string{
		"",
		"//go:build a\n",
		"\ufeff//go:build a\r\n\r\n",
		"  //go:build a && !b\n\n",
		"/* c */\n//go:build a\n\n",
		"/* c */ //go:build a\n\n",
		"/*\n//go:build a\n*/\n\n",
		"/*/\n//go:build a\n*/\n\n",
		"// +build a\n",
		"// +build a\n\n",
		"// +build a\r\n\r\n",
		"// +build a\n// c\n\n",
		"// +build a\n/* c */\n\n",
		"/* c */\n\n// +build a\n\n",
		"// +build a\n// +build b\n\n",
		"// +build a\n\n// +build b\n",
		"// +build a,!b b\n\n",
		"// +build a\n//go:build b\n\n",
		"package p\n\n//go:build a\n\n//",
	} {
		f.Add([]byte(header + clause))
	}

	f.Fuzz(func(t *testing.T, content []byte) {
		expr := Constraint(content)
		if _, err := parser.ParseFile(token.NewFileSet(), "p.go", content, 0); err != nil {
			return
		}

		for _, tags := range [][]string{nil, {"a"}, {"b"}, {"a", "b"}} {
			want, err := match(build.Context{BuildTags: tags}, "p.go", content)
			got := expr == nil || expr.Eval(func(tag string) bool { return slices.Contains(tags, tag) })
			if err == nil && got != want {
				t.Errorf("Constraint(%q) = %v, which is %t with tags %q, but go/build says %t",
					content, expr, got, tags, want)
			}
		}
	})
}
