package output

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

// Users commit what Below writes, so no byte of it may change.
func TestBelowBytes(t *testing.T) {
	tests := []struct {
		name   string
		file   string
		notice string
		want   string
	}{
		// Plain text, in each kind of comment.
		{"text in Go", "a.go", "Ours\n\n  Indented", "// Ours\n//\n//   Indented\n"},
		{"text in C", "a.c", "Ours\n\nAll", "// Ours\n//\n// All\n"},
		{"text in Lua", "a.lua", "Ours\n\nAll", "-- Ours\n--\n-- All\n"},
		{"text in Python", "a.py", "Ours\n\nAll", "# Ours\n#\n# All\n"},
		{"text in Erlang", "a.erl", "Ours\n\nAll", "%% Ours\n%%\n%% All\n"},
		{"text in Clojure", "a.clj", "Ours\n\nAll", ";; Ours\n;;\n;; All\n"},
		{"text in XML", "a.xml", "Ours\n\nAll", "<!-- Ours -->\n<!--  -->\n<!-- All -->\n"},
		{"outer and trailing space", "a.go", "\n\n Ours \t\nAll \n\n", "// Ours\n// All\n"},
		{"line endings", "a.go", "A\r\nB\rC\n", "// A\n// B\n// C\n"},
		{"empty", "a.go", "", "//\n"},
		{"comment and text", "a.go", "// Ours\nAll", "// // Ours\n// All\n"},
		{"unclosed comment", "a.go", "/* Ours", "// /* Ours\n"},

		// Go comments in Go.
		{"line comments", "a.go", "// Ours\n//All", "// Ours\n//All\n"},
		{"block comment", "a.go", "/*\n * Ours\n */", "/*\n * Ours\n */\n"},
		{"as gofmt formats them", "a.go", "// Ours\n\n\n\n\t// All", "// Ours\n\n// All\n"},

		// Go comments in another language.
		{"line comments in Python", "a.py", "// Ours\n//\n// All", "# Ours\n#\n# All\n"},
		{"block comment in Python", "a.py", "/*\n * Ours\n *\n * All\n */", "# Ours\n#\n# All\n"},
		{"block comment in C", "a.c", "/* Ours */", "// Ours\n"},
		{"paragraphs in Markdown", "a.md", "// Ours\n\n/* All */", "<!-- Ours -->\n<!--  -->\n<!-- All -->\n"},
		{"directive in Python", "a.py", "// Ours\n//go:generate x", "# Ours\n"},

		// Directives.
		{"go generate", "a.go", "//go:generate x", "// //go:generate x\n"},
		{"go generate in a block", "a.go", "/*\n//go:generate x\n*/", "/*\n// //go:generate x\n*/\n"},
		{"go generate as text", "a.go", "go:generate x", "// go:generate x\n"},
		{"recorded flags", "a.go", "//kgen:generate -only A", "// //kgen:generate -only A\n"},
		{"line directive", "a.go", "//line a.go:1", "// //line a.go:1\n"},
		{"line directive as a block", "a.go", "/*line a.go:1*/", "/* line a.go:1*/\n"},
		{"directive after a block", "a.go", "/* Ours */ //go:noinline", "/* Ours */ // //go:noinline\n"},
		{"directive of another tool", "a.go", "//nolint:all", "//nolint:all\n"},

		// Build constraints.
		{"constraint", "a.go", "//go:build a", "//go:build a\n"},
		{"old constraint", "a.go", "// +build a", "//go:build a\n// +build a\n"},
		{"constraint as text", "a.go", "Ours\n//go:build a", "// Ours\n// //go:build a\n"},
		{"old constraint as text", "a.go", "+build a", "// + build a\n"},
		{"old constraint as text in C", "a.c", "+build a+build", "// + build a+build\n"},
		{"old constraint as text in Python", "a.py", "+build a", "# +build a\n"},
		{"constraint in a block", "a.go", "/*\n//go:build a\n// +build a\n*/", "/*\n// //go:build a\n// // +build a\n*/\n"},
		{"address", "a.go", "// oss+build@example.com", "// oss+ build@example.com\n"},
		{"address after a block", "a.go", "/* Ours */\n// oss+build@example.com", "/* Ours */\n// oss+build@example.com\n"},
		{"address in C", "a.c", "oss+build@example.com", "// oss+build@example.com\n"},

		// Dashes that do no harm.
		{"dashes in Go", "a.go", "----- -->", "// ----- -->\n"},
		{"dashes in HTML", "a.html", "-----", "<!-- ----- -->\n"},
		{"dashes in Markdown", "a.md", "A -- B <!-- C", "<!-- A -- B <!-- C -->\n"},
		{"single dashes in XML", "a.xml", "- 2020-2026 -", "<!-- - 2020-2026 - -->\n"},
		{"reopened comment in HTML", "a.html", "A --> <!-- B", "<!-- A --> <!-- B -->\n"},
		{"reopened comment in XML", "a.xml", "A --> <!-- B", "<!-- A --> <!-- B -->\n"},
	}

	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			got := Below(test.notice, test.file, []byte("content\n"))

			if diff := cmp.Diff(test.want+"\ncontent\n", string(got)); diff != "" {
				t.Errorf("Below(%q, %q) (-want +got):\n%s", test.notice, test.file, diff)
			}
		})
	}
}
