package model

import "slices"

// A struct or field is live if it exists in a valid version of its message. Only those get code.

// LiveStructs returns the body of m, followed by its live nested structs.
func (m *Message) LiveStructs() []*Struct {
	live := []*Struct{m.Body}
	for _, s := range m.Structs {
		if !s.Versions.Empty() {
			live = append(live, s)
		}
	}
	return live
}

// LiveFields returns the fields of s that exist in a valid version.
func (s *Struct) LiveFields() []*Field {
	var live []*Field
	for _, f := range s.Fields {
		if !f.Versions.Empty() {
			live = append(live, f)
		}
	}
	return live
}

// HasLiveField reports whether any live struct of m has a live field that matches.
func (m *Message) HasLiveField(match func(*Field) bool) bool {
	return slices.ContainsFunc(m.LiveStructs(), func(s *Struct) bool {
		return slices.ContainsFunc(s.LiveFields(), match)
	})
}
