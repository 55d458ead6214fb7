package compare

import (
	"cmp"
	"slices"
)

// Class is the severity of a difference. Its values never change, because
// scripts use them.
type Class string

// The classes, most severe first.
const (
	// Wire: the encoding or its meaning changed, in a version that both sets have
	// or in a stored record.
	Wire Class = "wire"
	// Drops: a version, a message or a tag was removed, which old peers may need.
	Drops Class = "drops"
	// Source: Go code that uses the generated package may no longer compile, or
	// may behave differently.
	Source Class = "source"
	// Added: something is new, or the difference is in a version that only one
	// set has.
	Added Class = "added"
	// Descriptive: documentation and other metadata changed, but no encoding and no Go
	// code.
	Descriptive Class = "words"
)

// Classes returns all classes, most severe first.
func Classes() []Class { return []Class{Wire, Drops, Source, Added, Descriptive} }

func (c Class) rank() int { return slices.Index(Classes(), c) }

// AtLeast reports whether c is at least as severe as limit.
func (c Class) AtLeast(limit Class) bool { return c.rank() <= limit.rank() }

// worse returns the more severe class.
func worse(a, b Class) Class { return Classes()[min(a.rank(), b.rank())] }

// Verdict summarizes the differences in an API, or in a message that belongs to
// no API.
type Verdict struct {
	Name        string // "Fetch", or "LeaderChangeMessage"
	Class       Class  // the most severe class of the differences
	Differences []Difference
}

// Verdicts groups differences by API. The groups are sorted by severity and then
// by name, and their differences by severity.
func Verdicts(diffs []Difference) []Verdict {
	var verdicts []Verdict
	for _, d := range diffs {
		i := slices.IndexFunc(verdicts, func(v Verdict) bool { return v.Name == d.API })
		if i < 0 {
			verdicts = append(verdicts, Verdict{Name: d.API, Class: d.Class})
			i = len(verdicts) - 1
		}
		verdicts[i].Class = worse(verdicts[i].Class, d.Class)
		verdicts[i].Differences = append(verdicts[i].Differences, d)
	}

	slices.SortStableFunc(verdicts, func(a, b Verdict) int {
		return cmp.Or(cmp.Compare(a.Class.rank(), b.Class.rank()), cmp.Compare(a.Name, b.Name))
	})
	for _, v := range verdicts {
		slices.SortStableFunc(v.Differences, func(a, b Difference) int {
			return cmp.Compare(a.Class.rank(), b.Class.rank())
		})
	}
	return verdicts
}
