package compat

// renames lists the fields and messages that Kafka has renamed since a release stored them, oldest
// first. The tests apply it to stored JSON, as users must. Entries look like these:
//
//	{old: "FetchRequest.Topics.Partitions.Partition", new: "PartitionIndex"},
//	{old: "ListOffsetRequest", new: "ListOffsetsRequest"},
//	{old: noOldKey, new: "FetchRequest.Topics.Priority"},
var renames = []rename{}

// A rename changes a name in every form of JSON. Keys are spelled as in Go.
type rename struct {
	old string // the old name, after the current names of the message and fields that enclose it
	new string // the new name alone; with noOldKey, the whole path
}

// noOldKey states that a field is not a renamed one, although Kafka added it to a stored version.
const noOldKey = "none"

// currentName returns the name that a stored message has now.
func currentName(message string, renames []rename) string {
	for _, r := range renames {
		if r.old == message {
			message = r.new
		}
	}
	return message
}
