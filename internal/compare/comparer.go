package compare

import (
	"cmp"
	"slices"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/schema"
)

// This file records the differences that message.go, struct.go and field.go find.
//
// A property is compared as the text that the report prints (see display.go): it differs
// if its old text, "was", differs from its new text, "is". The text omits what
// merely follows from another difference. For example, if a message with versions 0-3 gains
// version 4, a field in 2-3 that is now in 2-4 reads "2+" both times, and is not reported.
// Only compareFieldVersions makes exceptions, in both directions, and compareVersioning makes one.

// A comparer compares the old and the new schema of one message.
type comparer struct {
	old, new *model.Message // one is nil if only the other set has the message

	// These are set only if both sets have the message; see setVersions.
	oldStable, newStable model.Versions // the valid versions without an unstable one
	oldUsed, newUsed     model.Versions // the valid versions; of a header, those that messages use

	diffs  []Difference
	visits map[structVisit]int // how often each has happened; see maxVisits
}

// A subject is the message or field that a difference is about.
type subject struct {
	path                 string // of a field, such as "Topics.Name"; empty for the message
	oldStruct, newStruct string // the names of the struct around a field
	oldPos, newPos       schema.Pos
}

// compareText records a difference of the given class, unless the texts are equal.
func (c *comparer) compareText(at subject, kind Kind, class Class, was, is string) {
	if was != is {
		c.addIn(noVersion, c.newDifference(at, kind, class, was, is))
	}
}

// compareEncoding is like compareText, for a property whose change alters the encoding of the
// affected versions. Those versions decide the class. If there are none, it is fallback.
func (c *comparer) compareEncoding(at subject, kind Kind, affected scope, fallback Class, was, is string) {
	if was != is {
		c.addIn(affected, c.newDifference(at, kind, affected.class(fallback), was, is))
	}
}

func (c *comparer) newDifference(at subject, kind Kind, class Class, was, is string) Difference {
	return Difference{
		Kind:      kind,
		Class:     class,
		Field:     at.path,
		Struct:    at.newStruct,
		OldStruct: at.oldStruct,
		Old:       &Location{Path: c.old.Path, Pos: at.oldPos, Value: was},
		New:       &Location{Path: c.new.Path, Pos: at.newPos, Value: is},
	}
}

// addIn records d with the versions whose encoding it affects. Such a change has the class
// Wire, or Source if the version is unstable, so a difference of another class gets no versions.
func (c *comparer) addIn(affected scope, d Difference) {
	d.Versions = model.None
	if d.Class == Wire || d.Class == Source {
		d.Versions = affected.all
		d.Unstable = affected.stable.Empty() && !affected.all.Empty()
	}
	c.add(d)
}

// add records d under the names of the message. A difference that was already found through
// another path is merged into the first one.
func (c *comparer) add(d Difference) {
	m := cmp.Or(c.new, c.old)
	d.Message, d.API = m.Name, m.APIName()
	if c.old != nil {
		d.OldMessage = c.old.Name
	}

	if i := slices.IndexFunc(c.diffs, d.repeats); i >= 0 {
		c.diffs[i].merge(d)
		return
	}
	c.diffs = append(c.diffs, d)
}

// repeats reports whether d and known are the same difference in the same field
// declaration, which several paths can reach if it is in a common struct.
func (d Difference) repeats(known Difference) bool {
	if d.Field == "" || d.Kind != known.Kind {
		return false
	}
	return sameLocation(known.Old, d.Old) && sameLocation(known.New, d.New)
}

// sameLocation reports whether a and b have the same position and value. Both must be nil or
// both not nil, which is always the case for differences of the same kind.
func sameLocation(a, b *Location) bool { return a == nil || *a == *b }

// merge extends d to the path and the versions of a difference that repeats it.
func (d *Difference) merge(other Difference) {
	// A path through which no encoding changes says nothing about stability.
	if d.Versions.Empty() {
		d.Unstable = other.Unstable
	} else if !other.Versions.Empty() {
		d.Unstable = d.Unstable && other.Unstable
	}

	d.Class = worse(d.Class, other.Class)
	d.Versions = d.Versions.Hull(other.Versions)
	d.InOldVersion = d.InOldVersion || other.InOldVersion

	if other.Field != d.Field && !slices.Contains(d.Others, other.Field) {
		d.Others = append(d.Others, other.Field)
	}
}
