package byaddress

import "reflect"

// A Sharing assigns a list in one type of struct to a list in another.
type Sharing struct{ to, from Field[sliceHeader] }

// FindSharing reports whether the lists can have one array. Their elements must have the same type, or be
// structs with the same fields, which Go converts only one at a time.
func FindSharing(to, from *List) (_ Sharing, fits bool) {
	a, b := to.elem.goType, from.elem.goType
	if a == b || a.Kind() == reflect.Struct && b.Kind() == reflect.Struct && b.ConvertibleTo(a) {
		return Sharing{to.header, from.header}, true
	}
	return Sharing{}, false
}

// Assign sets the list in each row of dst to that in the same row of src.
func (s Sharing) Assign(dst, src Rows) { Copy(s.to.Of(dst), s.from.Of(src)) }

// Copy sets each value in dst to that in the same row of src.
func Copy[T any](dst, src Column[T]) {
	for i := range dst.Len() {
		*dst.At(i) = *src.At(i)
	}
}
