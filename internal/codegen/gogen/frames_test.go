package gogen

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/testing/modeltest"
)

// frameSchemas is a format string for the valid versions of both headers.
const frameSchemas = `
-- PingRequest.json --
{ "apiKey": 900, "type": "request", "listeners": ["broker"], "name": "PingRequest",
  "validVersions": "0-1", "flexibleVersions": "1+", "fields": [] }
-- PingResponse.json --
{ "apiKey": 900, "type": "response", "name": "PingResponse",
  "validVersions": "0-1", "flexibleVersions": "1+", "fields": [] }
-- RequestHeader.json --
{ "type": "header", "name": "RequestHeader", "validVersions": "%s", "flexibleVersions": "2+", "fields": [
  { "name": "RequestApiKey", "type": "int16", "versions": "0+" },
  { "name": "RequestApiVersion", "type": "int16", "versions": "0+" },
  { "name": "CorrelationId", "type": "int32", "versions": "0+" },
  { "name": "ClientId", "type": "string", "versions": "0+", "nullableVersions": "0+", "flexibleVersions": "none" } ] }
-- ResponseHeader.json --
{ "type": "header", "name": "ResponseHeader", "validVersions": "%s", "flexibleVersions": "1+", "fields": [
  { "name": "CorrelationId", "type": "int32", "versions": "0+" } ] }
`

// TestFramesNeedTheirHeaders: functions for frames must only be generated if
// the headers have all versions that the messages need. Otherwise the functions
// would fail for some messages.
func TestFramesNeedTheirHeaders(t *testing.T) {
	for _, test := range []struct {
		request, response string
		want              bool
	}{
		{"1-2", "0-1", true},
		{"0-2", "0-2", true},
		{"1", "0-1", false},
		{"2", "0-1", false},
		{"1-2", "0", false},
		{"1-2", "1", false},
	} {
		archive := txtar.Parse(fmt.Appendf(nil, frameSchemas, test.request, test.response))
		if got := strings.Contains(registryOf(t, archive), "func AppendRequest("); got != test.want {
			t.Errorf("request headers %s, response headers %s: functions for frames: %v, want %v",
				test.request, test.response, got, test.want)
		}
	}
}

// TestFramesNeedFields: functions for frames must not be generated if a schema
// is missing, or if a header does not have the fields that they set. Additional
// fields are allowed.
func TestFramesNeedFields(t *testing.T) {
	for _, test := range []struct {
		without, change, to string
		want                bool
	}{
		{change: `} ] }`, to: `}, { "name": "Traced", "type": "bool", "versions": "0+" } ] }`, want: true},
		{without: "Header"},
		{without: "RequestHeader"},
		{without: "ResponseHeader"},
		{without: "Ping"},
		{change: `"header", "name": "RequestHeader"`, to: `"data", "name": "RequestHeader"`},
		{change: "ClientId", to: "Client"},
		{change: `"nullableVersions": "0+", `},
		{change: "int32", to: "int64"},
	} {
		archive := txtar.Parse([]byte(strings.ReplaceAll(fmt.Sprintf(frameSchemas, "1-2", "0-1"), test.change, test.to)))
		archive.Files = slices.DeleteFunc(archive.Files, func(f txtar.File) bool {
			return test.without != "" && strings.Contains(f.Name, test.without)
		})

		if got := strings.Contains(registryOf(t, archive), "func AppendRequest("); got != test.want {
			t.Errorf("%+v: functions for frames: %v", test, got)
		}
	}
}

// TestTypesOfKeys: the constructors for requests and responses must take a Key,
// and those for other messages an int16.
func TestTypesOfKeys(t *testing.T) {
	text := registryOf(t, txtar.Parse([]byte(fmt.Sprintf(frameSchemas, "1-2", "0-1")+`-- NoteRecord.json --
{ "apiKey": 1, "type": "metadata", "name": "NoteRecord", "validVersions": "0", "flexibleVersions": "0+", "fields": [] }
`)))
	for _, want := range []string{"func NewRequest(key Key)", "func NewResponse(key Key)", "func NewMetadataRecord(key int16)"} {
		if !strings.Contains(text, want) {
			t.Errorf("registry.go does not have %s", want)
		}
	}

	alone := registryOf(t, txtar.Parse([]byte(`-- PingResponse.json --
{ "apiKey": 900, "type": "response", "name": "PingResponse",
  "validVersions": "0", "flexibleVersions": "0+", "fields": [] }
`)))
	if !strings.Contains(alone, "func NewResponse(key int16)") {
		t.Error("without requests there is no type Key, but NewResponse does not take an int16")
	}
}

