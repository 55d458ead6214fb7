package compare

import "github.com/kgen-go/kgen/internal/model"

// This file recognizes the two styles in which Kafka's schemas describe a coordinator record.
// A stored key starts with the number of its record type. For type 3, these give the same bytes:
//
//	former style:  "type": "data",                         "validVersions": "3"
//	current style: "type": "coordinator-key", "apiKey": 3, "validVersions": "0"
//
// Either set can have either style, because users also compare a release with an earlier one.

// changesRecordStyle reports whether one message is the key or value of a coordinator record
// in the current style, and the other has the former style.
func changesRecordStyle(from, to *model.Message) bool {
	becomesRecord := isCoordinatorRecord(to) && !from.HasAPIKey
	becomesData := isCoordinatorRecord(from) && !to.HasAPIKey
	return becomesRecord || becomesData
}

func isCoordinatorRecord(m *model.Message) bool {
	return m.Type == model.CoordinatorKey || m.Type == model.CoordinatorValue
}

// restyledKeyClass returns the class for the change of validVersions between the two styles
// of one key. It returns false for all other messages.
func restyledKeyClass(from, to *model.Message) (class Class, ok bool) {
	var former, current *model.Message
	switch {
	case isSameKey(from, to):
		former, current = from, to
	case isSameKey(to, from):
		former, current = to, from
	default:
		return "", false
	}

	// Fields are compared only within a version, which would miss a change between these two.
	formerLayout := layoutOf(former.Body, current.APIKey, layoutHashes{})
	currentLayout := layoutOf(current.Body, 0, layoutHashes{})
	if formerLayout != currentLayout {
		return Wire, true
	}
	return Source, true // Encode takes another version for the same record
}

// isSameKey reports whether the messages are the key of one record type, in the former and the current style.
func isSameKey(former, current *model.Message) bool {
	numberedByVersion := !former.HasAPIKey && former.Valid.Contains(current.APIKey)
	numberedByKey := current.Type == model.CoordinatorKey && current.Valid.Contains(0)
	return numberedByVersion && numberedByKey
}
