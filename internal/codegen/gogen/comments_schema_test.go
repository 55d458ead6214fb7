package gogen

import (
	"fmt"
	"go/ast"
	"go/build/constraint"
	"go/format"
	"go/parser"
	"go/token"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/tools/txtar"

	"github.com/kgen-go/kgen/internal/codegen/gogen/godoc"
	"github.com/kgen-go/kgen/internal/testing/modeltest"
	"github.com/kgen-go/kgen/internal/testing/randomschema"
)

// commentPositions has each position of a comment in commentedSchema.
var commentPositions = []struct {
	placeholder string
	declaration string // the type or field that gets the comment
}{
	{"ABOVE_BRACE", "Job"},
	{"BETWEEN_KEYS", "Job"},
	{"ON_FIELD", "Steps"},
	{"AFTER_NESTED", "JobStep"},
	{"AFTER_FIELDS", "Job"},
	{"ON_COMMON", "JobPart"},
}

const commentedSchema = `// Job is work.
ABOVE_BRACE
{ "type": "data", "name": "Job",
  BETWEEN_KEYS
  "validVersions": "0", "flexibleVersions": "none",
  "fields": [
    ON_FIELD
    { "name": "Steps", "type": "[]Step", "versions": "0+", "fields": [
      { "name": "Part", "type": "Part", "versions": "0+" }
      AFTER_NESTED
    ]}
    AFTER_FIELDS
  ],
  "commonStructs": [
    ON_COMMON
    { "name": "Part", "versions": "0+", "fields": [{ "name": "Id", "type": "int8", "versions": "0+", "default": 1 }] }
  ]
}`

func TestRandomCommentsArriveWhole(t *testing.T) {
	seed, err := randomschema.Seed()
	if err != nil {
		t.Fatal(err)
	}

	for n := range uint64(300) {
		r := rand.New(rand.NewPCG(seed, n))
		text := commentedSchema
		written := map[string]string{} // by declaration
		for _, p := range commentPositions {
			comment := randomComment(r)
			text = strings.Replace(text, p.placeholder, comment, 1)
			written[p.declaration] += comment
		}

		files := generate(t, modeltest.Set(t, &txtar.Archive{Files: []txtar.File{{Name: "Job.json", Data: []byte(text)}}}), "")
		file := files[slices.IndexFunc(files, func(f File) bool { return f.Name == "job.go" })]

		checkShown(t, file)
		checkUntouchedByTools(t, file)
		docs := docComments(t, file)
		for name, comment := range written {
			checkArrived(t, comment, docs[name])
			if strings.Contains(docs[name], "Deprecated:") && !strings.Contains(comment, "Deprecated:") {
				t.Errorf("%s is deprecated:\n%s", name, docs[name])
			}
			if strings.HasPrefix(name, "Job") && !strings.Contains(docs[name], "\n\n\tfield ") {
				t.Errorf("%s has lost its table:\n%s", name, docs[name])
			}
		}
		if t.Failed() {
			t.Fatalf("schema %d of KGEN_SEED=%d:\n%s", n, seed, text)
		}
	}
}

// Text above the brace needs no name of the message, and still means nothing to Go's tools.
func TestTextAboveBraceIsInert(t *testing.T) {
	const generateLine = "//go:generate false\n" // at the start of a line here, go generate would run it
	const text = generateLine + `//go:build ignore
// +build ignore
//
// +build
//
// export Job
{ "type": "data", "name": "Job", "validVersions": "0", "flexibleVersions": "none", "fields": [] }`

	files := generate(t, modeltest.Set(t, &txtar.Archive{Files: []txtar.File{{Name: "Job.json", Data: []byte(text)}}}), "")
	file := files[slices.IndexFunc(files, func(f File) bool { return f.Name == "job.go" })]

	checkUntouchedByTools(t, file)
	_, got, _ := strings.Cut(docComments(t, file)["Job"], "\n\n")
	want := "\"+build\"\n\nexport Job\n"
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("comment differs (-want +got):\n%s", diff)
	}
}

