package jsonflag

import (
	"encoding/json"
	"errors"
	"math"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/testing/jsonfixtures/snake"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

type batch = snake.Batch

// everyField is what Marshal writes for a batch in which no field has its default.
const everyField = `{"timeout_ms":1,"offset":2,"port":3,"weight":0.5,"dry_run":false,"error_code":16,` +
	`"kind":"a","note":null,"id":"AQAAAAAAAAAAAAAAAAAAAA","data":"AP8=","job_ids":null,"levels":[-1],` +
	`"hosts":["b"],"chunks":["AQ=="],"quota":{"limit":4},` +
	`"jobs":[{"retries":5,"owner":{"name":"c"},"unknown_tags":"9="}],"unknown_tags":"7=00ff"}`

func unchanged(*batch) {}

func defaultJob() snake.BatchJob {
	return snake.BatchJob{Retries: 3, Owner: &snake.BatchOwner{Name: "root"}}
}

// accepted has inputs, each with the difference between its result and the defaults.
var accepted = map[string]struct {
	input  string
	change func(*batch)
}{
	"no keys":     {`{}`, unchanged},
	"white space": {" {\r\n\"job_ids\"\t: [ 1 , 2\n] , \"quota\" : { } } ", func(m *batch) { m.JobIDs = []int32{1, 2} }},
	"defaults at every depth": {
		`{"quota": {}, "jobs": [{}, {"owner": {}}]}`,
		func(m *batch) { m.Jobs = []snake.BatchJob{defaultJob(), defaultJob()} },
	},

	"snake key":      {`{"timeout_ms": 0}`, func(m *batch) { m.TimeoutMs = 0 }},
	"camel key":      {`{"timeoutMs": 0}`, func(m *batch) { m.TimeoutMs = 0 }},
	"Go key":         {`{"TimeoutMs": 0}`, func(m *batch) { m.TimeoutMs = 0 }},
	"upper-case key": {`{"_TIME_OUT_MS": 0}`, func(m *batch) { m.TimeoutMs = 0 }},
	"escaped key":    {`{"\u0074imeout_ms": 0}`, func(m *batch) { m.TimeoutMs = 0 }},
	"key of recipe":  {`{"job_i_ds": [1]}`, func(m *batch) { m.JobIDs = []int32{1} }},

	"exact int64":  {`{"offset": 9223372036854775807}`, func(m *batch) { m.Offset = math.MaxInt64 }},
	"float":        {`{"weight": -1.5e3}`, func(m *batch) { m.Weight = -1500 }},
	"error code":   {`{"error_code": 16}`, func(m *batch) { m.ErrorCode = kerror.NotCoordinator }},
	"bytes":        {`{"data": "AP8="}`, func(m *batch) { m.Data = []byte{0, 255} }},
	"empty bytes":  {`{"data": ""}`, func(m *batch) { m.Data = []byte{} }},
	"empty list":   {`{"hosts": []}`, func(m *batch) { m.Hosts = []string{} }},
	"empty string": {`{"note": ""}`, func(m *batch) { m.Note = kwire.StringOf("") }},
	"list of int8": {`{"levels": [-1]}`, func(m *batch) { m.Levels = []int8{-1} }},
	"base64 UUID":  {`{"id": "AQAAAAAAAAAAAAAAAAAAAA"}`, func(m *batch) { m.Id = kwire.UUID{1} }},
	"hex UUID":     {`{"id": "01000000-0000-0000-0000-000000000000"}`, func(m *batch) { m.Id = kwire.UUID{1} }},
	"unknown tags": {`{"unknown_tags": "7=00ff"}`, func(m *batch) { m.UnknownTags.Set(7, []byte{0, 255}) }},
	"empty tags":   {`{"unknown_tags": ""}`, unchanged},
	"syntax in strings": {
		`{"hosts": ["]}", "\"[", "\\", ", null"]}`,
		func(m *batch) { m.Hosts = []string{`]}`, `"[`, `\`, `, null`} },
	},
	"lone surrogate": {`{"kind": "\ud800"}`, func(m *batch) { m.Kind = "\ufffd" }},

	"null message":          {`null`, unchanged},
	"null as default":       {`{"kind": null, "id": null, "quota": null, "unknown_tags": null}`, unchanged},
	"null string":           {`{"note": null}`, func(m *batch) { m.Note = kwire.NullString{} }},
	"null bytes":            {`{"data": null}`, func(m *batch) { m.Data = nil }},
	"null list":             {`{"job_ids": null}`, func(m *batch) { m.JobIDs = nil }},
	"null struct":           {`{"jobs": [{"owner": null}]}`, func(m *batch) { m.Jobs = []snake.BatchJob{{Retries: 3}} }},
	"null in list of bytes": {`{"chunks": [null, ""]}`, func(m *batch) { m.Chunks = [][]byte{nil, {}} }},

	"old string":      {`{"Note": {"Value": "a", "Valid": true}}`, func(m *batch) { m.Note = kwire.StringOf("a") }},
	"old null string": {`{"Note": {"Value": "a", "Valid": false}}`, func(m *batch) { m.Note = kwire.NullString{} }},
	"old UUID":        {`{"Id": [1,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0]}`, func(m *batch) { m.Id = kwire.UUID{1} }},
	"old tags":        {`{"UnknownTags": {}}`, unchanged},
}

// rejected has inputs that both methods reject, each with the start of its error.
var rejected = map[string]struct{ input, want string }{
	"duplicate key":       {`{"port": 1, "port": 1}`, `Batch: duplicate key "port"`},
	"key in two styles":   {`{"timeout_ms": 1, "timeoutMs": 2}`, `Batch: duplicate key "timeoutMs"`},
	"null integer":        {`{"jobs": [{"retries": null}]}`, "Batch.jobs[0].retries: cannot be null"},
	"null unsigned":       {`{"port": null}`, "Batch.port: cannot be null"},
	"null float":          {`{"weight": null}`, "Batch.weight: cannot be null"},
	"null bool":           {`{"dry_run": null}`, "Batch.dry_run: cannot be null"},
	"null error code":     {`{"error_code": null}`, "Batch.error_code: cannot be null"},
	"null among numbers":  {`{"job_ids": [1, null]}`, "Batch.job_ids[1]: an element cannot be null"},
	"null among strings":  {`{"hosts": [null]}`, "Batch.hosts[0]: an element cannot be null"},
	"null among structs":  {`{"jobs": [null]}`, "Batch.jobs[0]: an element cannot be null"},
	"null in old UUID":    {`{"id": [null,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0]}`, "Batch.id: an element cannot be null"},
	"array for message":   {`[]`, "Batch: want an object"},
	"number for message":  {`1`, "Batch: want an object"},
	"string for struct":   {`{"quota": ""}`, "Batch.quota: want an object"},
	"object for list":     {`{"jobs": {}}`, "Batch.jobs: want an array"},
	"base64 for list":     {`{"levels": "AQ=="}`, "Batch.levels: want an array"},
	"array for bytes":     {`{"data": [1, null]}`, "Batch.data: want a base64 string"},
	"object for string":   {`{"note": {"host": "a"}}`, "Batch.note: want a string or null"},
	"part of old string":  {`{"note": {"Value": "a"}}`, "Batch.note: want a string or null"},
	"extended old string": {`{"note": {"Value": "a", "Valid": true, "b": 1}}`, "Batch.note: want a string or null"},
	"invalid UTF-8":       {"{\"kind\": \"caf\xe9\"}", "Batch.kind: invalid UTF-8"},

	// Packages json and kwire word these errors.
	"overflow":             {`{"jobs": [{"retries": 128}]}`, "Batch.jobs[0].retries: "},
	"float overflow":       {`{"weight": 1e999}`, "Batch.weight: "},
	"negative unsigned":    {`{"port": -1}`, "Batch.port: "},
	"fraction":             {`{"offset": 1.0}`, "Batch.offset: "},
	"exponent":             {`{"offset": 1e3}`, "Batch.offset: "},
	"quoted number":        {`{"offset": "1"}`, "Batch.offset: "},
	"quoted NaN":           {`{"weight": "NaN"}`, "Batch.weight: "},
	"name of error code":   {`{"error_code": "NOT_COORDINATOR"}`, "Batch.error_code: "},
	"number for bool":      {`{"dry_run": 1}`, "Batch.dry_run: "},
	"number for string":    {`{"kind": 1}`, "Batch.kind: "},
	"number for nullable":  {`{"note": 604800000}`, "Batch.note: "},
	"base64 without pad":   {`{"data": "AQ"}`, "Batch.data: "},
	"short UUID":           {`{"id": "AQ"}`, "Batch.id: "},
	"short old UUID":       {`{"id": [1]}`, "Batch.id: "},
	"object for tags":      {`{"unknown_tags": {"7": "00"}}`, "Batch.unknown_tags: "},
	"duplicate tag number": {`{"unknown_tags": "7= 7="}`, "Batch.unknown_tags: "},
}

// unknownKeys has inputs that only UnmarshalJSONLenient accepts. Each ends by setting Port to 1.
var unknownKeys = map[string]struct{ input, want string }{
	"top level":   {`{"prot": 2, "port": 1}`, `Batch: unknown key "prot"`},
	"in struct":   {`{"quota": {"max": null}, "port": 1}`, `Batch.quota: unknown key "max"`},
	"in element":  {`{"jobs": [{}, {"owner": {"nmae": ""}}], "port": 1}`, `Batch.jobs[1].owner: unknown key "nmae"`},
	"large value": {`{"new": [{"port": 2}, "]\""], "port": 1}`, `Batch: unknown key "new"`},
	"repeated":    {`{"new": 1, "new": 2, "port": 1}`, `Batch: unknown key "new"`},
	"empty":       {`{"": 2, "port": 1}`, `Batch: unknown key ""`},
	"long":        {`{"` + strings.Repeat("x", 65) + `": 2, "port": 1}`, `Batch: unknown key "` + strings.Repeat("x", 64) + `"`},
	"hyphen":      {`{"timeout-ms": 2, "port": 1}`, `Batch: unknown key "timeout-ms"`},
	"Kelvin sign": {`{"\u212aind": "", "port": 1}`, "Batch: unknown key \"\u212aind\""},
}

var readers = map[string]func(*batch, []byte) error{
	"Unmarshal":            func(m *batch, data []byte) error { return json.Unmarshal(data, m) },
	"UnmarshalJSON":        (*batch).UnmarshalJSON,
	"UnmarshalJSONLenient": (*batch).UnmarshalJSONLenient,
}

func usedBatch(t *testing.T) *batch {
	t.Helper()
	m := new(batch)
	if err := json.Unmarshal([]byte(everyField), m); err != nil {
		t.Fatal(err)
	}
	return m
}

func TestInputReplacesMessage(t *testing.T) {
	for name, test := range accepted {
		t.Run(name, func(t *testing.T) {
			want := snake.NewBatch()
			test.change(want)

			for reader, read := range readers {
				got := usedBatch(t)
				if err := read(got, []byte(test.input)); err != nil {
					t.Fatalf("%s: %v", reader, err)
				}
				if diff := cmp.Diff(want, got); diff != "" {
					t.Errorf("%s (-want +got):\n%s", reader, diff)
				}
			}
		})
	}
}

func TestErrorHasPath(t *testing.T) {
	for name, test := range rejected {
		t.Run(name, func(t *testing.T) {
			for reader, read := range readers {
				err := read(new(batch), []byte(test.input))

				if err == nil || !strings.HasPrefix(err.Error(), test.want) {
					t.Errorf("%s: got error %v, want %q", reader, err, test.want)
				}
			}
		})
	}
}

func TestOnlyLenientSkipsUnknownKeys(t *testing.T) {
	for name, test := range unknownKeys {
		t.Run(name, func(t *testing.T) {
			var m batch

			strictErr := json.Unmarshal([]byte(test.input), new(batch))
			lenientErr := m.UnmarshalJSONLenient([]byte(test.input))

			if strictErr == nil || strictErr.Error() != test.want {
				t.Errorf("Unmarshal: got error %v, want %q", strictErr, test.want)
			}
			if lenientErr != nil || m.Port != 1 {
				t.Errorf("UnmarshalJSONLenient: got port %d and error %v, want port 1", m.Port, lenientErr)
			}
		})
	}
}

// A caller of the methods need not check the syntax first, as package json does.
func TestInvalidSyntax(t *testing.T) {
	inputs := []string{`{}}`, `{} {}`, "{}\u00a0", `{1: 2}`, `{"port" 1}`, `{"port": 1,}`, `{"job_ids": [1,]}`, `{"jobs": []]`}
	for n := range len(everyField) {
		inputs = append(inputs, everyField[:n])
	}

	for _, input := range inputs {
		for reader, read := range readers {
			if err := read(new(batch), []byte(input)); !errors.As(err, new(*json.SyntaxError)) {
				t.Errorf("%s(%q): got error %v, want a SyntaxError", reader, input, err)
			}
		}
	}
}

func TestMessageSharesNoMemory(t *testing.T) {
	input := []byte(everyField)
	var m batch
	if err := m.UnmarshalJSON(input); err != nil {
		t.Fatal(err)
	}
	earlier := m

	clear(input)
	if err := m.UnmarshalJSON([]byte(`{"data": "AQE=", "hosts": ["x"], "jobs": [{"owner": {}}]}`)); err != nil {
		t.Fatal(err)
	}

	if diff := cmp.Diff(usedBatch(t), &earlier); diff != "" {
		t.Errorf("copy of the message (-want +got):\n%s", diff)
	}
}
