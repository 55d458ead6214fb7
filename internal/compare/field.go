package compare

import (
	"encoding/hex"
	"slices"
	"strconv"
	"strings"

	"github.com/kgen-go/kgen/internal/model"
)

type structPair struct {
	old, new *model.Struct
}

// A visit is a comparison of two structs. Equal visits find the same differences.
type visit struct {
	structPair
	in, omittable scope
}

// maxVisits limits how often a visit is repeated. If common structs
// use each other, there can be a huge number of paths to the same struct.
const maxVisits = 32

// structs compares the fields of two structs in the versions of in. The path
// leads from the message to the structs.
//
// In the versions of omittable, the structs are in a tagged field. Such a field
// is omitted if all fields in it have their defaults, so a changed default
// changes the encoding.
func (c *comparer) structs(from, to *model.Struct, path string, in, omittable scope) {
	v := visit{structPair{from, to}, in, omittable}
	c.visits[v]++
	if c.visits[v] > maxVisits {
		return
	}

	pairs, added, removed := pairFields(inSomeVersion(from.Fields), inSomeVersion(to.Fields), in)
	for _, f := range added {
		s, class, former := in.within(unskippedVersions(f, from)), Added, formerName(f, pairs)
		if f.MapKey {
			class = mapKeyClass(from)
		}
		if former != "" {
			class = Source // code that uses the name still compiles
		}
		c.addIn(s, Difference{Kind: FieldAdded, Class: s.class(class), Struct: to.Name, Field: join(path, f.Name),
			Former: former, NewField: f, InOldVersion: !in.within(f.Versions).all.Empty(),
			New: &Location{c.new.Path, f.Pos, describeField(f, c.new)}})
	}
	for _, f := range removed {
		s := in.within(unskippedVersions(f, to))
		c.addIn(s, Difference{Kind: FieldRemoved, Class: s.class(Source),
			Struct: to.Name, OldStruct: from.Name, Field: join(path, f.Name),
			Old: &Location{c.old.Path, f.Pos, describeField(f, c.old)}})
	}
	c.order(pairs, from.Fields, path, in)
	for _, p := range pairs {
		c.field(p, structPair{from, to}, join(path, p.new.Name), in, omittable)
	}
}

// unskippedVersions returns the versions in which a decoder of struct s, which
// lacks the field f, does not skip f as an unknown tag.
func unskippedVersions(f *model.Field, s *model.Struct) model.Versions {
	if hasTag(s, f.Tag) {
		return encodedVersions(f)
	}
	return inlineVersions(f)
}

// formerName returns the new name of the field that used to have f's name, or
// an empty string if there is none.
func formerName(f *model.Field, pairs []fieldPair) string {
	for _, p := range pairs {
		if nameClass(p.old.Name, f.Name) == Descriptive {
			return p.new.Name
		}
	}
	return ""
}

// inSomeVersion returns the fields that exist in a valid version. Other fields
// are neither encoded nor part of the Go code.
func inSomeVersion(fields []*model.Field) []*model.Field {
	return slices.DeleteFunc(slices.Clone(fields), func(f *model.Field) bool { return f.Versions.Empty() })
}

