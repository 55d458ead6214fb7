package value

import (
	"encoding/base64"
	"fmt"
	"math"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/text/kafkajson"
)

// UnknownTagsKey is the JSON key for the unknown tagged fields of a struct. Its
// value is a list of objects with "tag", a number, and "data" in base64.
// Kafka's own converter omits these fields. The names of fields never begin
// with an underscore.
const UnknownTagsKey = "_unknownTaggedFields"

// JSON returns s, the body of m, in the form of Kafka's JSON converters. The
// keys are the names of the fields with a lower-case first letter, bytes are
// base64, and tagged fields with their default are omitted.
//
// There are two additions: records are base64 too, where Kafka writes an empty
// string, and [UnknownTagsKey] has the unknown tagged fields.
//
// In strings, bytes that are not valid UTF-8 become U+FFFD, as in Java.
func JSON(m *model.Message, s *Struct, version int16) ([]byte, error) {
	w := &jsonWriter{version: version}
	if err := w.structure(s); err != nil {
		return nil, fmt.Errorf("%s v%d: %w", m.Name, version, err)
	}
	return w.dst, nil
}

type jsonWriter struct {
	dst     []byte
	version int16
}

func (w *jsonWriter) structure(s *Struct) error {
	separator := byte('{')
	key := func(name string) {
		w.dst = append(w.dst, separator)
		separator = ','
		w.dst = append(w.dst, strconv.Quote(name)+":"...) // names are ASCII
	}

	for i, f := range s.Type.Fields {
		v := s.Fields[i]
		switch {
		case !f.Versions.Contains(w.version):
			if !f.Ignorable && !IsDefault(f, v) {
				return inField(f.Name, fmt.Errorf("is set, but does not exist in version %d", w.version))
			}
			continue
		case f.Tagged.Contains(w.version) && IsDefault(f, v):
			continue
		}
		key(jsonName(f.Name))
		if err := w.value(v); err != nil {
			return inField(f.Name, err)
		}
	}

	if len(s.Unknown) > 0 {
		key(UnknownTagsKey)
		w.tags(s.Unknown)
	}

	if separator == '{' {
		w.dst = append(w.dst, '{')
	}
	w.dst = append(w.dst, '}')
	return nil
}

func (w *jsonWriter) tags(list []Tag) {
	for i, tag := range list {
		w.separate(i)
		data := `"` + base64.StdEncoding.EncodeToString(tag.Data) + `"`
		if tag.IsRedacted {
			data = redactedJSON
		}
		w.dst = fmt.Appendf(w.dst, `{"tag":%d,"data":%s}`, tag.Number, data)
	}
	w.dst = append(w.dst, ']')
}

// separate writes the bracket or comma before element i of an array.
func (w *jsonWriter) separate(i int) {
	if i == 0 {
		w.dst = append(w.dst, '[')
	} else {
		w.dst = append(w.dst, ',')
	}
}

func (w *jsonWriter) value(v any) error {
	switch v := v.(type) {
	case nil:
		w.dst = append(w.dst, "null"...)
	case bool:
		w.dst = strconv.AppendBool(w.dst, v)
	case int64:
		w.dst = strconv.AppendInt(w.dst, v, 10)
	case float64:
		w.dst = append(w.dst, kafkajson.FormatFloat(v)...)
	case UUID:
		w.dst = append(w.dst, strconv.Quote(v.String())...)
	case string:
		w.dst = kafkajson.AppendString(w.dst, v)
	case []byte:
		w.dst = append(w.dst, '"')
		w.dst = base64.StdEncoding.AppendEncode(w.dst, v)
		w.dst = append(w.dst, '"')
	case Redacted:
		w.dst = append(w.dst, redactedJSON...)
	case *Struct:
		return w.structure(v)
	case []any:
		for i, element := range v {
			w.separate(i)
			if err := w.value(element); err != nil {
				return inElement(i, err)
			}
		}
		if len(v) == 0 {
			w.dst = append(w.dst, '[')
		}
		w.dst = append(w.dst, ']')
	}
	return nil
}

// jsonName returns the JSON key of a field.
func jsonName(name string) string { return strings.ToLower(name[:1]) + name[1:] }

// FitsJSON reports whether [JSON] preserves all of s, which may be nil. It
// changes strings that are not valid UTF-8, and NaNs with other bits than
// Java's.
func FitsJSON(s *Struct) bool {
	return s == nil || fitsJSON(s.Fields)
}

func fitsJSON(list []any) bool {
	for _, v := range list {
		fits := true
		switch v := v.(type) {
		case string:
			fits = utf8.ValidString(v)
		case float64:
			fits = !math.IsNaN(v) || math.Float64bits(v) == kafkajson.NaNBits
		case []any:
			fits = fitsJSON(v)
		case *Struct:
			fits = FitsJSON(v)
		}
		if !fits {
			return false
		}
	}
	return true
}
