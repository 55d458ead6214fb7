package testgen

import "github.com/kgen-go/kgen/internal/model"

// withAllIgnorable returns a copy of set in which every field is ignorable, which is
// how code generated with OmitAbsent behaves.
func withAllIgnorable(set *model.Set) *model.Set {
	result := &model.Set{}
	for _, m := range set.Messages {
		clone := *m
		clone.Body = ignorableType(model.Type{Struct: m.Body}, map[*model.Struct]*model.Struct{}).Struct
		result.Messages = append(result.Messages, &clone)
	}
	return result
}

// ignorableType is withAllIgnorable for a type. copies has the copy of each struct visited so far.
func ignorableType(t model.Type, copies map[*model.Struct]*model.Struct) model.Type {
	if t.Elem != nil {
		elem := ignorableType(*t.Elem, copies)
		t.Elem = &elem
	}
	if t.Struct == nil {
		return t
	}
	if known := copies[t.Struct]; known != nil {
		t.Struct = known
		return t
	}

	s := *t.Struct
	copies[t.Struct] = &s
	s.Fields = nil
	for _, f := range t.Struct.Fields {
		field := *f
		field.Ignorable = true
		field.Type = ignorableType(f.Type, copies)
		s.Fields = append(s.Fields, &field)
	}
	t.Struct = &s
	return t
}
