package sharing

import (
	"fmt"
	"reflect"
	"slices"

	"github.com/kgen-go/kgen/kwire"
)

// This file reads and changes all the memory that a program can reach through a value.

var bytesType = reflect.TypeFor[[]byte]()

// tagData is the content of an unknown tagged field. Unlike a []byte, it may not alias the input.
type tagData []byte

// walk calls visit for v and all that it refers to, the inner parts first.
func walk(v reflect.Value, path string, visit func(v reflect.Value, path string)) {
	switch kind := v.Kind(); {
	case v.Type() == reflect.TypeFor[kwire.Tags]():
		for number, data := range v.Interface().(kwire.Tags).All() {
			visit(reflect.ValueOf(tagData(data)), fmt.Sprintf("%s[%d]", path, number))
		}
		return
	case (kind == reflect.Pointer || kind == reflect.Interface) && !v.IsNil():
		walk(v.Elem(), path, visit)
	case kind == reflect.Struct:
		for field, value := range v.Fields() {
			walk(value, path+"."+field.Name, visit)
		}
	case kind == reflect.Slice && v.Type() != bytesType:
		for i := range v.Len() {
			walk(v.Index(i), fmt.Sprintf("%s[%d]", path, i), visit)
		}
	}
	visit(v, path)
}

// snapshot returns a line for each value in root, unless skip is true for it.
func snapshot(root any, skip func(reflect.Value) bool) (lines []string) {
	walk(reflect.ValueOf(root), "", func(v reflect.Value, path string) {
		switch kind := v.Kind(); {
		case skip != nil && skip(v), kind == reflect.Struct, kind == reflect.Interface:
		case kind == reflect.Pointer, kind == reflect.Slice && v.Type().Elem().Kind() != reflect.Uint8:
			lines = append(lines, fmt.Sprintf("%s is nil: %t", path, v.IsNil()))
		default:
			lines = append(lines, fmt.Sprintf("%s = %v", path, v))
		}
	})
	return lines
}

// unchanged returns an error if f changes a value in root, other than those for which mayChange is true.
func unchanged(root any, mayChange func(reflect.Value) bool, f func()) error {
	before := snapshot(root, mayChange)
	f()
	return firstChange(before, snapshot(root, mayChange))
}

func firstChange(before, after []string) error {
	if slices.Equal(before, after) {
		return nil
	}
	for i := range min(len(before), len(after)) {
		if before[i] != after[i] {
			return fmt.Errorf("%.100s has become %.100s", before[i], after[i])
		}
	}
	return fmt.Errorf("%d values have become %d", len(before), len(after))
}

func invert(b []byte) {
	for i := range b {
		b[i] ^= 0xff
	}
}

// appendToAll appends to each slice in root until it is full, and drops the results.
func appendToAll(root any) {
	walk(reflect.ValueOf(root), "", func(v reflect.Value, _ string) {
		for v.Kind() == reflect.Slice && v.Len() < v.Cap() {
			v = reflect.Append(v, reflect.Zero(v.Type().Elem()))
			overwrite(v.Index(v.Len() - 1).Addr().Interface())
		}
	})
}

// overwrite changes all the memory that a program can write to through root.
func overwrite(root any) {
	walk(reflect.ValueOf(root), "", func(v reflect.Value, _ string) {
		switch kind := v.Kind(); {
		case kind == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8:
			invert(v.Bytes())
		case !v.CanSet(), kind == reflect.Struct:
		case v.CanInt():
			v.SetInt(^v.Int())
		case v.CanUint():
			v.SetUint(^v.Uint())
		case kind == reflect.Bool:
			v.SetBool(!v.Bool())
		case kind == reflect.String:
			v.SetString("changed")
		default:
			v.SetZero()
		}
	})
}
