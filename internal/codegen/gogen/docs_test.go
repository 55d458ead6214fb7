package gogen

import (
	"encoding/json"
	"go/ast"
	"go/build/constraint"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestTextNeverBecomesBuildConstraint(t *testing.T) {
	for n := range docWidth + 2 {
		comment := docText("%s +build +build ignore", strings.Repeat("x", n))
		for line := range strings.Lines(comment) {
			if constraint.IsPlusBuild(line) {
				t.Errorf("comment contains a build constraint:\n%s", comment)
			}
		}
	}
}

func TestEnumFieldsMatchKenum(t *testing.T) {
	text, err := os.ReadFile("../../../kenum/values.json")
	if err != nil {
		t.Fatal(err)
	}
	var enums []struct {
		Name   string
		Fields []string
	}
	if err := json.Unmarshal(text, &enums); err != nil {
		t.Fatal(err)
	}
	want := map[string][]string{}
	for _, e := range enums {
		want[e.Name] = e.Fields
	}
	if diff := cmp.Diff(want, enumFields); diff != "" {
		t.Errorf("update enumFields (-values.json +enumFields):\n%s", diff)
	}
}

// This test and the next read gen/kafka, which TestCommitted keeps up to date.
func TestKafkaComments(t *testing.T) {
	for _, test := range []struct{ file, want string }{
		{"delete_acls_request", "must still set ResourceNameFilter, PrincipalFilter and HostFilter:"},
		{"describe_acls_request", "must still set ResourceNameFilter, PrincipalFilter and HostFilter:"},
		{"list_offsets_request", "must still set ReplicaId:"},
		{"init_producer_id_request", "must still set TransactionalId:"},
		{"create_partitions_request", "must still set Assignments:"},
		{"list_offsets_request", "kenum.OffsetSpec for the values. Timestamp int64"},
		{"list_offsets_request", "differs from the defaults in CurrentLeaderEpoch; see [NewListOffsetsRequestPartition]."},
		{"fetch_request", "header v1, then v2 from version 12"},
	} {
		source, err := os.ReadFile("../../../gen/kafka/" + test.file + ".go")
		if err != nil {
			t.Fatal(err)
		}
		unwrapped := strings.Join(strings.Fields(strings.ReplaceAll(string(source), "//", "")), " ")
		if !strings.Contains(unwrapped, test.want) {
			t.Errorf("%s.go does not say %q", test.file, test.want)
		}
	}
}

func TestDeclarationsPrecedeCodec(t *testing.T) {
	paths, err := filepath.Glob("../../../gen/kafka/fetch_*.go")
	if err != nil || len(paths) == 0 {
		t.Fatalf("found no files: %v", err)
	}
	for _, path := range paths {
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		inCodec := false
		for node := range ast.Preorder(file) {
			var name *ast.Ident
			switch node := node.(type) {
			case *ast.FuncDecl:
				name = node.Name
			case *ast.TypeSpec:
				name = node.Name
			default:
				continue
			}
			if inCodec && name.IsExported() {
				t.Errorf("%s: %s follows an unexported declaration", path, name)
			}
			inCodec = !name.IsExported()
		}
	}
}