func TestConstructorsUseConstants(t *testing.T) {
	text := registryOf(t, txtar.Parse([]byte(fmt.Sprintf(frameSchemas, "1-2", "0-1")+`-- LoneResponse.json --
{ "apiKey": 901, "type": "response", "name": "LoneResponse",
  "validVersions": "0", "flexibleVersions": "0+", "fields": [] }
-- NoteRecord.json --
{ "apiKey": 900, "type": "metadata", "name": "NoteRecord",
  "validVersions": "0", "flexibleVersions": "0+", "fields": [] }
`)))
	for message, key := range map[string]string{
		"PingRequest":  "KeyPing",
		"PingResponse": "KeyPing",
		"LoneResponse": "901",
		"NoteRecord":   "900",
	} {
		if want := fmt.Sprintf("case %s:\n\t\treturn New%s(), nil", key, message); !strings.Contains(text, want) {
			t.Errorf("registry.go does not have %q", want)
		}
	}
}

// A package explains why it has no functions for frames, but only if it has requests.
func TestMissingFramesAreExplained(t *testing.T) {
	for without, want := range map[string]bool{
		"Header":         true,
		"ResponseHeader": true,
		"Ping":           false,
		"nothing":        false,
	} {
		archive := txtar.Parse(fmt.Appendf(nil, frameSchemas, "1-2", "0-1"))
		archive.Files = slices.DeleteFunc(archive.Files, func(f txtar.File) bool {
			return strings.Contains(f.Name, without)
		})

		if got := strings.Contains(registryOf(t, archive), "embedded:headers"); got != want {
			t.Errorf("without %s: mentions embedded:headers = %v, want %v", without, got, want)
		}
	}
}

func TestHeaderCaseAsNumber(t *testing.T) {
	for versions, want := range map[string]struct{ only, firstFlexible int }{
		"\x01":             {1, 0},
		"\x02":             {2, 0},
		"\x00":             {0, 0},
		"\x01\x02":         {-1, 1},
		"\x01\x01\x01\x02": {-1, 3},
		"\x00\x01\x01\x02": {-1, 0},
		"\x01\x02\x03":     {-1, 0},
		"\x01\x03":         {-1, 0},
	} {
		c := headerCase{HeaderVersions: versions}
		if c.OnlyHeader() != want.only || c.FirstFlexible() != want.firstFlexible {
			t.Errorf("%q: only header %d, first flexible version %d; want %v",
				versions, c.OnlyHeader(), c.FirstFlexible(), want)
		}
	}
}

// SplitRequest needs a table only for three header versions, and declares nothing that it does not use.
func TestSplitRequestForEachKindOfHeader(t *testing.T) {
	for _, test := range []struct{ api, key, flexible, peek, header string }{
		{"Ping", "900", "3+", "key, version, err", "flexibleFrom(3)"},
		{"Ping", "900", "0+", "key, _, err", "2"},
		{"Ping", "900", "none", "key, _, err", "1"},
		{"ControlledShutdown", "7", "3+", "key, version, err",
			`kwire.Info{HeaderVersions: "\x00\x01\x01\x02"}.HeaderVersion(version)`},
	} {
		schemas := strings.NewReplacer("Ping", test.api, "900", test.key,
			`"0-1", "flexibleVersions": "1+", "fields": []`,
			`"0-3", "flexibleVersions": "`+test.flexible+`", "fields": []`,
		).Replace(fmt.Sprintf(frameSchemas, "0-2", "0-1"))

		_, code, _ := strings.Cut(registryOf(t, txtar.Parse([]byte(schemas))), "func SplitRequest(")
		code, _, _ = strings.Cut(code, "\n}\n")

		if !strings.Contains(code, test.peek+" :=") || !strings.Contains(code, "headerVersion = "+test.header) ||
			strings.Contains(code, "flexibleFrom :=") != strings.Contains(code, "flexibleFrom(") {
			t.Errorf("%+v: got\n%s", test, code)
		}
	}
}

func registryOf(t *testing.T, archive *txtar.Archive) string {
	t.Helper()
	for _, f := range generate(t, modeltest.Set(t, archive), BothSides) {
		if f.Name == "registry.go" {
			return string(f.Content)
		}
	}
	t.Fatal("no registry.go")
	return ""
}

// Requests that -only omits are not checked for duplicate keys.
func TestHeaderCasesWithDuplicateKeys(t *testing.T) {
	request := func(name string, key, header int16) *model.Message {
		return &model.Message{Name: name, Type: model.Request, APIKey: key, HeaderVersions: []int16{header}}
	}
	selected := request("Selected", 1, 2)
	all := []*model.Message{
		request("A", 1, 1),
		selected,
		request("B", 2, 1),
		request("C", 2, 2),
		request("D", 3, 2),
		request("E", 3, 2),
	}

	got := headerCases(&model.Set{Messages: []*model.Message{selected}}, &model.Set{Messages: all})

	if len(got) != 1 || got[0].HeaderVersions != "\x02" || !slices.Equal(got[0].Keys, []int16{1, 3}) {
		t.Errorf("got %+v, want header version 2 for keys 1 and 3", got)
	}
}
