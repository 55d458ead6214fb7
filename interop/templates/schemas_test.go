package templates_test

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/scanner"
	"go/token"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// voteWith writes a schema with the given fields, and returns the flags that select it. The
// schema has the name, key and versions of a Kafka API, because the templates accept no other.
func voteWith(t *testing.T, fields string) []string {
	return schemaFlags(t, "Vote", 52, fields)
}

// unstableVote is like voteWith, for a schema without fields whose highest version is unstable.
func unstableVote(t *testing.T) []string {
	flags := voteWith(t, "")
	path := filepath.Join(flags[1], "VoteRequest.json")
	write(t, path, strings.Replace(read(t, path), "{", `{"latestVersionUnstable": true, `, 1))
	return flags
}

func schemaFlags(t *testing.T, api string, key int, fields string) []string {
	const schema = `{"name": %q, "type": %q, "apiKey": %d, %s
		"validVersions": "0-1", "flexibleVersions": "0+", "fields": [%s]}`

	dir := t.TempDir()
	request, response := api+"Request", api+"Response"
	write(t, filepath.Join(dir, request+".json"),
		fmt.Sprintf(schema, request, "request", key, `"listeners": ["broker"],`, fields))
	write(t, filepath.Join(dir, response+".json"), fmt.Sprintf(schema, response, "response", key, "", ""))
	return []string{"-schemas", dir}
}

func TestUnsupportedSchemasFail(t *testing.T) {
	const (
		inner = `"fields": [{"name": "N", "type": "int32", "versions": "0+"}]`
		tag   = `"tag": 0, "taggedVersions": "0+"`
	)
	tests := []struct {
		name  string
		flags []string
		want  string
	}{
		{
			"sometimes nullable array", []string{"-only", "OffsetFetch"},
			"OffsetFetchRequest.Topics is nullable in only some versions (2-7); narrow -versions",
		},
		{
			"sometimes nullable string", []string{"-only", "JoinGroup"},
			"JoinGroupResponse.ProtocolName is nullable in only some versions (7-9)",
		},
		{
			"sometimes nullable nested field", []string{"-only", "DeleteTopics"},
			"DeletableTopicResult.Name is nullable in only some versions (6)",
		},
		{
			"unstable version", []string{"-only", "InitProducerId"},
			"version 6 of InitProducerIdRequest is unstable",
		},
		{
			"unstable version that was released later", unstableVote(t),
			"version 1 of VoteRequest is unstable",
		},
		{
			"private API", schemaFlags(t, "Private", 1000, ""),
			"Private APIs are not supported",
		},
		{
			"embedded message", []string{"-only", "ConsumerProtocolAssignment"},
			"ConsumerProtocolAssignment is neither a request nor a response",
		},
		{
			"sometimes tagged",
			voteWith(t, `{"name": "F", "type": "int32", "versions": "0+", "tag": 0, "taggedVersions": "1+"}`),
			"VoteRequest.F is tagged in only some versions (1)",
		},
		{
			"tagged, nullable and empty by default",
			voteWith(t, `{"name": "F", "type": "string", "versions": "0+", "nullableVersions": "0+", `+tag+`}`),
			"VoteRequest.F is tagged and nullable, so its default must be null",
		},
		{
			"tagged and nullable struct",
			voteWith(t, `{"name": "F", "type": "S", "versions": "0+", "nullableVersions": "0+", "default": "null", `+tag+`, `+inner+`}`),
			"VoteRequest.F is a struct that is both tagged and nullable",
		},
		{
			"nullable with a default",
			voteWith(t, `{"name": "F", "type": "string", "versions": "0+", "nullableVersions": "0+", "default": "x"}`),
			"VoteRequest.F is nullable and has a default other than null",
		},
		{
			"UUID with a default",
			voteWith(t, `{"name": "F", "type": "uuid", "versions": "0+", "default": "AAAAAAAAAAAAAAAAAAAAAQ"}`),
			"VoteRequest.F is a UUID with a default",
		},
		{
			"array of bytes",
			voteWith(t, `{"name": "F", "type": "[]bytes", "versions": "0+"}`),
			"VoteRequest.F is an array of bytes",
		},
		{
			"throttle time with a default",
			voteWith(t, `{"name": "ThrottleTimeMs", "type": "int32", "versions": "0+", "default": "100"}`),
			"VoteRequest.ThrottleTimeMs becomes a time.Duration",
		},
		{
			"throttle time of another type",
			voteWith(t, `{"name": "ThrottleTimeMs", "type": "int64", "versions": "0+"}`),
			"VoteRequest.ThrottleTimeMs becomes a time.Duration",
		},
		{
			"nested field that is never flexible",
			voteWith(t, `{"name": "List", "type": "[]S", "versions": "0+", "fields": [
				{"name": "Legacy", "type": "string", "versions": "0+", "flexibleVersions": "none"}]}`),
			"Legacy has its own flexibleVersions",
		},
	}

	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			out := t.TempDir()
			err := generate(out, test.flags...)
			if err == nil {
				t.Fatalf("kgen %q succeeded, want the error %q", test.flags, test.want)
			}

			// The error also quotes the template, so look only at what follows.
			if _, message, _ := strings.Cut(err.Error(), "error calling fail: "); !strings.Contains(message, test.want) {
				t.Errorf("%v\nwant the error %q", err, test.want)
			}
			if files, err := os.ReadDir(out); err != nil || len(files) > 0 {
				t.Errorf("kgen %q wrote %v (%v), want no files", test.flags, files, err)
			}
		})
	}
}

