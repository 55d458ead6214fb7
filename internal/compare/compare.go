// Package compare finds the differences between two sets of messages. It
// compares how messages are encoded and what programs can do with them, but not
// descriptions, comments and the layout of the schema files.
//
// "Version" always means a version of the protocol; the two sets are "old" and "new". A version
// is shared if both sets have it. It is unstable if it is the latest one of a request with
// latestVersionUnstable, which allows its encoding to change. A field is inline in the versions
// in which it is encoded in order, and not as a tagged field.
package compare

import (
	"cmp"
	"slices"

	"github.com/kgen-go/kgen/internal/model"
)

// Sets returns the differences between two sets, sorted by message name.
//
// It first matches messages with the same name. Among the rest, it matches
// those with the same type and API key, because they were probably renamed.
// Fields are matched in a similar way; see pairFields.
func Sets(from, to *model.Set) []Difference {
	oldVersions, newVersions := versionsOf(from), versionsOf(to)

	var diffs []Difference
	for _, p := range pairMessages(from.Messages, to.Messages) {
		c := comparer{old: p.old, new: p.new, visits: map[structVisit]int{}}
		if p.old != nil && p.new != nil {
			c.oldStable, c.newStable = oldVersions.stable(p.old), newVersions.stable(p.new)
			c.oldUsed, c.newUsed = oldVersions.used(p.old), newVersions.used(p.new)
		}

		c.compareMessage()
		diffs = append(diffs, c.diffs...)
	}
	return foldAPIs(diffs)
}

// foldAPIs replaces the two differences for a removed API by a single one, which
// has the request as Message and the response as Partner.
func foldAPIs(diffs []Difference) []Difference {
	var folded []Difference
	for _, d := range diffs {
		i := slices.IndexFunc(folded, func(o Difference) bool {
			isPartner := o.Message == d.API+"Request" && d.Message == o.API+"Response"
			bothRemoved := o.Kind == d.Kind && o.RemovesMessage() && d.RemovesMessage()
			return isPartner && bothRemoved
		})
		if i >= 0 {
			folded[i].Partner = d.Message
			continue
		}
		folded = append(folded, d)
	}
	return folded
}

// messagePair is a message in both sets. It is nil in a set that does not have
// it.
type messagePair struct {
	old, new *model.Message
}

// name returns the name for differences.
func (p messagePair) name() string {
	if p.new != nil {
		return p.new.Name
	}
	return p.old.Name
}

func pairMessages(from, to []*model.Message) []messagePair {
	var pairs []messagePair
	var added []*model.Message
	rest := slices.Clone(from)
	take := func(match func(*model.Message) bool) *model.Message { // removes a message from rest
		i := slices.IndexFunc(rest, match)
		if i < 0 {
			return nil
		}
		taken := rest[i]
		rest = slices.Delete(rest, i, i+1)
		return taken
	}

	for _, m := range to {
		if old := take(func(o *model.Message) bool { return o.Name == m.Name }); old != nil {
			pairs = append(pairs, messagePair{old, m})
		} else {
			added = append(added, m)
		}
	}

	for _, m := range added {
		// A message with the same type and key was renamed, unless the old one only reserves its key.
		old := take(func(o *model.Message) bool {
			sameKey := m.HasAPIKey && o.HasAPIKey && o.APIKey == m.APIKey
			return sameKey && o.Type == m.Type && !o.Valid.Empty()
		})
		pairs = append(pairs, messagePair{old, m})
	}

	for _, m := range rest {
		pairs = append(pairs, messagePair{m, nil})
	}

	slices.SortFunc(pairs, func(a, b messagePair) int { return cmp.Compare(a.name(), b.name()) })
	return pairs
}

// Size is the size of a set.
type Size struct {
	Messages int
	Versions int // total of all messages
	Fields   int // total of all messages and nested structs
}

// SizeOf returns the size of set.
func SizeOf(set *model.Set) Size {
	size := Size{Messages: len(set.Messages)}
	for _, m := range set.Messages {
		size.Versions += int(m.Valid.High-m.Valid.Low) + 1 // 0 for model.None
		size.Fields += len(m.Body.Fields)
		for _, s := range m.Structs {
			size.Fields += len(s.Fields)
		}
	}
	return size
}
