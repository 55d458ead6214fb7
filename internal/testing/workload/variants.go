package workload

import "reflect"

// OtherValues returns the encoding of a message with the same shape as c, but with
// different offsets and with the last byte of every string changed. That is the
// worst case for a decoder that keeps unchanged strings.
func (c Case) OtherValues() ([]byte, error) { return c.edited(changeValues) }

// OtherShape is like OtherValues, but also drops the second half of each top-level
// array. An array of one element becomes empty.
func (c Case) OtherShape() ([]byte, error) {
	return c.edited(func(m reflect.Value) {
		changeValues(m)
		for i := range m.NumField() {
			if field := m.Field(i); isStructSlice(field) {
				field.SetLen(field.Len() / 2)
			}
		}
	})
}

func (c Case) edited(edit func(reflect.Value)) ([]byte, error) {
	m := c.New()
	if err := m.Decode(c.Wire, c.Version); err != nil {
		return nil, err
	}
	edit(reflect.ValueOf(m).Elem())
	return m.Encode(nil, c.Version)
}

func changeValues(v reflect.Value) {
	switch {
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			changeValues(v.Field(i))
		}
	case isStructSlice(v):
		for i := range v.Len() {
			changeValues(v.Index(i))
		}
	case v.Kind() == reflect.String && v.Len() > 0:
		v.SetString(v.String()[:v.Len()-1] + "_")
	case v.Kind() == reflect.Int64 && v.Int() > 0:
		v.SetInt(v.Int() - 1)
	}
}

func isStructSlice(v reflect.Value) bool {
	return v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Struct
}
