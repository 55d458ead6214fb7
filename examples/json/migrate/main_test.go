package main

import (
	"encoding/json"
	"testing"
)

// The producer ID is 2^53 + 1, which a float64 cannot hold.
func Example() {
	main()
	// Output:
	// json: unknown field "GenerationId"
	// billing 9007199254740993 7
}

func TestNothingAfterTheFirstValueIsIgnored(t *testing.T) {
	for _, stored := range []string{"{}\n{}\n", "{} {}", "{}\n{", "{}]"} {
		if err := decode([]byte(stored), new(any)); err == nil {
			t.Errorf("decode(%q) succeeds", stored)
		}
	}
}

func TestNestedKeys(t *testing.T) {
	var tree any
	if err := decode([]byte(`{"A":0,"Topics":[{"Partitions":[{"A":1},{"A":2,"B":3}]},{"Partitions":null}]}`), &tree); err != nil {
		t.Fatal(err)
	}

	rename(tree, []string{"Topics", "Partitions"}, "A", "B")

	const want = `{"A":0,"Topics":[{"Partitions":[{"B":1},{"A":2,"B":3}]},{"Partitions":null}]}`
	if got, err := json.Marshal(tree); string(got) != want {
		t.Errorf("got %s (%v), want %s", got, err, want)
	}
}
