package schemacheck

import (
	"testing"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/schema"
)

// Build must never panic. Each diagnostic must have a position, and each set must
// be complete.
func FuzzBuild(f *testing.F) {
	f.Add([]byte(fetchRequest))
	for _, files := range faultySets(f) {
		for _, file := range files {
			f.Add(file.Data)
		}
	}

	f.Fuzz(func(t *testing.T, text []byte) {
		file, _ := schema.Parse("X.json", "X.json", text)
		if file == nil {
			return
		}

		for _, level := range []Level{AcceptNone, AcceptReleases, AcceptAll} {
			set, diagnostics := Build([]*schema.File{file}, Options{Accept: Accept{Level: level}})
			for _, diagnostic := range diagnostics {
				if !diagnostic.Pos.IsValid() || diagnostic.Path != "X.json" ||
					diagnostic.Message == "" || diagnostic.Rule == "" {
					t.Fatalf("diagnostic is %+v", diagnostic)
				}
			}
			if (set == nil) != schema.HasErrors(diagnostics) {
				t.Fatalf("set %v with diagnostics %v", set, diagnostics)
			}
			if set != nil {
				checkWhole(t, set)
			}
		}
	})
}

// checkWhole checks the properties of a set that other packages rely on.
func checkWhole(t *testing.T, set *model.Set) {
	t.Helper()
	for _, m := range set.Messages {
		if m.Valid.Open() || m.Body == nil || m.Body.Name != m.Name || m.Body.Versions != m.Valid {
			t.Fatalf("message is %+v", m)
		}

		headers := 0
		if m.Type == model.Request || m.Type == model.Response {
			headers = int(m.Valid.High) + 1
		}
		if len(m.HeaderVersions) != headers {
			t.Fatalf("%s has %d header versions for versions %v", m.Name, len(m.HeaderVersions), m.Valid)
		}

		listed, uses := map[*model.Struct]bool{m.Body: true}, map[*model.Struct]int{}
		for _, s := range m.Structs {
			if listed[s] || (s.Versions.Empty() && !s.Common) || !m.Valid.ContainsAll(s.Versions) {
				t.Fatalf("struct is %+v", s)
			}
			listed[s] = true
		}

		for s := range listed {
			for _, f := range s.Fields {
				checkField(t, m, s, f)
				if target := f.Type.Inner(); target != nil {
					if !listed[target] {
						t.Fatalf("the struct of %+v is not in the list of its message", f)
					}
					uses[target]++
				}
			}
		}

		for _, s := range m.Structs {
			if uses[s] == 0 {
				t.Fatalf("no field uses struct %s", s.Name)
			}
		}
	}
}

func checkField(t *testing.T, m *model.Message, s *model.Struct, f *model.Field) {
	t.Helper()
	element := f.Type
	if f.Type.Kind == model.Array {
		if f.Type.Elem == nil || f.Type.Elem.Kind == model.Array {
			t.Fatalf("array %s has element %v", f.Name, f.Type.Elem)
		}
		element = *f.Type.Elem
	}

	switch {
	case (element.Kind == model.StructKind) != (element.Struct != nil),
		!s.Versions.ContainsAll(f.Versions),
		!f.Versions.ContainsAll(f.Nullable), !f.Versions.ContainsAll(f.Tagged),
		!m.Flexible.ContainsAll(f.Tagged), !m.Flexible.ContainsAll(f.Flexible),
		f.Tag < 0 && !f.Tagged.Empty(), f.Tag < -1:
		t.Fatalf("field of %s %v is %+v", s.Name, s.Versions, f)
	}
}
