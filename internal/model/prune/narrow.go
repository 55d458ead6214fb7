package prune

import "github.com/kgen-go/kgen/internal/model"

// narrow returns a copy of m that is limited to the given versions. Fields and
// structs without any of these versions are omitted. If no version of m
// remains, the result is like a message with validVersions "none". The copy
// shares no structs and fields with m.
func narrow(m *model.Message, versions model.Versions) *model.Message {
	n := *m
	n.Valid = m.Valid.Intersect(versions)
	n.Deprecated = m.Deprecated.Intersect(n.Valid)
	n.Unstable = m.Unstable && n.Valid.Contains(m.Valid.High)
	n.RequestUnstable = m.RequestUnstable && n.Valid.Contains(m.Valid.High)

	r := narrower{valid: n.Valid, structs: map[*model.Struct]*model.Struct{}}
	n.Body = r.narrow(m.Body)
	n.Structs = nil
	for _, s := range m.Structs { // in the order of the schema
		if kept := r.structs[s]; kept != nil {
			n.Structs = append(n.Structs, kept)
		}
	}

	if n.Valid.Empty() {
		n.Flexible = model.None
	}
	return &n
}

// narrower copies the structs of a message.
type narrower struct {
	valid   model.Versions
	structs map[*model.Struct]*model.Struct // the copy of each struct that is still used
}

// narrow returns a copy of s, and copies the structs that its fields use.
func (r *narrower) narrow(s *model.Struct) *model.Struct {
	n := *s
	n.Versions = s.Versions.Intersect(r.valid)
	n.Fields = nil
	r.structs[s] = &n

	for _, f := range s.Fields {
		if f := r.field(f); !f.Versions.Empty() {
			n.Fields = append(n.Fields, f)
		}
	}
	return &n
}

// field returns a copy of f. It does not copy the struct of f if f has no
// versions left.
func (r *narrower) field(f *model.Field) *model.Field {
	n := *f
	n.Versions = f.Versions.Intersect(r.valid)
	n.Nullable = f.Nullable.Intersect(r.valid)
	n.Tagged = f.Tagged.Intersect(r.valid)
	if n.Tagged.Empty() && !f.Tagged.Empty() {
		n.Tag = -1
	}
	if !n.Versions.Empty() {
		n.Type = r.typ(f.Type)
	}
	return &n
}

func (r *narrower) typ(t model.Type) model.Type {
	if t.Elem != nil {
		element := r.typ(*t.Elem)
		t.Elem = &element
	}
	if t.Struct != nil {
		kept := r.structs[t.Struct]
		if kept == nil {
			kept = r.narrow(t.Struct)
		}
		t.Struct = kept
	}
	return t
}