// field compares two fields and the structs that they contain.
func (c *comparer) field(p fieldPair, within structPair, path string, in, omittable scope) {
	first := len(c.diffs)
	differ := func(kind Kind, class Class, s scope, was, is string) { // for all properties
		c.differ(kind, class, s, path, p.old.Pos, p.new.Pos, was, is)
	}
	plain := func(kind Kind, class Class, was, is string) { // for properties that do not affect the encoding
		differ(kind, class, noVersion, was, is)
	}
	inVersions := func(kind Kind, s scope, otherwise Class, was, is model.Versions) { // for version ranges
		wasText, isText := c.displayVersions(was, is)
		differ(kind, s.class(otherwise), s, wasText, isText)
	}
	both := in.both(p)
	plain(Name, nameClass(p.old.Name, p.new.Name), p.old.Name, p.new.Name)
	oldType, newType := typeKind(p.old.Type), typeKind(p.new.Type)
	encodings := c.encodingDiffers(p, in)
	differ(Type, encodings.class(typeClass(p.old.Type, p.new.Type)), encodings, oldType, newType)
	c.fieldVersions(p, within, path, in)
	if p.old.Nullable != p.old.Versions || p.new.Nullable != p.new.Versions { // otherwise fieldVersions reports it
		nulls := both.difference(p.old.Nullable, p.new.Nullable)
		inVersions(NullableVersions, nulls, c.nullableClass(p), p.old.Nullable, p.new.Nullable)
	}
	if p.old.Tagged != p.old.Versions || p.new.Tagged != p.new.Versions { // otherwise fieldVersions reports it
		tags := both.difference(p.old.Tagged, p.new.Tagged)
		inVersions(TaggedVersions, tags, Source, p.old.Tagged, p.new.Tagged)
	}
	tagged := both.within(p.old.Tagged).within(p.new.Tagged)
	differ(Tag, tagged.class(Added), tagged, tag(p.old), tag(p.new))
	layouts := both.difference(p.old.Flexible, p.new.Flexible)
	differ(FlexibleVersions, layouts.class(Added), layouts, ownFlexible(p.old, c.old), ownFlexible(p.new, c.new))
	plain(Ignorable, ignorableClass(p.new, within.new, in), strconv.FormatBool(p.old.Ignorable), strconv.FormatBool(p.new.Ignorable))
	plain(MapKey, mapKeyClass(within.old), strconv.FormatBool(p.old.MapKey), strconv.FormatBool(p.new.MapKey))
	plain(ZeroCopy, Descriptive, strconv.FormatBool(p.old.ZeroCopy), strconv.FormatBool(p.new.ZeroCopy))
	plain(EntityType, Descriptive, orNone(p.old.EntityType), orNone(p.new.EntityType))
	if encodings.all.Empty() {
		// A tagged field is omitted if it has its default. So a changed default
		// changes the meaning of messages without the field.
		omitted := tagged.or(omittable.both(p))
		differ(Default, omitted.class(Source), omitted, defaultText(p.old), defaultText(p.new))
	}
	from, to := p.old.Type.Inner(), p.new.Type.Inner()
	if from != nil && to != nil {
		plain(StructName, Source, from.Name, to.Name)
	}
	for i := first; i < len(c.diffs); i++ {
		c.diffs[i].Struct, c.diffs[i].OldStruct = within.new.Name, within.old.Name
	}
	if from != nil && to != nil {
		below := noVersion
		if p.old.Type.Kind == model.StructKind && !p.old.Default.Null { // if the default is null, only null is omitted
			below = tagged.or(omittable.both(p))
		}
		c.structs(from, to, path, both, below)
	}
}

// nameClass returns the class for a changed field name. A change of the first
// letter's case does not matter, because it is always upper case in Go.
func nameClass(was, is string) Class {
	if strings.EqualFold(was[:1], is[:1]) && was[1:] == is[1:] {
		return Descriptive
	}
	return Source
}

// inAllVersions reports whether all versions of s have the field f.
func inAllVersions(f *model.Field, s *model.Struct) bool { return f.Versions.ContainsAll(s.Versions) }

// typeClass returns the class for a change between types with the same encoding.
// The Go types of bytes and records are the same.
func typeClass(was, is model.Type) Class {
	isBytes := func(t model.Type) bool { return t.Kind == model.Bytes || t.Kind == model.Records }
	if isBytes(was) && isBytes(is) {
		return Descriptive
	}
	return Source
}

// nullableClass returns the class for a change of nullableVersions that does not
// change the encoding of common versions. Strings and structs that can be null
// have Go types of their own. For other types, Encode treats nil differently if
// only one of the latest versions allows null.
func (c *comparer) nullableClass(p fieldPair) Class {
	hasOwnType := p.new.Type.Kind == model.String || p.new.Type.Kind == model.StructKind
	if hasOwnType && p.old.Nullable.Empty() != p.new.Nullable.Empty() {
		return Source
	}
	was, is := c.oldStable.High, c.newStable.High
	if p.old.Versions.Contains(was) && p.new.Versions.Contains(is) && p.old.Nullable.Contains(was) != p.new.Nullable.Contains(is) {
		return Source
	}
	return Added
}

// ignorableClass returns the class for a change of ignorable in field f of
// struct s. The property matters only if a version does not have the field:
// Encode then drops the value instead of returning an error. in has the versions
// that are in both sets.
func ignorableClass(f *model.Field, s *model.Struct, in scope) Class {
	switch {
	case !f.Versions.ContainsAll(in.all.Intersect(s.Versions)):
		return Source
	case inAllVersions(f, s):
		return Descriptive
	}
	return Added
}

