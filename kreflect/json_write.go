package kreflect

import (
	"encoding/base64"
	"fmt"
	"reflect"
	"strconv"

	"github.com/kgen-go/kgen/internal/text/kafkajson"
	"github.com/kgen-go/kgen/kwire"
)

// unknownTagsKey is the JSON key for the unknown tagged fields of a struct. It cannot
// clash with a field, because no field name starts with an underscore.
const unknownTagsKey = "_unknownTaggedFields"

// AppendJSON appends m to dst as JSON and returns the extended buffer. The JSON
// is the same, character for character, as that of Kafka's own converters:
//
//   - Keys are the names of the fields with a lowercase first letter.
//   - Bytes are base64, and UUIDs have the form that Kafka prints.
//   - Tagged fields are omitted if they have their default.
//   - Invalid UTF-8 in a string is replaced with U+FFFD, as in Java.
//
// AppendJSON departs from those converters in two ways, so that nothing is lost. It
// writes fields of type records as base64, where Kafka writes an empty string. It
// also writes unknown tagged fields, as a list of numbers with base64 data:
//
//	"_unknownTaggedFields": [{"tag": 7, "data": "AQI="}]
//
// Passwords and other secrets are included. To omit them, use [Log].
//
// Like Encode, AppendJSON returns a [*kwire.Error] in these cases:
//
//   - The version is unsupported.
//   - A non-ignorable field is set but absent from the version.
//   - A field is null but not nullable in the version.
//   - Unknown tagged fields are set in a version without tagged fields.
//
// After an error, it returns dst unchanged.
func AppendJSON(dst []byte, m kwire.Message, version int16) ([]byte, error) {
	facts, err := Of(m)
	if err != nil {
		return dst, err
	}
	if !facts.Info.Supports(version) {
		return dst, kwire.UnsupportedVersion(facts.Info, version)
	}

	v := facts.structOf(m)
	if !v.IsValid() {
		return dst, withMessage(fieldError("", kwire.ErrNullNotAllowed, "the message is a nil pointer"),
			facts.Info, version)
	}

	w := &jsonWriter{dst: dst, version: version, flexible: facts.Info.Flexible(version)}
	if err := w.structure(facts.Body, v); err != nil {
		return dst, withMessage(err, facts.Info, version)
	}
	return w.dst, nil
}

type jsonWriter struct {
	dst      []byte
	version  int16
	flexible bool
}

func (w *jsonWriter) structure(s *Struct, v reflect.Value) error {
	separator := byte('{')
	key := func(text string) {
		w.dst = append(w.dst, separator)
		separator = ','
		w.dst = append(w.dst, text...)
	}

	for _, f := range s.Fields {
		value := v.Field(f.index)
		switch {
		case !f.Versions.Contains(w.version):
			if !f.Ignorable && !f.isUnset(value) {
				return fieldError(f.GoName, kwire.ErrFieldNotInVersion,
					"the field is set, but does not exist in this version")
			}
			continue
		case f.Tagged.Contains(w.version) && f.isDefault(value):
			continue
		}
		key(f.jsonKey)
		if err := w.field(f, value); err != nil {
			return err
		}
	}

	if tags := s.tags(v); !tags.IsEmpty() {
		if !w.flexible {
			return fieldError("UnknownTags", kwire.ErrTagsNotInVersion,
				"tagged fields are set, but this version is not flexible")
		}
		key(`"` + unknownTagsKey + `":`)
		w.tags(tags)
	}

	if separator == '{' {
		w.dst = append(w.dst, '{')
	}
	w.dst = append(w.dst, '}')
	return nil
}

func (w *jsonWriter) tags(tags kwire.Tags) {
	separator := byte('[')
	for number, data := range tags.All() {
		w.dst = append(w.dst, separator)
		separator = ','
		w.dst = fmt.Appendf(w.dst, `{"tag":%d,"data":"%s"}`, number, base64.StdEncoding.EncodeToString(data))
	}
	w.dst = append(w.dst, ']')
}

func (w *jsonWriter) field(f *Field, v reflect.Value) error {
	if f.isNull(v) {
		switch {
		case f.nullString() && !v.IsZero():
			return fieldError(f.GoName, kwire.ErrNullNotAllowed, "the string has a Value, but Valid is false")
		case f.Nullable.Contains(w.version):
			w.dst = append(w.dst, "null"...)
			return nil
		case !f.Nullable.Empty():
			return fieldError(f.GoName, kwire.ErrNullNotAllowed, "the field is null, which this version does not allow")
		case f.pointer():
			v = f.structOrDefault(v).Addr()
		}
	}
	if !f.Array {
		return prefixPath(f.GoName, w.value(f, v))
	}

	w.dst = append(w.dst, '[')
	for i := range v.Len() {
		if i > 0 {
			w.dst = append(w.dst, ',')
		}
		if err := w.value(f, v.Index(i)); err != nil {
			return prefixPath(fmt.Sprintf("%s[%d]", f.GoName, i), err)
		}
	}
	w.dst = append(w.dst, ']')
	return nil
}

// value writes a single value that is not null: a field or an array element.
func (w *jsonWriter) value(f *Field, v reflect.Value) error {
	switch f.Kind {
	case StructKind:
		return w.structure(f.Struct, reflect.Indirect(v))
	case Bool:
		w.dst = strconv.AppendBool(w.dst, v.Bool())
	case Float64:
		w.dst = append(w.dst, kafkajson.FormatFloat(v.Float())...)
	case UUID:
		w.dst = append(w.dst, '"')
		w.dst = base64.RawURLEncoding.AppendEncode(w.dst, v.Bytes()) // as in [kwire.UUID.String]
		w.dst = append(w.dst, '"')
	case String:
		if v.Kind() == reflect.Struct {
			v = v.Field(0) // of a NullString
		}
		w.dst = kafkajson.AppendString(w.dst, v.String())
	case Bytes, Records:
		w.dst = append(w.dst, '"')
		w.dst = base64.StdEncoding.AppendEncode(w.dst, v.Bytes())
		w.dst = append(w.dst, '"')
	case Uint16, Uint32:
		w.dst = strconv.AppendUint(w.dst, v.Uint(), 10)
	default:
		w.dst = strconv.AppendInt(w.dst, v.Int(), 10)
	}
	return nil
}
