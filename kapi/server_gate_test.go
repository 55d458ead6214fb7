package kapi_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

// callOfHandler stands for a call of handler.serve, whose name other functions share.
const callOfHandler = "serve(ctx, h, req, resp)"

// usersByName maps each name in the source of the server and the gateway to the functions that use it.
func usersByName() map[string][]string {
	users := map[string][]string{}
	for _, path := range slices.Concat(must(filepath.Glob("server*.go")), must(filepath.Glob("gateway*.go"))) {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		for _, decl := range must(parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)).Decls {
			if f, isFunc := decl.(*ast.FuncDecl); isFunc {
				for _, name := range namesIn(f.Body) {
					users[name] = append(users[name], f.Name.Name)
				}
			}
		}
	}
	return users
}

// namesIn returns the functions that body calls, and the methods and fields that it refers to.
func namesIn(body ast.Node) (names []string) {
	for node := range ast.Preorder(body) {
		switch node := node.(type) {
		case *ast.SelectorExpr:
			names = append(names, node.Sel.Name)
		case *ast.CallExpr:
			if f, isPlain := node.Fun.(*ast.Ident); isPlain {
				names = append(names, f.Name)
			}
			if f, isField := node.Fun.(*ast.SelectorExpr); isField && f.Sel.Name == "serve" && len(node.Args) == 4 {
				names = append(names, callOfHandler)
			}
		}
	}
	return names
}

// The test follows the callers of whatever acts for a client. Each chain must end in process, which asks the gates.
func TestEveryPathPassesTheGates(t *testing.T) {
	users, seen := usersByName(), map[string]bool{}
	var follow func(chain ...string)
	follow = func(chain ...string) {
		name := chain[0]
		if name == "process" || seen[name] {
			return
		}
		seen[name] = true

		if ast.IsExported(name) || len(users[name]) == 0 {
			t.Errorf("this path does not pass serverCall.process: %s", strings.Join(chain, " → "))
			return
		}
		for _, user := range users[name] {
			follow(slices.Concat([]string{user}, chain)...)
		}
	}

	for _, name := range []string{callOfHandler, "forward", "applyPolicy", "authenticate"} {
		follow(name)
	}
}

func TestNoHandlerServesAStranger(t *testing.T) {
	for name, newServer := range map[string]func() *kapi.Server{
		"Server.SASL":  func() *kapi.Server { return &kapi.Server{SASL: usersWithPassword("alice")} },
		"own handlers": gatedServer,
	} {
		runInBubble(t, name, func(t *testing.T) {
			s := newServer()
			logOf(s)
			for key, versions := range kapi.Ours() {
				if key == kafka.KeyApiVersions || key == kafka.KeySaslHandshake || key == kafka.KeySaslAuthenticate {
					continue
				}
				req := requestWithItems(key, versions.Highest)
				kapi.HandleAny(s, req, must(kafka.NewResponse(key)), func(*header, kwire.Message, kwire.Message) error {
					t.Errorf("the handler for %v has run", key)
					return nil
				})

				if _, isServed := newPipeClient(t, s).exchange(req, versions.Highest); isServed {
					t.Errorf("%v has got a response", key)
				}
				synctest.Wait()
			}
		})
	}
}
