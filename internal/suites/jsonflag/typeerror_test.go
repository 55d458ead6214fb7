package jsonflag

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// wrongTypes has inputs that yield an UnmarshalTypeError, each with its Field. A | marks the
// Offset: the end of the wrong value, or of its opening bracket.
var wrongTypes = map[string]struct{ input, field string }{
	"string for integer":      {`{"port": 1, "offset": "1"|, "kind": ""}`, "offset"},
	"bool for integer":        {`{"offset": true|}`, "offset"},
	"array for integer":       {`{"offset": [|1, 2]}`, "offset"},
	"object for integer":      {`{"offset": {|"a": 1}}`, "offset"},
	"fraction":                {`{"offset": 1.5|}`, "offset"},
	"negative unsigned":       {`{"port": -1|}`, "port"},
	"string for float":        {`{"weight": "NaN"|}`, "weight"},
	"float overflow":          {`{"weight": 1e999|}`, "weight"},
	"name of error code":      {`{"error_code": "NOT_COORDINATOR"|}`, "error_code"},
	"number for bool":         {`{"dry_run": 1|}`, "dry_run"},
	"number for string":       {`{"kind": 12|}`, "kind"},
	"number for nullable":     {`{"note": 604800000|}`, "note"},
	"array for nullable":      {`{"note": [|"a"]}`, "note"},
	"number for UUID":         {`{"id": 12|}`, "id"},
	"object for UUID":         {`{"id": {|}}`, "id"},
	"number for bytes":        {`{"data": 12|}`, "data"},
	"object for tags":         {`{"unknown_tags": {|"7": "00"}}`, "unknown_tags"},
	"element of numbers":      {`{"job_ids": [1, "2"|, 3]}`, "job_ids"},
	"element of strings":      {`{"hosts": ["a", false|]}`, "hosts"},
	"element of bytes":        {`{"chunks": [null, 1|]}`, "chunks"},
	"in struct":               {`{"quota": {"limit": ""|}}`, "quota.limit"},
	"after struct":            {`{"quota": {"limit": 1}, "jobs": [{}], "port": ""|}`, "port"},
	"overflow in element":     {`{"jobs": [{}, {"retries": 128|}]}`, "jobs.retries"},
	"in nullable struct":      {`{"jobs": [{"owner": {"name": 1|}}]}`, "jobs.owner.name"},
	"white space":             {"{\r\n\t\"port\" :\n true| \n}\n\n", "port"},
	"after multibyte letters": {`{"kind": "café \u00e9", "port": ""|}`, "port"},
	"escaped key":             {`{"\u0070ort": ""|}`, "port"},
}

// plainBatch has the keys of a batch, but no methods at any depth, so package json reads it alone.
type plainBatch struct {
	Offset      int64
	Port        uint16
	Weight      float64
	DryRun      bool  `json:"dry_run"`
	ErrorCode   int16 `json:"error_code"`
	Kind        string
	Note        *string
	ID          string
	Data        []byte
	JobIDs      []int32 `json:"job_ids"`
	Hosts       []string
	Chunks      [][]byte
	UnknownTags string `json:"unknown_tags"`
	Quota       struct{ Limit int32 }
	Jobs        []struct {
		Retries int8
		Owner   *struct{ Name string }
	}
}

// A location is the part of an UnmarshalTypeError that says where the wrong value is.
type location struct {
	Struct, Field string
	Offset        int64
}

func locationOf(t *testing.T, err error) location {
	t.Helper()
	var typeErr *json.UnmarshalTypeError
	if !errors.As(err, &typeErr) {
		t.Fatalf("got error %v, want an UnmarshalTypeError", err)
	}
	return location{typeErr.Struct, typeErr.Field, typeErr.Offset}
}

// cutMark returns marked without its |, and the index of that mark.
func cutMark(marked string) (input []byte, offset int64) {
	before, after, _ := strings.Cut(marked, "|")
	return []byte(before + after), int64(len(before))
}

func TestTypeErrorLocatesValue(t *testing.T) {
	for name, test := range wrongTypes {
		t.Run(name, func(t *testing.T) {
			input, offset := cutMark(test.input)
			want := location{"Batch", test.field, offset}

			for reader, read := range readers {
				got := locationOf(t, read(new(batch), input))

				if diff := cmp.Diff(want, got); diff != "" {
					t.Errorf("%s (-want +got):\n%s", reader, diff)
				}
			}
		})
	}
}

// Field is not compared, because package json adds indexes to it from Go 1.27.
func TestTypeErrorHasOffsetOfPackageJSON(t *testing.T) {
	for name, test := range wrongTypes {
		t.Run(name, func(t *testing.T) {
			input, _ := cutMark(test.input)
			want := locationOf(t, json.Unmarshal(input, new(plainBatch)))

			got := locationOf(t, json.Unmarshal(input, new(batch)))

			if got.Offset != want.Offset {
				t.Errorf("got offset %d, want %d", got.Offset, want.Offset)
			}
		})
	}
}

// Package json passes only the message to UnmarshalJSON, and must not add its own position.
func TestTypeErrorIsRelativeToMessage(t *testing.T) {
	type envelope struct {
		Value   batch
		Pointer *batch
		List    []batch
	}
	message, offset := cutMark(`{"jobs": [{"retries": "3"|}]}`)
	want := location{"Batch", "jobs.retries", offset}

	for name, test := range map[string]struct {
		format string
		target any
	}{
		"white space": {"\n  %s\n", new(batch)},
		"value":       {`{"value": %s}`, new(envelope)},
		"pointer":     {`{"pointer": %s}`, new(envelope)},
		"list":        {`{"list": [{}, %s]}`, new(envelope)},
	} {
		t.Run(name, func(t *testing.T) {
			err := json.Unmarshal(fmt.Appendf(nil, test.format, message), test.target)

			if diff := cmp.Diff(want, locationOf(t, err)); diff != "" {
				t.Errorf("Unmarshal (-want +got):\n%s", diff)
			}
		})
	}
}

// Package json rejects these inputs in another way, or never passes them to a method.
func TestTypeErrorFromMethod(t *testing.T) {
	for name, test := range map[string]struct{ input, field string }{
		"leading white space": {" \r\n\t{\"port\": \"\"|} ", "port"},
		"after unknown keys":  {`{"new": [{"port": ""}], "quota": {"max": 1, "limit": ""|}}`, "quota.limit"},
		"key of other style":  {`{"Jobs": [], "timeoutMs": ""|}`, "timeoutMs"},
		"element of old UUID": {`{"id": [1, 256|, 3]}`, "id"},
	} {
		t.Run(name, func(t *testing.T) {
			input, offset := cutMark(test.input)

			err := new(batch).UnmarshalJSONLenient(input)

			if diff := cmp.Diff(location{"Batch", test.field, offset}, locationOf(t, err)); diff != "" {
				t.Errorf("UnmarshalJSONLenient (-want +got):\n%s", diff)
			}
		})
	}
}

func TestTypeErrorStatesPathOnce(t *testing.T) {
	want := "Batch.jobs[0].retries: " + json.Unmarshal([]byte(`"3"`), new(int8)).Error()

	err := json.Unmarshal([]byte(`{"jobs": [{"retries": "3"}]}`), new(batch))

	if err == nil || err.Error() != want {
		t.Errorf("got error %v, want %q", err, want)
	}
}
