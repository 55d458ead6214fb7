package gogen

import (
	"math"

	"github.com/kgen-go/kgen/internal/model"
)

// A variant is one generated pair of functions, which encodes and decodes a
// struct in some of its versions.
//
// A message has up to two layouts, classic and flexible. A struct inside an
// array gets a variant for each, so that no code in a loop checks the layout or
// versions of the other one. All other structs get one variant, which checks
// both.
type variant struct {
	// Suffix is appended to the names of the functions.
	Suffix string
	layout layout
	// versions are the versions of the message that the code supports.
	versions model.Versions
}

type layout uint8

const (
	classic layout = iota
	flexible
	varies // depends on the version
)

// layoutVariants returns a variant for the classic and one for the flexible
// versions of m. Either may have no versions.
func layoutVariants(m *model.Message) []variant {
	return []variant{
		{"Classic", classic, versionsBefore(m.Valid, m.Flexible)},
		{"Flexible", flexible, m.Valid.Intersect(m.Flexible)},
	}
}

// firstFlexible returns the first flexible version of m. If there is none, it
// returns the version after the last valid one.
func firstFlexible(m *model.Message) int {
	if m.Valid.Intersect(m.Flexible).Empty() {
		return int(m.Valid.High) + 1
	}
	return int(max(m.Valid.Low, m.Flexible.Low))
}

func isFlexible(m *model.Message) bool { return firstFlexible(m) <= int(m.Valid.High) }

// limitedTo returns the variant without the versions that are not in v.
func (va variant) limitedTo(v model.Versions) variant {
	va.versions = va.versions.Intersect(v)
	return va
}

// variants returns the variants that are generated for s.
func (g *messageGen) variants(s *model.Struct) []variant {
	var list []variant
	for _, va := range layoutVariants(g.m) {
		va = va.limitedTo(s.Versions)
		if !va.versions.Empty() {
			list = append(list, va)
		}
	}
	if len(list) == 1 {
		list[0].Suffix = ""
	} else if !g.repeated[s] {
		list = []variant{{"", varies, s.Versions}}
	}
	return list
}

// flexibleIn returns the flexible versions of va.
func (g *messageGen) flexibleIn(va variant) model.Versions {
	return va.versions.Intersect(g.m.Flexible)
}

// A guard is a condition on the version, such as "version >= 3".
type guard struct {
	Low, High       int16 // the versions that satisfy the condition
	HasLow, HasHigh bool  // whether the code compares the version with Low and High
	Negated         bool  // the condition is satisfied by all other versions instead
}

// Always reports whether all versions satisfy the condition.
func (g guard) Always() bool { return !g.HasLow && !g.HasHigh }

// guardOf returns the condition that the version is in v. The code is only
// reached with versions in all, at least one of which must be in v.
func guardOf(v, all model.Versions) guard {
	g := guard{HasLow: v.Low > all.Low, HasHigh: v.High < all.High}
	if g.HasLow {
		g.Low = v.Low
	}
	if g.HasHigh {
		g.High = v.High
	}
	return g
}

// Not returns the opposite condition. It must not be used if g is always true.
func (g guard) Not() guard {
	switch {
	case g.HasLow && g.HasHigh:
		g.Negated = !g.Negated
		return g
	case g.HasLow:
		return guard{High: g.Low - 1, HasHigh: true}
	}
	return guard{Low: g.High + 1, HasLow: true}
}

// versionsBefore returns the versions of v before the first version of w. If w
// reaches to the end of v, as with flexible versions and those in which a field
// is tagged, these are all versions of v that are not in w.
func versionsBefore(v, w model.Versions) model.Versions {
	if w.Empty() {
		return v
	}
	return v.Intersect(model.Versions{Low: math.MinInt16, High: w.Low - 1})
}
