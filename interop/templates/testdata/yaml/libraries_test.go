package app_test

import (
	"fmt"

	"example.com/app/wire"
	yamlv3 "go.yaml.in/yaml/v3"
	"sigs.k8s.io/yaml"
)

// The offset is too large for a float64.
const request = `
topics:
  - partitions:
      - fetch_offset: 9007199254740993
`

func Example_tagsAndDefaults() {
	req := wire.NewFetchRequest()

	err := yaml.Unmarshal([]byte(request), req)

	p := req.Topics[0].Partitions[0]
	fmt.Println(err, p.FetchOffset, p.CurrentLeaderEpoch)
	// Output: <nil> 9007199254740993 -1
}

func Example_keepsNull() {
	text, err := yaml.Marshal(wire.OffsetFetchRequestGroup{GroupId: "billing"})

	fmt.Print(string(text), err)
	// Output:
	// group_id: billing
	// member_epoch: 0
	// member_id: null
	// topics: null
	// <nil>
}

func Example_needsQuotes() {
	for _, name := range []string{`no`, `"no"`, `123`, `"123"`} {
		err := yaml.Unmarshal([]byte("topics: [{topic: "+name+"}]"), wire.NewFetchRequest())
		fmt.Println(name, err == nil)
	}
	// Output:
	// no false
	// "no" true
	// 123 false
	// "123" true
}

func Example_v3IgnoresTemplates() {
	req := wire.NewFetchRequest()

	err := yamlv3.Unmarshal([]byte(request), req)

	p := req.Topics[0].Partitions[0]
	fmt.Println(err, p.FetchOffset, p.CurrentLeaderEpoch)
	// Output: <nil> 0 0
}

func Example_v3LosesNull() {
	text, err := yamlv3.Marshal(wire.OffsetFetchRequestGroup{GroupId: "billing"})

	fmt.Print(string(text), err)
	// Output:
	// groupid: billing
	// memberid: ""
	// memberepoch: 0
	// topics: []
	// unknowntags: ""
	// <nil>
}

func Example_emptyDocumentChangesNothing() {
	req := wire.NewFetchRequest()
	req.MinBytes = 7

	err := yaml.UnmarshalStrict([]byte("# min_bytes: 1"), req)

	fmt.Println(err, req.MinBytes)
	// Output: <nil> 7
}

func Example_onlyStrictChecksTheEnvelopeAndDuplicates() {
	for _, text := range []string{"dryRun: true", "request: {min_bytes: 1, min_bytes: 2}"} {
		var job struct {
			DryRun  bool `json:"dry_run"`
			Request *wire.FetchRequest
		}
		fmt.Println(yaml.Unmarshal([]byte(text), &job) == nil, yaml.UnmarshalStrict([]byte(text), &job) == nil)
	}
	// Output:
	// true false
	// true false
}
