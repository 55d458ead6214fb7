package testgen

import (
	"encoding/hex"
	"fmt"
	"math"

	"github.com/kgen-go/kgen/internal/codegen/gotype"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/value"
)

// A testCase is a kgenCase of the template.
type testCase struct {
	Style                style
	Version              int16
	Header, Bytes, Value string
}

// unencodable stands for the bytes of a value that a version cannot encode, such as a null
// default in a version where the field is not nullable.
const unencodable = "-"

// casesOf returns the cases for all versions of m. To keep the file small, it omits a style that repeats
// another one's value, and a case has no Value if that of the previous case is the same.
func casesOf(set *model.Set, m *model.Message) ([]testCase, error) {
	var cases []testCase
	seen := map[string]bool{}
	for _, style := range styles {
		for v := int(m.Valid.Low); v <= int(m.Valid.High); v++ {
			for _, s := range samples(m, int16(v), style) {
				c, err := newCase(set, m, s, int16(v), style)
				if err != nil {
					return nil, err
				}
				if key := fmt.Sprint(c.Version, " ", c.Value); !seen[key] {
					seen[key] = true
					cases = append(cases, c)
				}
			}
		}
	}

	for i := len(cases) - 1; i > 0; i-- {
		if cases[i].Value == cases[i-1].Value {
			cases[i].Value = ""
		}
	}
	return cases, nil
}

// newCase returns the case for s, a value of m. Only examples are tested in frames.
func newCase(set *model.Set, m *model.Message, s *value.Struct, version int16, style style) (testCase, error) {
	c := testCase{Style: style, Version: version, Bytes: encodeHex(m, s, version), Value: notation(s)}
	if style != example {
		return c, nil
	}

	c.Header = frameHeader(set, m, version)
	return c, checkExample(m, s, version)
}

// checkExample returns an error if the example s cannot be encoded, because the tests would then prove little.
func checkExample(m *model.Message, s *value.Struct, version int16) error {
	_, err := value.Append(nil, m, s, version)
	switch {
	case err == nil:
		return nil
	case m.HasLiveField(defaultsToNaN):
		return fmt.Errorf("%w; %w", err, ErrNaNDefault)
	}
	return fmt.Errorf("example of %s v%d: %w", m.Name, version, err)
}

func defaultsToNaN(f *model.Field) bool { return math.IsNaN(f.Default.Float) }

func encodeHex(m *model.Message, s *value.Struct, version int16) string {
	b, err := value.Append(nil, m, s, version)
	if err != nil {
		return unencodable
	}
	return hex.EncodeToString(b)
}

var headerNames = map[model.MessageType]string{model.Request: "RequestHeader", model.Response: "ResponseHeader"}

// frameHeader returns the header that precedes m in a frame with the correlation ID
// and the client ID of TestKgenFrames. It returns "" if there is no such header.
func frameHeader(set *model.Set, m *model.Message, version int16) string {
	known := map[string]any{"CorrelationId": int64(0x01020304)}
	if m.Type == model.Request {
		known["RequestApiKey"], known["RequestApiVersion"], known["ClientId"] = int64(m.APIKey), int64(version), "me"
	}

	for _, header := range set.Messages {
		if header.Name != headerNames[m.Type] {
			continue
		}

		s := value.New(header.Body)
		for i, f := range header.Body.Fields {
			// A private header may use these names for other types. The package then has no frames.
			if v, found := known[gotype.FieldName(f.Name)]; found && hasKindOf(f, v) {
				s.Fields[i] = v
			}
		}
		if text := encodeHex(header, s, m.HeaderVersion(version)); text != unencodable {
			return text
		}
	}
	return ""
}

// hasKindOf reports whether v, a string or an int64, is a valid value for f.
func hasKindOf(f *model.Field, v any) bool {
	if _, isString := v.(string); isString {
		return f.Type.Kind == model.String
	}
	return f.Type.Kind.IsInteger()
}