func TestCommentsGiveDefaults(t *testing.T) {
	source := generateVote(t, `{"name": "List", "type": "[]S", "versions": "0+", "fields": [
		{"name": "Epoch", "type": "int32", "versions": "1+", "default": "-1", "about": "The epoch."},
		{"name": "Allow", "type": "bool", "versions": "0+", "default": "true"},
		{"name": "Digit", "type": "string", "versions": "0+", "default": "0"},
		{"name": "Count", "type": "int32", "versions": "0+", "default": "0"},
		{"name": "Empty", "type": "string", "versions": "0+"},
		{"name": "Token", "type": "uuid", "versions": "0+"},
		{"name": "Null", "type": "string", "versions": "0+", "nullableVersions": "0+", "default": "null"}]}`)
	want := map[string]string{
		"Epoch": "The epoch.\nOnly if version >= 1.\nKafka's default is -1.\n",
		"Allow": "Kafka's default is true.\n",
		"Digit": "Kafka's default is \"0\".\n",
	}

	file, err := parser.ParseFile(token.NewFileSet(), "", source, parser.ParseComments)
	must(t, err)
	got := map[string]string{}
	for node := range ast.Preorder(file) {
		if field, ok := node.(*ast.Field); ok && field.Doc != nil && field.Names[0].Name != "Version" {
			got[field.Names[0].Name] = field.Doc.Text()
		}
	}

	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("comments of fields (-want +got):\n%s", diff)
	}
}

// The code for any text must equal the code for a plain word, apart from comments and the
// value of string literals, and no comment may be a directive.
func TestSchemaTextStaysText(t *testing.T) {
	tokensFor := func(t *testing.T, text string) []string {
		quoted, err := json.Marshal(text)
		must(t, err)
		source := generateVote(t, fmt.Sprintf(`
			{"name": "Plain", "type": "string", "versions": "1+", "about": %[1]s, "default": %[1]s},
			{"name": "Tagged", "type": "string", "versions": "0+", "tag": 0, "taggedVersions": "0+", "about": %[1]s, "default": %[1]s},
			{"name": "List", "type": "[]S", "versions": "0+", "about": %[1]s, "fields": [
				{"name": "Nested", "type": "string", "versions": "1+", "about": %[1]s, "default": %[1]s}]}`, quoted))
		return codeTokens(t, source, text)
	}
	want := tokensFor(t, "word")

	for name, text := range map[string]string{
		"line break":         "a\nInjected int",
		"carriage return":    "a\rInjected int\r\nOther int",
		"quotes":             "a\" + injected + \"b` + c + `\\",
		"block comment":      "a */ Injected int /* b",
		"generate directive": "a\n//go:generate echo injected",
		"leading directive":  "go:generate echo injected",
		"line directive":     "a\n//line other.go:1",
		"build constraint":   "+build ignore",
		"format verbs":       "100%d %s %",
		"template action":    "{{.Name}}",
		"control characters": "a\x00b\x1bc\ufeffd\u2028e",
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(want, tokensFor(t, text)); diff != "" {
				t.Errorf("the text %q changed the code (-want +got):\n%s", text, diff)
			}
		})
	}
}

// generateVote returns the code for a request with the given fields.
func generateVote(t *testing.T, fields string) string {
	t.Helper()
	out := t.TempDir()
	must(t, generate(out, voteWith(t, fields)...))
	return read(t, filepath.Join(out, "vote_request.go"))
}

// codeTokens returns the tokens of source without its ordinary comments. String literals
// whose value is text become "TEXT".
func codeTokens(t *testing.T, source, text string) []string {
	var s scanner.Scanner
	report := func(position token.Position, message string) { t.Errorf("%v: %s", position, message) }
	s.Init(token.NewFileSet().AddFile("", -1, len(source)), []byte(source), report, scanner.ScanComments)

	var tokens []string
	for {
		_, kind, literal := s.Scan()
		isOrdinaryComment := strings.HasPrefix(literal, "// ") && !strings.HasPrefix(literal, "// +build")
		switch {
		case kind == token.EOF:
			return tokens
		case kind == token.COMMENT && isOrdinaryComment:
		case kind == token.STRING && literal == strconv.Quote(text):
			tokens = append(tokens, "TEXT")
		default:
			tokens = append(tokens, kind.String()+" "+literal)
		}
	}
}
