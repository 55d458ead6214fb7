package schemacheck

import (
	"strings"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/schema"
)

// Needed returns the paths of the files that a set must keep for the names in [Options.Only]: the headers,
// the selected messages with their partners, and the broken files that seem meant to hold one.
func Needed(files []*schema.File, unparsed []schema.Unparsed, only []string) map[string]bool {
	var messages []*messageSpec
	for _, file := range files {
		messages = append(messages, readMessage(file))
	}
	s := newSelection(only, messages)

	needed := map[string]bool{}
	for _, m := range messages {
		needed[m.file.Path] = s.lacks(stem(m.file.Name))
	}
	for _, m := range s.related() {
		needed[m.file.Path] = true
	}
	for _, file := range unparsed {
		needed[file.Path] = s.mayInclude(file)
	}
	return needed
}

// Outline returns a message for each file, whatever its errors, with only a name, a type and an API key.
// For a file that does not parse, it goes by the file's name.
func Outline(files []*schema.File, unparsed []schema.Unparsed) *model.Set {
	set := &model.Set{}
	for _, file := range files {
		m := readMessage(file)
		set.Messages = append(set.Messages, &model.Message{Name: m.name.value, Type: m.likelyType(), APIKey: int16(m.apiKey.value)})
	}

	for _, file := range unparsed {
		m := &model.Message{Name: stem(file.Name), APIKey: -1}
		switch {
		case strings.HasSuffix(m.Name, "Request"):
			m.Type = model.Request
		case strings.HasSuffix(m.Name, "Response"):
			m.Type = model.Response
		}
		set.Messages = append(set.Messages, m)
	}
	return set
}
