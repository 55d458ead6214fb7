package compare

import "github.com/kgen-go/kgen/internal/model"

// scope is the versions in which both sets have the compared items.
type scope struct {
	all model.Versions
	// stable is like all but without the latest version if the old set declares
	// it as unstable. The encoding of an unstable version may change.
	stable model.Versions
}

// noVersion is the empty scope.
var noVersion = scope{model.None, model.None}

// within returns the versions of s that are in v.
func (s scope) within(v model.Versions) scope {
	return scope{s.all.Intersect(v), s.stable.Intersect(v)}
}

// or returns the range from the first to the last version in s or t.
func (s scope) or(t scope) scope { return scope{s.all.Hull(t.all), s.stable.Hull(t.stable)} }

// both returns the versions of s that have both fields.
func (s scope) both(p fieldPair) scope { return s.within(p.old.Versions).within(p.new.Versions) }

// class returns the class for a difference in the encoding of the versions in
// s. It is Wire if a version is stable, and Source if it is unstable, because
// then only the Go code matters. If s is empty, class returns otherwise.
func (s scope) class(otherwise Class) Class {
	switch {
	case !s.stable.Empty():
		return Wire
	case !s.all.Empty():
		return Source
	}
	return otherwise
}

// difference returns the range from the first to the last version of s that is
// in only one of the two ranges.
func (s scope) difference(was, is model.Versions) scope {
	return scope{differing(s.all, was, is), differing(s.stable, was, is)}
}

func differing(in, was, is model.Versions) model.Versions {
	was, is = was.Intersect(in), is.Intersect(in)
	switch {
	case was == is:
		return model.None
	case was.Empty():
		return is
	case is.Empty():
		return was
	}

	low, high := min(was.Low, is.Low), max(was.High, is.High)
	if was.Low == is.Low {
		low = min(was.High, is.High) + 1
	}
	if was.High == is.High {
		high = max(was.Low, is.Low) - 1
	}
	return model.Versions{Low: low, High: high}
}

// inlineVersions returns the versions in which f is encoded in order, and not
// as a tagged field. In classic versions, a struct without fields is not
// encoded at all.
func inlineVersions(f *model.Field) model.Versions { return structVersions{}.ofField(f) }

// structVersions remembers the versions in which a struct has certain fields, such as those encoded in order,
// because common structs can be reached by exponentially many paths.
type structVersions map[*model.Struct]model.Versions

func (known structVersions) ofStruct(s *model.Struct) model.Versions {
	if v, found := known[s]; found {
		return v
	}

	v := model.None
	for _, f := range s.Fields {
		v = v.Hull(known.ofField(f))
	}
	known[s] = v
	return v
}

func (known structVersions) ofField(f *model.Field) model.Versions {
	v := f.Versions
	if !f.Tagged.Empty() {
		v.High = f.Tagged.Low - 1
	}
	if v.Empty() {
		return model.None
	}

	if f.Type.Kind == model.StructKind && f.Nullable.Empty() {
		v = v.Intersect(f.Flexible.Hull(known.ofStruct(f.Type.Struct)))
	}
	return v
}

// encodedVersions returns the versions in which f is encoded, in order or as a
// tagged field.
func encodedVersions(f *model.Field) model.Versions { return inlineVersions(f).Hull(f.Tagged) }
