package fetch_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"strings"

	"github.com/kgen-go/kgen/examples/json/fetch"
	"github.com/kgen-go/kgen/gen/kafka"
)

// With -json, omitted fields get their defaults at every depth. Here, that of the leader epoch is -1.
func Example() {
	input := `{"topics": [{"partitions": [{"fetch_offset": 42}]}]}`
	req := fetch.NewFetchRequest()
	if err := json.Unmarshal([]byte(input), req); err != nil {
		log.Fatal(err)
	}
	p := req.Topics[0].Partitions[0]
	fmt.Println(p.FetchOffset, p.CurrentLeaderEpoch)
	// Output: 42 -1
}

// An envelope holds the message in a named field. If it embedded the message, it would inherit
// UnmarshalJSON, which rejects the envelope's own keys.
func Example_envelope() {
	var job struct {
		DryRun  bool                `json:"dry_run"`
		Request *fetch.FetchRequest `json:"request"` // nil if omitted or null
	}
	d := json.NewDecoder(strings.NewReader(`{"dry_run": true, "request": {"topics": [{"name": "orders"}]}}`))
	d.DisallowUnknownFields() // for the envelope's own keys
	fmt.Println(d.Decode(&job))
	// Output: FetchRequest.topics[0]: unknown key "name"
}

// The text of an error starts with the path of the wrong value. If a number, a bool, a string, bytes or
// a UUID has a value of the wrong type, or a number is out of range, the error usually also wraps a
// *json.UnmarshalTypeError, from which you can build a message of your own.
//
// Field has the keys as the input spells them, joined by dots and without indexes. Offset is the number of
// bytes up to the end of the wrong value or, for an array or an object, up to the end of its opening bracket.
//
// Both are relative to the message, because json.Unmarshal passes only the message to UnmarshalJSON.
// So in an envelope, Field lacks the envelope's keys. Offset counts from the message's opening brace,
// and excludes any white space before it. If you call UnmarshalJSON or UnmarshalJSONLenient yourself,
// Offset counts from the start of your argument.
//
// Other errors have their path only in the text. Examples are an unknown key, null for a number, a wrong
// type for a struct or a list, an array for bytes, and an object for a nullable string.
func Example_wrongType() {
	input := `{"topics": [{"partitions": [{"fetch_offset": "42"}]}]}`
	err := json.Unmarshal([]byte(input), fetch.NewFetchRequest())

	if typeErr, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		fmt.Println(typeErr.Field, typeErr.Offset)
	}
	// Output: topics.partitions.fetch_offset 49
}

// UnmarshalJSONLenient drops the keys that a newer schema has added. json.Unmarshal never calls that
// method, so the envelope holds the message as raw JSON.
func Example_newerSchema() {
	var job struct{ Request json.RawMessage }
	if err := json.Unmarshal([]byte(`{"request": {"min_bytes": 1, "newer": 2}}`), &job); err != nil {
		log.Fatal(err)
	}
	req := fetch.NewFetchRequest()
	err := req.UnmarshalJSONLenient(job.Request)
	fmt.Println(req.MinBytes, err)
	// Output: 1 <nil>
}

// Package kafka is generated without -json. The constructor sets SessionEpoch to -1, but the structs
// that encoding/json creates have 0 instead of that default.
func Example_withoutFlag() {
	input := `{"ReplicaState": {}, "Topics": [{"Partitions": [{}]}]}`
	req := kafka.NewFetchRequest()

	err := json.Unmarshal([]byte(input), req)

	fmt.Println(err, req.SessionEpoch, req.GetReplicaState().ReplicaId, req.Topics[0].Partitions[0].CurrentLeaderEpoch)
	// Output: <nil> -1 0 0
}
