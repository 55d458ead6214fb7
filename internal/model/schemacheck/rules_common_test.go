package schemacheck

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/alloc"
)

// withUnusedStructs returns a schema with n unused common structs. Struct i has a field of type typeIn(i).
func withUnusedStructs(n int, typeIn func(i int) string) string {
	var structs []string
	for i := range n {
		structs = append(structs, fmt.Sprintf(`{"name": "Shared%03d", "versions": "0+", "fields": [
			{"name": "Value", "type": %q, "versions": "0+"}]}`, i, typeIn(i)))
	}
	return `{"type": "data", "name": "Big", "validVersions": "0", "flexibleVersions": "0+", "fields": [],
		"commonStructs": [` + strings.Join(structs, ",") + `]}`
}

// Comparing a type with the name of a struct allocates, so memory is a measure of the work.
func TestWorkForUnusedStructsIsLinear(t *testing.T) {
	for name, typeIn := range map[string]func(i int) string{
		"basic types":        func(int) string { return "[]float64" },
		"struct types":       func(i int) string { return fmt.Sprintf("Shared%03d", i+1) },
		"foreign type":       func(int) string { return "List<Long>" },
		"misspelled basic":   func(int) string { return "floatt64" },
		"misspelled struct":  func(int) string { return "Sharde000" },
		"a few misspellings": func(i int) string { return fmt.Sprintf("Sharde%03d", i%3) },
	} {
		t.Run(name, func(t *testing.T) {
			allocated := func(structs int) uint64 {
				files := parse(t, withUnusedStructs(structs, typeIn))
				return alloc.Bytes(func() { Build(files, Options{}) })
			}

			few, many := allocated(25), allocated(100)

			if many > 5*few {
				t.Errorf("Build allocates %d bytes for 25 structs and %d for 100, want linear growth", few, many)
			}
		})
	}
}
