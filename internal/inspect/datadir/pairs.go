package datadir

import (
	"bytes"
	"encoding/json"
	"strings"

	"github.com/kgen-go/kgen/internal/text/jsonsyntax"
)

// pairFiles has the files of names and values, which are recognized by their names
// alone. Lock files are empty.
var pairFiles = map[string]Kind{
	"meta.properties":      MetaProperties,
	"partition.metadata":   PartitionMetadata,
	"quorum-state":         QuorumState,
	".kafka_cleanshutdown": CleanShutdown,
	".lock":                Lock,
}

// pairs lists names and values. Some brokers write them as lines, others as JSON.
func (l *listing) pairs() {
	if bytes.HasPrefix(l.data, []byte("{")) {
		l.object()
		return
	}

	number := 0
	for text := range strings.Lines(l.text()) {
		number++
		text = strings.TrimSpace(text)
		if text == "" || text[0] == '#' {
			continue
		}

		i := strings.IndexAny(text, "=:")
		if i < 1 {
			l.problem("line %d: %.40q is not a key-value pair", number, text)
			continue
		}
		l.line("%s: %s", strings.TrimSpace(text[:i]), strings.TrimSpace(text[i+1:]))
	}
}

// object lists the keys of a JSON object in their order.
func (l *listing) object() {
	d := json.NewDecoder(bytes.NewReader(l.data))
	d.Token() // the opening brace
	for separator := ""; ; separator = "," {
		offset := d.InputOffset()
		name, err := d.Token()
		if err != nil {
			l.invalidJSON(offset, separator, err)
			return
		}
		if name == json.Delim('}') {
			return
		}

		offset = d.InputOffset()
		var value json.RawMessage
		if err := d.Decode(&value); err != nil {
			l.invalidJSON(offset, ":", err)
			return
		}
		l.line("%s: %s", name, value)
	}
}

// invalidJSON reports an error in the key or value that follows offset and the expected separator.
// After an error, the offset of a json.Decoder depends on the version of Go.
func (l *listing) invalidJSON(offset int64, separator string, err error) {
	const space = " \t\r\n"
	rest := bytes.TrimLeft(l.data[offset:], space)
	rest = bytes.TrimLeft(bytes.TrimPrefix(rest, []byte(separator)), space)
	l.problem("at byte %d: invalid JSON: %v", len(l.data)-len(rest), jsonsyntax.Correct(err, l.data))
}
