package layout

import (
	"maps"
	"slices"

	"github.com/kgen-go/kgen/internal/kafkadata/payloads"
	"github.com/kgen-go/kgen/internal/model"
)

// MessageIn returns the message that the bytes field f of m may contain, or nil.
func (c *Catalog) MessageIn(m *model.Message, f *model.Field) *model.Message {
	return c.Message(bytesMessages[bytesField{m.Name, f.Name}].Holds)
}

// Containers describes where m occurs within other messages and records. The
// result is empty for messages that are sent on their own.
func (c *Catalog) Containers(m *model.Message) []string {
	var list []string
	for _, f := range payloads.Fields {
		if f.Holds == m.Name {
			list = append(list, f.Message+"."+f.Name)
		}
	}
	slices.Sort(list)

	switch m.Type {
	case model.CoordinatorKey, model.CoordinatorValue:
		for _, topic := range slices.Sorted(maps.Keys(coordinatorTopics)) {
			set := c.SetWith(coordinatorTopics[topic])
			switch {
			case set == nil || set.Message(m.Name) != m:
			case m.Type == model.CoordinatorKey:
				list = append(list, "keys of records in "+topic+", after their type (int16)")
			default:
				list = append(list, "values of records in "+topic+", after their version (int16)")
			}
		}
	case model.Metadata:
		for _, topic := range slices.Sorted(maps.Keys(metadataTopics)) {
			if set := c.SetWith(metadataTopics[topic]); set != nil && set.Message(m.Name) == m {
				list = append(list,
					"values of records in "+topic+", after the version of the frame, their type and version (varints)")
			}
		}
	}

	if m.Name == "EndTxnMarker" || slices.Contains(slices.Collect(maps.Values(controlValues)), m.Name) {
		list = append(list, "values of control records")
	}
	return list
}