func TestAnyCommentCanDeprecate(t *testing.T) {
	for _, p := range commentPositions {
		t.Run(p.placeholder, func(t *testing.T) {
			text := strings.Replace(commentedSchema, p.placeholder, "//\n// Deprecated: use Task.", 1)
			for _, other := range commentPositions {
				text = strings.Replace(text, other.placeholder+"\n", "", 1)
			}

			files := generate(t, modeltest.Set(t, &txtar.Archive{Files: []txtar.File{{Name: "Job.json", Data: []byte(text)}}}), "")

			file := files[slices.IndexFunc(files, func(f File) bool { return f.Name == "job.go" })]
			if got := docComments(t, file)[p.declaration]; !strings.Contains("\n\n"+got, "\n\nDeprecated: use Task.") {
				t.Errorf("no paragraph deprecates %s:\n%s", p.declaration, got)
			}
		})
	}
}

const linkDefinition = "[link]: https://example.com"

// randomComment returns comment lines that mix distinct words with all that Go's tools interpret.
func randomComment(r *rand.Rand) string {
	special := []string{
		"-", "-", "-", "*", "+", "•", "1.", "2)", "10.", "0 -", "-1 =", "3:", "Version 2", "Version 3", "Errors:",
		"#", "Deprecated:", "+build", "go:build", "go:generate", "//go:embed", "line x.go:1", "export",
		"{", "}", `\`, "''", "``", "*/", "[link]", "[a]: ftp://b", "\t", "end.", "größe", strings.Repeat("y", godoc.Width),
	}

	var b strings.Builder
	for range r.IntN(10) {
		var words []string
		for i := range []int{0, 1, 2, 3, 5, 25}[r.IntN(6)] {
			if i == 0 && r.IntN(3) > 0 || r.IntN(5) == 0 {
				words = append(words, special[r.IntN(len(special))])
			} else {
				words = append(words, fmt.Sprint("W", r.IntN(1e5)))
			}
		}
		fmt.Fprintf(&b, "//%s\n", strings.Join(words, " "))

		if r.IntN(15) == 0 {
			fmt.Fprintf(&b, "//\n//%s\n//\n", linkDefinition)
		}
	}
	return b.String()
}

// checkUntouchedByTools checks that gofmt leaves a file alone, and that it has no build constraint.
func checkUntouchedByTools(t *testing.T, file File) {
	t.Helper()
	formatted, err := format.Source(file.Content)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(string(file.Content), string(formatted)); diff != "" {
		t.Errorf("gofmt changes the file:\n%s", diff)
	}

	for line := range strings.Lines(string(file.Content)) {
		if constraint.IsPlusBuild(strings.TrimSpace(line)) {
			t.Errorf("build constraint %q", line)
		}
	}
}

// docComments returns the doc comments of a file by the name of their type or field.
func docComments(t *testing.T, file File) map[string]string {
	t.Helper()
	parsed, err := parser.ParseFile(token.NewFileSet(), file.Name, file.Content, parser.ParseComments)
	if err != nil {
		t.Fatal(err)
	}

	docs := map[string]string{}
	for node := range ast.Preorder(parsed) {
		if d, ok := node.(*ast.GenDecl); ok && d.Tok == token.TYPE {
			docs[d.Specs[0].(*ast.TypeSpec).Name.Name] = d.Doc.Text()
		}
		if f, ok := node.(*ast.Field); ok && f.Doc != nil {
			docs[f.Names[0].Name] = f.Doc.Text()
		}
	}
	return docs
}

var (
	anyWord       = regexp.MustCompile(`[\pL\d]+`)
	linkParagraph = regexp.MustCompile(`(?m)^//\s*\[(.*\S.*\n//)*.*\]: .*\n(//.*\S.*\n)*`) // rewrapping can join "[" and "]:"
)

// checkArrived checks that doc has the words of a schema's comment in order, and no heading of
// its own. What may be a link definition can be anywhere.
func checkArrived(t *testing.T, comment, doc string) {
	t.Helper()
	got := anyWord.FindAllString(doc, -1)
	for _, word := range anyWord.FindAllString(comment, -1) {
		if !slices.Contains(got, word) {
			t.Errorf("%q is missing from:\n%s", word, doc)
		}
	}

	for _, word := range anyWord.FindAllString(linkParagraph.ReplaceAllString(comment, ""), -1) {
		i := slices.Index(got, word)
		if i < 0 {
			t.Errorf("%q is out of order in:\n%s", word, doc)
			break
		}
		got = got[i+1:]
	}

	if strings.Count(doc, "#") > strings.Count(comment, "#") {
		t.Errorf("a sentence has become a heading in:\n%s", doc)
	}
}
