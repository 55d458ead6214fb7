// Migrate renames a key in the stored JSON of a TxnOffsetCommit request, whose field GenerationId
// became GenerationIdOrMemberEpoch in Kafka 4.4.
package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"log"

	"github.com/kgen-go/kgen/gen/kafka"
)

func main() {
	stored := []byte(`{"GroupId": "billing", "ProducerId": 9007199254740993, "GenerationId": 7}`)
	fmt.Println(decode(stored, kafka.NewTxnOffsetCommitRequest())) // json.Unmarshal would ignore the old key

	var tree any
	if err := decode(stored, &tree); err != nil {
		log.Fatal(err)
	}
	rename(tree, nil, "GenerationId", "GenerationIdOrMemberEpoch")
	migrated, err := json.Marshal(tree)
	if err != nil {
		log.Fatal(err)
	}

	req := kafka.NewTxnOffsetCommitRequest()
	if err := decode(migrated, req); err != nil {
		log.Fatal(err)
	}
	fmt.Println(req.GroupId, req.ProducerId, req.GenerationIdOrMemberEpoch)
}

// decode is like json.Unmarshal, but rejects a key that has no field, such as that of a renamed or
// removed one. It cannot detect an old key whose name now belongs to another field.
func decode(data []byte, v any) error {
	if !json.Valid(data) { // Decode would ignore all but the first value
		return errors.New("want exactly one valid JSON value")
	}
	d := json.NewDecoder(bytes.NewReader(data))
	d.DisallowUnknownFields()
	d.UseNumber() // a float64 would round large IDs and offsets
	return d.Decode(v)
}

// rename changes a key in the objects at path, such as {"Topics", "Partitions"}.
// It skips objects that already have the new key.
func rename(tree any, path []string, from, to string) {
	switch tree := tree.(type) {
	case []any:
		for _, element := range tree {
			rename(element, path, from, to)
		}
	case map[string]any:
		if len(path) > 0 {
			rename(tree[path[0]], path[1:], from, to)
			return
		}

		value, hasOld := tree[from]
		if _, hasNew := tree[to]; hasOld && !hasNew {
			tree[to] = value
			delete(tree, from)
		}
	}
}
