package compat

// renames lists the fields that Kafka has renamed since a release stored them, oldest first.
// The tests apply it to stored JSON, as users must. An entry looks like this:
//
//	{old: "FetchRequest.Topics.Partitions.Partition", new: "PartitionIndex"},
var renames = []rename{}

// A rename changes a key in every form of JSON. Both keys are spelled as in Go.
type rename struct {
	old string // the message, the current names of the enclosing fields, and the old key
	new string // the new key alone, or noSuccessor
}

// noSuccessor states that Kafka removed a field, although it added another one to the same
// struct and versions. Like any removal, it needs an upgrade step too.
const noSuccessor = "none"
