package kreflect

import (
	"reflect"

	"github.com/kgen-go/kgen/internal/byaddress"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// A fillStep sets one field in all results, each of which has an item. The usual fields of topics and
// partitions are reached by address, and the others by reflection, which takes several times as long.
type fillStep func(results, items byaddress.Rows, code kerror.Code)

// fieldAt returns a field of t, whose type bind has checked.
func fieldAt[T any](t reflect.Type, index ...int) byaddress.Field[T] {
	f, fits := byaddress.FindField[T](byaddress.TypeOf(t), index...)
	if !fits {
		panic("kreflect: a field of " + t.String() + " is not a " + reflect.TypeFor[T]().String())
	}
	return f
}

// codeStep sets a field to the code of the failure.
func codeStep(to *Field) fillStep {
	field := fieldAt[kerror.Code](to.owner, to.index)
	return func(results, _ byaddress.Rows, code kerror.Code) {
		fillColumn(field.Of(results), code)
	}
}

// constantStep sets a field to the same value in all results.
func constantStep(to *Field, value reflect.Value) fillStep {
	switch value := value.Interface().(type) {
	case []byte:
		return assignStep(to, value)
	case int64:
		return assignStep(to, value)
	}
	return func(results, _ byaddress.Rows, _ kerror.Code) {
		for i := range results.Len() {
			results.At(i).Reflect().Field(to.index).Set(value)
		}
	}
}

func assignStep[T any](to *Field, value T) fillStep {
	field := fieldAt[T](to.owner, to.index)
	return func(results, _ byaddress.Rows, _ kerror.Code) { fillColumn(field.Of(results), value) }
}

func fillColumn[T any](column byaddress.Column[T], value T) {
	for i := range column.Len() {
		*column.At(i) = value
	}
}

// An itemValue is a field of an item, or the item itself if that is a plain value, such as a string.
type itemValue struct {
	item  reflect.Type
	index []int // empty for the item itself
}

// copyStep sets a field to a value of the same kind in the item. With nonNull, null becomes empty.
func copyStep(to *Field, from itemValue, nonNull bool) fillStep {
	switch to.Kind {
	case String:
		return copyStringStep(to, from, nonNull)
	case Int32:
		return copyValueStep[int32](to, from)
	case UUID:
		return copyValueStep[kwire.UUID](to, from)
	}
	return func(results, items byaddress.Rows, _ kerror.Code) {
		for i := range results.Len() {
			value := items.At(i).Reflect()
			if len(from.index) > 0 {
				value = value.FieldByIndex(from.index)
			}
			results.At(i).Reflect().Field(to.index).Set(value)
		}
	}
}

func copyValueStep[T any](to *Field, from itemValue) fillStep {
	target, source := fieldAt[T](to.owner, to.index), fieldAt[T](from.item, from.index...)
	return func(results, items byaddress.Rows, _ kerror.Code) {
		targets, sources := target.Of(results), source.Of(items)
		for i := range targets.Len() {
			*targets.At(i) = *sources.At(i)
		}
	}
}

// copyStringStep converts between string and NullString.
func copyStringStep(to *Field, from itemValue, nonNull bool) fillStep {
	_, fromNullString := byaddress.FindField[kwire.NullString](byaddress.TypeOf(from.item), from.index...)
	switch {
	case to.nullString() && fromNullString:
		return convertStep(to, from, func(s kwire.NullString) kwire.NullString {
			return kwire.NullString{Value: s.Value, Valid: s.Valid || nonNull}
		})
	case to.nullString():
		return convertStep(to, from, kwire.StringOf)
	case fromNullString:
		return convertStep(to, from, func(s kwire.NullString) string { return s.Value })
	}
	return copyValueStep[string](to, from)
}

func convertStep[From, To any](to *Field, from itemValue, convert func(From) To) fillStep {
	target, source := fieldAt[To](to.owner, to.index), fieldAt[From](from.item, from.index...)
	return func(results, items byaddress.Rows, _ kerror.Code) {
		targets, sources := target.Of(results), source.Of(items)
		for i := range targets.Len() {
			*targets.At(i) = convert(*sources.At(i))
		}
	}
}
