package wire

import (
	"fmt"
	"testing"

	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// A compact length is 00 for null, and 01 for empty. A nullable struct starts with 01 if it is
// present. Each struct, including the message, ends with 00 if it has no tagged fields.
func TestEncodeAcceptsStructThatReplacesNull(t *testing.T) {
	for name, test := range map[string]struct {
		message kwire.Message // with a nil Input
		version int16
		want    string
	}{
		"records become empty":              {new(Job), 0, "01 00 00"},
		"nullable records stay null":        {new(Job), 1, "00 00 00"},
		"in an inner struct":                {new(Job), 2, "01 00 00 00"},
		"in an inner nullable struct":       {new(Job), 3, "01 01 00 00 00"},
		"after an empty array":              {new(Job), 4, "01 01 00 00 00"},
		"inner tagged struct stays omitted": {new(Job), 5, "00 00"},
		"tagged struct stays omitted":       {new(TaggedJob), 1, "00"},
		"outer tagged struct stays omitted": {&Queue{Next: new(QueueNext)}, 0, "00"},
	} {
		t.Run(name, func(t *testing.T) {
			lost := kreflect.Trim(test.message, test.version)
			encoded, err := test.message.Encode(nil, test.version)

			if got := fmt.Sprintf("% x", encoded); err != nil || got != test.want {
				t.Errorf("Encode() = %s, %v, want %s", got, err, test.want)
			}
			if len(lost) != 1 || lost[0].Field.Name != "Input" {
				t.Errorf("Trim() = %v, want only Input", lost)
			}
		})
	}
}
