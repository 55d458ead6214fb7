package layouts

import (
	"slices"

	"github.com/kgen-go/kgen/internal/suites/layouts"
)

// merge joins the layouts of each message, which must be adjacent and in ascending order:
//
//	A versions=0        A versions=1        A versions=0-1
//		x int32     +       x int32     =       x int32
//		                    y bool              y bool versions=1+
func merge(documented []*layouts.Message) []*layouts.Message {
	var messages []*layouts.Message
	for _, layout := range documented {
		if len(messages) == 0 || messages[len(messages)-1].Name != layout.Name {
			messages = append(messages, &layouts.Message{Name: layout.Name, Key: layout.Key})
		}

		m := messages[len(messages)-1]
		m.Versions = extend(m.Versions, layout.Versions)
		m.Flexible = extend(m.Flexible, layout.Flexible)
		for i, r := range layout.Headers {
			m.Headers[i] = extend(m.Headers[i], r)
		}
		m.Fields = mergeFields(m.Fields, layout.Fields)
	}
	return messages
}

// mergeFields adds the fields of the next version to merged. A field that moves or changes its
// type or tag gets a second entry.
func mergeFields(merged, next []*layouts.Field) []*layouts.Field {
	position := 0
	for _, f := range next {
		continues := func(old *layouts.Field) bool {
			sameType := old.Type == f.Type && old.Array == f.Array
			return old.Name == f.Name && sameType && old.Tag == f.Tag && old.Versions.Below == f.Versions.From
		}
		if i := slices.IndexFunc(merged[position:], continues); i >= 0 {
			position += i
		} else {
			merged = slices.Insert(merged, position, &layouts.Field{Name: f.Name, Type: f.Type, Array: f.Array, Tag: f.Tag})
		}

		entry := merged[position]
		entry.Versions = extend(entry.Versions, f.Versions)
		entry.Null = extend(entry.Null, f.Null)
		entry.Classic = extend(entry.Classic, f.Classic)
		entry.Fields = mergeFields(entry.Fields, f.Fields)
		position++
	}
	return merged
}

// extend returns the smallest range that has r and the later versions of next.
// If that fills a gap, checkLossless fails.
func extend(r, next layouts.Range) layouts.Range {
	switch {
	case next.Empty():
		return r
	case r.Empty():
		return next
	}
	return layouts.Range{From: r.From, Below: next.Below}
}
