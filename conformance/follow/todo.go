package main

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/compare"
	"github.com/kgen-go/kgen/internal/model"
)

// todo returns the list of tasks as Markdown.
func todo(version string, sections []section, tables []string) []byte {
	var b bytes.Buffer
	fmt.Fprintf(&b, "# Schemas of Kafka %s: tasks\n\n"+
		"These tasks are part of the recipe \"A Kafka release\" in `internal/README.md`.\n"+
		"A released set keeps its facts, so make these changes in a copy, which becomes a new set.\n"+
		"Copy the facts from Kafka's schemas, but write all descriptions in your own words.\n", version)

	done := len(tables) == 0
	for _, s := range sections {
		if len(s.diffs)+len(s.refused) == 0 {
			continue
		}
		done = false
		fmt.Fprintf(&b, "\n## A copy of schemas/%s\n", s.set.Name)
		s.newMessages(&b)
		s.newFields(&b)
		s.changed(&b)
		s.removed(&b)
		boxes(&b, "### Errors from kgen's rules", s.refused)
		boxes(&b, "### APIs for `kapi/internal/shared/apis/table.go`", s.apiTasks())
		boxes(&b, "### For `CHANGELOG.md`: what breaks if users select the new set", s.breaking())
	}

	boxes(&b, "## Tables and lists in the code", tables)
	if done {
		b.WriteString("\nNothing to do: all schemas are the same.\n")
	}
	return b.Bytes()
}

// list writes the differences of the given kinds under a heading, if there are any.
func (s section) list(b *bytes.Buffer, heading string, is func(compare.Kind) bool, write func(d compare.Difference)) {
	first := true
	for _, d := range s.diffs {
		if !is(d.Kind) {
			continue
		}
		if first {
			fmt.Fprintf(b, "\n### %s\n\n", heading)
			first = false
		}
		write(d)
	}
}

// boxes writes the items with boxes to tick under a heading, if there are any.
func boxes[T any](b *bytes.Buffer, heading string, items []T) {
	for i, item := range items {
		if i == 0 {
			fmt.Fprintf(b, "\n%s\n\n", heading)
		}
		fmt.Fprintf(b, "- [ ] %v\n", item)
	}
}

func only(kinds ...compare.Kind) func(compare.Kind) bool {
	return func(k compare.Kind) bool { return slices.Contains(kinds, k) }
}

func (s section) newMessages(b *bytes.Buffer) {
	s.list(b, "New messages", only(compare.MessageAdded), func(d compare.Difference) {
		fmt.Fprintf(b, "- [ ] `%s.json`: %s; describe its purpose and what each version changes\n",
			d.Message, d.New.Value)
		s.abouts(b, d.Message, "")
	})
}

func (s section) newFields(b *bytes.Buffer) {
	s.list(b, "New fields, which need an `about`", only(compare.FieldAdded), func(d compare.Difference) {
		s.abouts(b, d.Message, d.Field)
	})
}

// message returns a message of the release, or nil if it has none of that name.
func (s section) message(name string) *model.Message {
	i := slices.IndexFunc(s.theirs.Messages, func(m *model.Message) bool { return m.Name == name })
	if i < 0 {
		return nil
	}
	return s.theirs.Messages[i]
}

// abouts lists the fields of a message that need a description: the field at path
// and the fields within it, or all fields if path is empty.
func (s section) abouts(b *bytes.Buffer, message, path string) {
	eachField(s.message(message).Body, "", map[*model.Struct]bool{}, func(at string, f *model.Field) {
		if path == "" || at == path || strings.HasPrefix(at, path+".") {
			indent := "  "
			if path == at {
				indent = ""
			}
			fmt.Fprintf(b, "%s- [ ] `about` of `%s.%s`, versions %s\n", indent, message, at, f.Versions)
		}
	})
}

// eachField calls visit for the fields of a struct and of its nested structs,
// with the path to each field. A struct that is used several times is visited
// once.
func eachField(s *model.Struct, path string, seen map[*model.Struct]bool, visit func(path string, f *model.Field)) {
	if seen[s] {
		return
	}
	seen[s] = true

	for _, f := range s.Fields {
		at := f.Name
		if path != "" {
			at = path + "." + f.Name
		}
		visit(at, f)
		if inner := f.Type.Inner(); inner != nil {
			eachField(inner, at, seen, visit)
		}
	}
}

func (s section) changed(b *bytes.Buffer) {
	isChange := func(k compare.Kind) bool {
		return !only(compare.MessageAdded, compare.FieldAdded, compare.MessageRemoved, compare.FieldRemoved)(k)
	}
	s.list(b, "Changed facts", isChange, func(d compare.Difference) {
		hint := ""
		if d.Kind == compare.ValidVersions {
			hint = "; describe in the comment what the new versions change"
		}
		fmt.Fprintf(b, "- [ ] `%s`: %s%s\n", d.Subject(), d.Text(), hint)
	})
}

func (s section) removed(b *bytes.Buffer) {
	s.list(b, "Removed", only(compare.MessageRemoved, compare.FieldRemoved), func(d compare.Difference) {
		fmt.Fprintf(b, "- [ ] `%s`: %s\n", d.Subject(), d.Text())
	})
}

// apiTasks returns a task for each API that is new or has other versions.
func (s section) apiTasks() []string {
	var tasks []string
	for _, d := range s.diffs {
		if m := s.message(d.Message); m == nil || m.Type != model.Request {
			continue
		}
		switch d.Kind {
		case compare.MessageAdded:
			tasks = append(tasks, fmt.Sprintf("`%s`: add a row; unless Kafka's admin client sends it, "+
				"also add it to `conformance/routes/testdata/senders.txt`", d.API))
		case compare.ValidVersions:
			tasks = append(tasks, fmt.Sprintf("`%s`: check that its row suits versions %s, and still suits the released ones", d.API, d.New.Value))
		}
	}
	return tasks
}

// breaking returns the changes that can break a program that moves to the new set.
func (s section) breaking() []string {
	var changes []string
	for _, d := range s.diffs {
		if d.Class.AtLeast(compare.Source) {
			changes = append(changes, fmt.Sprintf("`%s`: %s", d.Subject(), d.Text()))
		}
	}
	return changes
}
