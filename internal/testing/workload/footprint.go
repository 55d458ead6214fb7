package workload

import (
	"reflect"

	"github.com/kgen-go/kgen/kwire"
)

// Footprint describes the memory that a message refers to.
type Footprint struct {
	// Elements counts the elements of all slices by type, except bytes.
	Elements map[reflect.Type]int
	// Pointers counts the pointers by type, except nil.
	Pointers map[reflect.Type]int
	// Text is the length of all strings, and Data that of all byte slices.
	Text, Data int
}

// FootprintOf returns the footprint of m.
func FootprintOf(m kwire.Message) Footprint {
	f := Footprint{Elements: map[reflect.Type]int{}, Pointers: map[reflect.Type]int{}}
	f.add(reflect.ValueOf(m).Elem())
	return f
}

// Structs returns the size of all elements and pointer targets. It excludes
// strings and bytes, because these may alias the decoded input.
func (f Footprint) Structs() int {
	total := 0
	for t, n := range f.Elements {
		total += n * int(t.Elem().Size())
	}
	for t, n := range f.Pointers {
		total += n * int(t.Elem().Size())
	}
	return total
}

func (f *Footprint) add(v reflect.Value) {
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			f.add(v.Field(i))
		}
	case reflect.String:
		f.Text += v.Len()
	case reflect.Pointer:
		if !v.IsNil() {
			f.Pointers[v.Type()]++
			f.add(v.Elem())
		}
	case reflect.Slice:
		if v.Type().Elem().Kind() == reflect.Uint8 {
			f.Data += v.Len()
			return
		}
		f.Elements[v.Type()] += v.Len()
		for i := range v.Len() {
			f.add(v.Index(i))
		}
	}
}
