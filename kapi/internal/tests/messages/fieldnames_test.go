package messages_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/history"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kwire"
)

// kapi names fields in strings, and reads a missing one as zero. So a rule with a misspelled name would allow everything.
//
// A literal counts as a path of fields if it looks like one, or if it is passed to a lookup. In a case, a table's row or an
// if statement for some APIs, and in the functions that only those use, the path must exist in these APIs. Elsewhere, any will do.
func TestEveryLiteralNamesAField(t *testing.T) {
	dirs := []string{"../../.."}
	for _, layer := range []string{"shared", "client", "server", "gateway"} {
		dirs = append(dirs, Must(filepath.Glob("../../"+layer+"/*"))...)
	}

	checked := 0
	for _, dir := range dirs {
		source := newSource()
		for _, path := range Must(filepath.Glob(filepath.Join(dir, "*.go"))) {
			if !strings.HasSuffix(path, "_test.go") {
				source.add(path, nil)
			}
		}

		for _, mistake := range source.mistakes() {
			t.Error(mistake)
		}
		checked += len(source.literals)
	}

	if checked < 300 {
		t.Errorf("found only %d literals", checked)
	}
}

func TestCheckOfLiteralsFindsMistakes(t *testing.T) {
	for name, c := range map[string]struct{ code, want string }{
		"right":          {`switch key { case kafka.KeyCreateTopics: f("Topics.Assignments") }`, ""},
		"misspelled":     {`f("Asignments")`, "Asignments"},
		"lower case":     {`v.FieldByName("topics")`, "topics"},
		"wrong parent":   {`f("Brokers.Topics")`, "Brokers.Topics"},
		"in a case":      {`switch key { case kafka.KeyCreateTopics: f("Assignment") }`, "Assignment"},
		"in a row":       {`_ = table{kafka.KeyCreateTopics: "Assignment"}`, "Assignment"},
		"in a condition": {`if key == kafka.KeyCreateTopics && f("Assignment") {}`, "Assignment"},
		"in a function":  {`if key == kafka.KeyCreateTopics { g() } }; func g() { f("Assignment")`, "Assignment"},
		"for other APIs": {`if key != kafka.KeyCreateTopics { f("Assignment") }`, ""},
	} {
		t.Run(name, func(t *testing.T) {
			source := newSource()
			source.add("rule.go", "package p; func rule() { "+c.code+" }")

			var got string
			for _, mistake := range source.mistakes() {
				got += mistake.path
			}

			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

// notFields are the other literals that look like paths.
var notFields = strings.Fields(`
	Bearer GSSAPI OAUTHBEARER PLAIN User
	ConsumerProtocolAssignment ConsumerProtocolSubscription RequestHeader
	Code ID Message Request Response`)

var looksLikePath = regexp.MustCompile(`^[A-Z][A-Za-z0-9]*(\.[A-Za-z0-9]+)*\.?$`)

// A place is where something occurs in the source.
type place struct {
	function string   // empty outside of any
	apis     []string // to which a statement around it is limited, or nil
}

type literal struct {
	place
	path     string
	position token.Position
}

func (l literal) String() string {
	return fmt.Sprintf("%v: %q is no field of %s", l.position, l.path, strings.Join(l.apis, " or "))
}

// A source is the code of one package.
type source struct {
	files    *token.FileSet
	literals []literal
	uses     map[string][]place // of each identifier
}

func newSource() *source { return &source{files: token.NewFileSet(), uses: map[string][]place{}} }

// add parses text, or the file if that is nil.
func (s *source) add(path string, text any) {
	ast.PreorderStack(Must(parser.ParseFile(s.files, path, text, parser.SkipObjectResolution)), nil, func(n ast.Node, stack []ast.Node) bool {
		switch n := n.(type) {
		case *ast.Ident:
			if _, isDeclaration := stack[len(stack)-1].(*ast.FuncDecl); !isDeclaration {
				s.uses[n.Name] = append(s.uses[n.Name], placeOf(n, stack))
			}
		case *ast.BasicLit:
			value, _ := strconv.Unquote(n.Value)
			isPath := looksLikePath.MatchString(value) && !slices.Contains(notFields, value) || value != "" && isLookup(stack[len(stack)-1])
			if n.Kind == token.STRING && isPath {
				s.literals = append(s.literals, literal{placeOf(n, stack), value, s.files.Position(n.Pos())})
			}
		}
		return true
	})
}

func isLookup(n ast.Node) bool {
	call, isCall := n.(*ast.CallExpr)
	if !isCall {
		return false
	}
	function := types.ExprString(call.Fun)
	return strings.HasPrefix(function, "byname.") || strings.HasSuffix(function, ".FieldByName")
}

func placeOf(n ast.Node, stack []ast.Node) (p place) {
	for _, outer := range stack {
		var apis []string
		switch outer := outer.(type) {
		case *ast.FuncDecl:
			p.function = outer.Name.Name
		case *ast.KeyValueExpr:
			apis = apisOf(outer.Key)
		case *ast.CaseClause:
			apis = apisOfAny(outer.List...)
		case *ast.IfStmt:
			if n.Pos() < outer.Body.End() {
				apis = apisOf(outer.Cond)
			}
		}
		if apis != nil {
			p.apis = apis
		}
	}
	return p
}

// apisOf returns the APIs for which a key or a condition stands, or nil if it can hold for any.
func apisOf(e ast.Expr) []string {
	switch e := ast.Unparen(e).(type) {
	case *ast.SelectorExpr:
		if api, isKey := strings.CutPrefix(types.ExprString(e), "kafka.Key"); isKey {
			return []string{api}
		}
	case *ast.CallExpr:
		if types.ExprString(e.Fun) == "apis.BelongsTo" {
			return apisOf(e.Args[1])
		}
	case *ast.BinaryExpr:
		switch e.Op {
		case token.EQL, token.LAND:
			return slices.Concat(apisOf(e.X), apisOf(e.Y))
		case token.LOR:
			return apisOfAny(e.X, e.Y)
		}
	}
	return nil
}

func apisOfAny(alternatives ...ast.Expr) (all []string) {
	for _, e := range alternatives {
		apis := apisOf(e)
		if apis == nil {
			return nil
		}
		all = append(all, apis...)
	}
	return all
}

// apisAt returns the APIs for which the code at p runs, or nil for any. callees is the way back to the literal.
func (s *source) apisAt(p place, callees ...string) (all []string) {
	if p.apis != nil || token.IsExported(p.function) || slices.Contains(callees, p.function) {
		return p.apis
	}
	for _, use := range s.uses[p.function] {
		apis := s.apisAt(use, append(callees, p.function)...)
		if apis == nil {
			return nil
		}
		all = append(all, apis...)
	}
	return all
}

func (s *source) mistakes() (mistakes []literal) {
	for _, l := range s.literals {
		if l.apis = s.apisAt(l.place); l.apis == nil {
			l.apis = []string{anyAPI}
		}
		hasPath := func(api string) bool { return pathsByAPI()[api][strings.TrimSuffix(l.path, ".")] }
		if !slices.ContainsFunc(l.apis, hasPath) {
			mistakes = append(mistakes, l)
		}
	}
	return mistakes
}

const anyAPI = "any message"

// pathsByAPI has the paths in each API's request and response, from any of their structs.
var pathsByAPI = sync.OnceValue(func() map[string]map[string]bool {
	paths := map[string]map[string]bool{anyAPI: {}}
	add := func(api string, messages ...kwire.Message) {
		if paths[api] == nil {
			paths[api] = map[string]bool{}
		}
		for _, m := range messages {
			for _, path := range pathsIn(reflect.TypeOf(m)) {
				for found := true; found; _, path, found = strings.Cut(path, ".") {
					paths[api][path], paths[anyAPI][path] = true, true
				}
			}
		}
	}

	for key := range kapi.Ours() {
		add(key.String(), Must(kafka.NewRequest(key)), Must(kafka.NewResponse(key)))
	}
	for _, key := range history.Keys() {
		add(key.String(), Must(history.NewRequest(key)), Must(history.NewResponse(key)))
	}
	add(anyAPI, new(kafka.ConsumerProtocolSubscription), new(kafka.ConsumerProtocolAssignment))
	return paths
})

func pathsIn(t reflect.Type) (paths []string) {
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice:
		return pathsIn(t.Elem())
	case reflect.Struct:
		for f := range t.Fields() {
			if !f.IsExported() {
				continue
			}
			paths = append(paths, f.Name)
			for _, inner := range pathsIn(f.Type) {
				paths = append(paths, f.Name+"."+inner)
			}
		}
	}
	return paths
}
