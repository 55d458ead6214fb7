package compare

import (
	"slices"

	"github.com/kgen-go/kgen/internal/model"
)

// fieldPair is a field that exists in both structs.
type fieldPair struct {
	old, new *model.Field
}

// pairFields matches the fields of two structs in the versions of in. Fields
// match if one of these is true, in this order:
//
//   - They have the same name.
//   - They have the same tag.
//   - They were probably renamed, because they have the same struct type.
//   - They were probably renamed, because they have the same encoding and position.
//
// The fields must have a version in common. Stable versions come first, because
// an unstable one may give the name of a field to another. If there is no such
// match for a field, the same name is enough. The pairs and the added fields are
// in the order of to.
func pairFields(from, to []*model.Field, in scope) (pairs []fieldPair, added, removed []*model.Field) {
	p := &pairing{
		from:    from,
		to:      to,
		partner: map[*model.Field]*model.Field{},
		taken:   map[*model.Field]bool{},
	}

	p.matchIn(in.stable)
	p.matchIn(in.all)
	p.match(sameName)

	for _, f := range to {
		if old := p.partner[f]; old != nil {
			pairs = append(pairs, fieldPair{old, f})
		} else {
			added = append(added, f)
		}
	}
	for _, f := range from {
		if !p.taken[f] {
			removed = append(removed, f)
		}
	}
	return pairs, added, removed
}

// pairing holds the pairs found so far.
type pairing struct {
	from, to []*model.Field
	partner  map[*model.Field]*model.Field // the old field for each new one
	taken    map[*model.Field]bool         // old fields that have a partner
}

// matchIn adds the pairs that have one of the versions in common.
func (p *pairing) matchIn(versions model.Versions) {
	shareVersion := func(a, b *model.Field) bool {
		return !versions.Intersect(a.Versions).Intersect(b.Versions).Empty()
	}

	p.match(func(a, b *model.Field) bool { return sameName(a, b) && shareVersion(a, b) })
	p.match(func(a, b *model.Field) bool { return a.Tag >= 0 && a.Tag == b.Tag && shareVersion(a, b) })
	p.match(func(a, b *model.Field) bool {
		s, t := a.Type.Inner(), b.Type.Inner()
		sameStruct := s != nil && t != nil && s.Name == t.Name
		return sameStruct && a.Type.Kind == b.Type.Kind && shareVersion(a, b)
	})
	p.match(func(a, b *model.Field) bool {
		return encoding(a.Type) == encoding(b.Type) && p.samePosition(a, b, versions)
	})
}

func sameName(a, b *model.Field) bool { return a.Name == b.Name }

// match adds pairs of fields for which same returns true. It skips fields that
// already have a partner.
func (p *pairing) match(same func(a, b *model.Field) bool) {
	for _, f := range p.to {
		if p.partner[f] != nil {
			continue
		}
		i := slices.IndexFunc(p.from, func(o *model.Field) bool { return !p.taken[o] && same(o, f) })
		if i >= 0 {
			p.partner[f] = p.from[i]
			p.taken[p.from[i]] = true
		}
	}
}

// samePosition reports whether a and b have the same position in the first
// version that has both. This means that they are the first fields, or that the
// fields before them are a pair. So it also works for several renamed fields in
// a row.
func (p *pairing) samePosition(a, b *model.Field, versions model.Versions) bool {
	both := versions.Intersect(inlineVersions(a)).Intersect(inlineVersions(b))
	if both.Empty() {
		return false
	}

	before, after := previous(p.from, a, both.Low), previous(p.to, b, both.Low)
	if before == nil {
		return after == nil
	}
	return p.partner[after] == before
}

// previous returns the field that precedes f in the encoding of the given
// version, or nil.
func previous(fields []*model.Field, f *model.Field, version int16) *model.Field {
	for i := slices.Index(fields, f) - 1; i >= 0; i-- {
		if inlineVersions(fields[i]).Contains(version) {
			return fields[i]
		}
	}
	return nil
}