// fieldVersions compares the versions of a field. It ignores fields that exist
// in all versions of their struct, because a change of the struct's versions is
// a single difference. If the field becomes tagged in further versions, the
// class is only Added if old programs skip its tag; see hasTag. If the
// latest version no longer has the field, there is a difference even if the versions
// of the field are the same: that version can have been unstable before.
func (c *comparer) fieldVersions(p fieldPair, within structPair, path string, in scope) {
	lost := c.lostInLatest(p, within.new)
	if !lost && inAllVersions(p.old, within.old) && inAllVersions(p.new, within.new) {
		return
	}
	was, is := encodedVersions(p.old), encodedVersions(p.new)
	s := in.difference(was, is)
	onlyTagsAdded := is.ContainsAll(was.Intersect(in.all)) && in.within(inlineVersions(p.new)).difference(was, inlineVersions(p.new)).all.Empty()
	class := s.class(Added)
	if onlyTagsAdded && !hasTag(within.old, p.new.Tag) {
		class = Added
	}
	wasText, isText := c.displayVersions(p.old.Versions, p.new.Versions)
	d := Difference{Kind: Versions, Class: class, Field: path,
		Old: &Location{c.old.Path, p.old.Pos, wasText}, New: &Location{c.new.Path, p.new.Pos, isText}}
	if lost {
		d.Class, d.Lost = worse(class, Source), lossOf(p.new, within.new)
	}
	if lost || wasText != isText {
		c.addIn(s, d)
	}
}

// hasTag reports whether a field of s has the tag, in any version. Decoders skip
// only unknown tags. They reject a tag that they know from another version.
func hasTag(s *model.Struct, tag int) bool {
	return tag >= 0 && slices.ContainsFunc(s.Fields, func(f *model.Field) bool { return f.Tag == tag })
}

// lostInLatest reports whether programs that use the latest stable version lose
// a field of struct s, because that version is new and does not have the field.
func (c *comparer) lostInLatest(p fieldPair, s *model.Struct) bool {
	was, is := c.oldStable.High, c.newStable.High
	if is <= was {
		return false // the latest stable version is not new
	}
	return p.old.Versions.Contains(was) && s.Versions.Contains(is) && !p.new.Versions.Contains(is)
}

// lossOf describes the loss of field f of struct s in the latest version.
func lossOf(f *model.Field, s *model.Struct) *Loss {
	loss := &Loss{From: f.Versions.High + 1, Omitted: f.Ignorable}
	for _, other := range s.Fields {
		if other.Versions.Low == loss.From {
			loss.Instead = append(loss.Instead, other.Name)
		}
	}
	return loss
}

// mapKeyClass returns the class for a field of s that becomes a map key or
// stops being one. Map keys are the parameters of the generated Find method.
// Without another map key the method is new, and otherwise it changes.
func mapKeyClass(s *model.Struct) Class {
	if slices.ContainsFunc(s.Fields, func(f *model.Field) bool { return f.MapKey }) {
		return Source
	}
	return Added
}

func join(path, name string) string {
	if path == "" {
		return name
	}
	return path + "." + name
}

func describeField(f *model.Field, m *model.Message) string {
	text := f.Type.String() + ", versions " + openEnded(f.Versions, m.Valid, 0)
	if f.MapKey {
		text += ", map key"
	}
	return text
}

// typeKind returns the type as in schemas, but with "struct" instead of the
// names of structs.
func typeKind(t model.Type) string {
	if t.Kind == model.Array {
		return "[]" + typeKind(*t.Elem)
	}
	return t.Kind.String()
}

func tag(f *model.Field) string {
	if f.Tag < 0 {
		return "none"
	}
	return strconv.Itoa(f.Tag)
}

// ownFlexible describes the flexible versions of a field, which can differ from
// those of the message.
func ownFlexible(f *model.Field, m *model.Message) string {
	if f.Flexible == m.Flexible {
		return "those of the message"
	}
	return openEnded(f.Flexible, m.Valid, 0)
}

func orNone(text string) string {
	if text == "" {
		return "none"
	}
	return text
}

func defaultText(f *model.Field) string {
	d := f.Default
	if d.Null {
		return "null"
	}
	switch f.Type.Kind {
	case model.Bool:
		return strconv.FormatBool(d.Bool)
	case model.Float64:
		return strconv.FormatFloat(d.Float, 'g', -1, 64)
	case model.String:
		if d.String == "" {
			return "empty"
		}
		return strconv.Quote(d.String)
	case model.UUID:
		return hex.EncodeToString(d.UUID[:])
	case model.Bytes, model.Records, model.StructKind, model.Array:
		return "empty"
	}
	return strconv.FormatInt(d.Int, 10)
}
