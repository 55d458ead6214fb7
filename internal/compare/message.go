package compare

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/schema"
)

// comparer compares two versions of a message. One of them is nil if only one
// set has the message.
type comparer struct {
	old, new *model.Message
	// The stable versions of both messages, and those that programs can need;
	// see setVersions. They are only set if both sets have the message.
	oldStable, newStable, oldUsed, newUsed model.Versions

	diffs []Difference
	// visits counts how often each pair of structs was compared. It can be more
	// than once, because several fields can use a common struct.
	visits map[visit]int
}

// add records a difference. If it was already found through another path, add
// only records the new path.
func (c *comparer) add(d Difference) {
	m := c.new
	if m == nil {
		m = c.old
	}
	d.Message, d.API = m.Name, m.APIName()
	if c.old != nil {
		d.OldMessage = c.old.Name
	}
	for i := range c.diffs {
		known := &c.diffs[i]
		if d.repeats(*known) {
			known.Class = worse(known.Class, d.Class)
			known.Versions = known.Versions.Hull(d.Versions)
			known.Unstable = known.Unstable && d.Unstable
			known.InOldVersion = known.InOldVersion || d.InOldVersion
			if d.Field != known.Field && !slices.Contains(known.Others, d.Field) {
				known.Others = append(known.Others, d.Field)
			}
			return
		}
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

// sameLocation reports whether two positions are equal. Both must be nil or both
// not nil, which is always the case for differences of the same kind.
func sameLocation(a, b *Location) bool { return a == nil || *a == *b }

// message compares the properties of the message and then its fields.
func (c *comparer) message() {
	switch {
	case c.old == nil:
		c.addIn(noVersion, Difference{Kind: MessageAdded, Class: Added,
			New: &Location{c.new.Path, c.new.Pos, describeMessage(c.new)}})
		return
	case c.new == nil:
		c.addIn(noVersion, Difference{Kind: MessageRemoved, Class: Drops,
			Old: &Location{c.old.Path, c.old.Pos, describeMessage(c.old)}})
		return
	}
	common := c.old.Valid.Intersect(c.new.Valid)
	shared := scope{common, common.Intersect(c.oldStable)}
	differ := func(kind Kind, class Class, was, is string) {
		c.differ(kind, class, noVersion, "", c.old.Pos, c.new.Pos, was, is)
	}
	validClass := c.validClass()
	if was, is, isKey := c.recordKeyVersions(); isKey {
		validClass = Source // Encode takes another version for the same record
		if layoutOf(c.old.Body, was, layoutHashes{}) != layoutOf(c.new.Body, is, layoutHashes{}) {
			validClass = Wire
		}
	}
	differ(ValidVersions, validClass, c.old.Valid.String(), c.new.Valid.String())
	if c.new.Valid.Empty() || c.old.Valid.Empty() {
		return // there is nothing else to compare
	}
	differ(Name, Source, c.old.Name, c.new.Name)
	typeClass, apiKeyClass := Source, shared.class(Source)
	becomesRecord := isCoordinatorRecord(c.new) && !c.old.HasAPIKey
	becomesData := isCoordinatorRecord(c.old) && !c.new.HasAPIKey
	if becomesRecord || becomesData {
		typeClass, apiKeyClass = Descriptive, Descriptive // only old schemas describe these records as data
	}
	differ(Type, typeClass, string(c.old.Type), string(c.new.Type))
	differ(APIKey, apiKeyClass, apiKey(c.old), apiKey(c.new))
	flexible := shared.difference(c.old.Flexible, c.new.Flexible)
	was, is := c.displayVersions(c.old.Flexible, c.new.Flexible)
	c.differ(FlexibleVersions, flexible.class(Added), flexible, "", c.old.Pos, c.new.Pos, was, is)
	was, is = c.displayVersions(c.old.Deprecated, c.new.Deprecated)
	differ(DeprecatedVersions, Descriptive, was, is)
	unstableClass := Added
	if c.new.Unstable && c.oldStable.Contains(c.new.Valid.High) {
		unstableClass = Drops
	}
	differ(LatestUnstable, unstableClass, strconv.FormatBool(c.old.Unstable), strconv.FormatBool(c.new.Unstable))
	differ(HeaderVersions, shared.class(Added), headerVersions(c.old, common), headerVersions(c.new, common))
	differ(Listeners, Descriptive, listeners(c.old), listeners(c.new))
	c.structs(c.old.Body, c.new.Body, "", shared, noVersion)
}

// validClass returns the class for a change of validVersions.
func (c *comparer) validClass() Class {
	needed := c.oldUsed.Intersect(c.oldStable)
	removesVersions := !c.new.Valid.ContainsAll(c.oldUsed)
	switch {
	case !c.new.Valid.ContainsAll(needed):
		return Drops
	case removesVersions && !c.newStable.ContainsAll(needed): // the new latest version was stable, and no longer is
		return Drops
	case removesVersions: // only an unstable one
		return Source
	case !c.old.Valid.ContainsAll(c.newUsed):
		return Added
	}
	return Descriptive
}

func isCoordinatorRecord(m *model.Message) bool {
	return m.Type == model.CoordinatorKey || m.Type == model.CoordinatorValue
}

// recordKeyVersions returns the versions that describe the key of the same
// coordinator record in different ways. In old schemas, such a key has no apiKey,
// and its version is the number of the record type. In new schemas, that number
// is the apiKey, and the version is 0. It returns false for all other messages.
func (c *comparer) recordKeyVersions() (was, is int16, found bool) {
	describes := func(former, current *model.Message) bool {
		numberedByVersion := !former.HasAPIKey && former.Valid.Contains(current.APIKey)
		numberedByKey := current.Type == model.CoordinatorKey && current.Valid.Contains(0)
		return numberedByVersion && numberedByKey
	}
	switch {
	case describes(c.old, c.new):
		return c.new.APIKey, 0, true
	case describes(c.new, c.old):
		return 0, c.old.APIKey, true
	}
	return 0, 0, false
}

// differ adds a difference if was and is differ. Both are display strings. If
// the difference changes the encoding, in has the versions that it affects.
func (c *comparer) differ(kind Kind, class Class, in scope, field string, oldPos, newPos schema.Pos, was, is string) {
	if was != is {
		c.addIn(in, Difference{Kind: kind, Class: class, Field: field,
			Old: &Location{c.old.Path, oldPos, was}, New: &Location{c.new.Path, newPos, is}})
	}
}

// addIn adds d and sets its versions to those of in. If the class of d means
// that the encoding did not change, it sets them to none.
func (c *comparer) addIn(in scope, d Difference) {
	d.Versions = model.None
	if d.Class == Wire || d.Class == Source {
		d.Versions, d.Unstable = in.all, in.stable.Empty() && !in.all.Empty()
	}
	c.add(d)
}

// displayVersions returns two version ranges of the old and the new message as
// text. It hides differences that only follow from other validVersions.
// Versions below the lowest common one are omitted, and a range that includes
// the highest version is shown as open, such as "3+".
func (c *comparer) displayVersions(was, is model.Versions) (string, string) {
	if c.old.Valid.Intersect(c.new.Valid).Empty() {
		return was.Intersect(c.old.Valid).String(), is.Intersect(c.new.Valid).String()
	}
	low := max(c.old.Valid.Low, c.new.Valid.Low)
	return openEnded(was, c.old.Valid, low), openEnded(is, c.new.Valid, low)
}

func openEnded(v, valid model.Versions, low int16) string {
	v = v.Intersect(valid)
	if v.High == valid.High {
		v.High = model.MaxVersion
	}
	return v.Intersect(model.Versions{Low: low, High: model.MaxVersion}).String()
}

func describeMessage(m *model.Message) string {
	text := string(m.Type)
	if m.HasAPIKey {
		text += " with key " + apiKey(m)
	}
	return text + ", versions " + m.Valid.String()
}

func apiKey(m *model.Message) string {
	if !m.HasAPIKey {
		return "none"
	}
	return strconv.Itoa(int(m.APIKey))
}

func listeners(m *model.Message) string {
	if len(m.Listeners) == 0 {
		return "none"
	}
	return strings.Join(slices.Sorted(slices.Values(m.Listeners)), ", ")
}

// headerVersions describes the header versions of m for the given versions, as
// in "1 for 0-11, 2 for 12-18". It returns "none" for messages other than
// requests and responses.
func headerVersions(m *model.Message, versions model.Versions) string {
	if len(m.HeaderVersions) == 0 {
		return "none"
	}
	var runs []string
	for first := versions.Low; first <= versions.High; {
		header, last := m.HeaderVersion(first), first
		for last < versions.High && m.HeaderVersion(last+1) == header {
			last++
		}
		runs = append(runs, fmt.Sprintf("%d for %s", header, model.Versions{Low: first, High: last}))
		first = last + 1
	}
	return strings.Join(runs, ", ")
}
