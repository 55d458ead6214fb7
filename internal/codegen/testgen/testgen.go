// Package testgen generates tests for the generated code. They contain the
// expected bytes of every message in every version. Package value derives these
// bytes from the schemas, without using the generated code.
package testgen

import (
	"bytes"
	_ "embed"
	"encoding/hex"
	"errors"
	"fmt"
	"go/format"
	"math"
	"strconv"
	"text/template"

	"github.com/kgen-go/kgen/internal/codegen/gogen"
	"github.com/kgen-go/kgen/internal/codegen/output"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/value"
)

// FileName is the name of the file with the tests.
const FileName = "kgen_test.go"

// ErrNaNDefault explains why no value of a message can be encoded in some version.
var ErrNaNDefault = errors.New("a default of NaN always counts as set, so make that field ignorable")

//go:embed kgen_test.go.tmpl
var text string

var tests = template.Must(template.New(FileName).Funcs(template.FuncMap{"quote": strconv.Quote}).Parse(text))

// A vector holds hex encodings of a message in one version.
type vector struct {
	Name    string
	Version int16
	Fresh   string // all fields have their defaults
	Example string // all fields are set
	// Downgraded is the example of the highest version, without the fields that
	// this version lacks. It is only set with OmitAbsent.
	Downgraded string
}

// unencodable stands for a value that a version cannot encode, such as a null
// default in a version where the field is not nullable.
const unencodable = "-"

// Generate returns the tests for the package that [gogen.Generate] returns for
// the same arguments.
func Generate(set *model.Set, opts gogen.Options) (output.File, error) {
	var vectors []vector
	for _, m := range set.Messages {
		if opts.OmitAbsent && !m.Valid.Empty() {
			m = allIgnorable(m)
		}
		for version := int(m.Valid.Low); version <= int(m.Valid.High); version++ {
			v, err := newVector(m, int16(version), opts.OmitAbsent)
			if err != nil {
				return output.File{}, err
			}
			vectors = append(vectors, v)
		}
	}

	var b bytes.Buffer
	header, _ := output.Header(FileName)
	data := map[string]any{
		"Header":     header,
		"Package":    opts.Package,
		"OmitAbsent": opts.OmitAbsent,
		"Vectors":    vectors,
	}
	if err := tests.Execute(&b, data); err != nil {
		return output.File{}, err
	}
	content, err := format.Source(b.Bytes())
	return output.File{Name: FileName, Content: content}, err
}

func newVector(m *model.Message, version int16, omitAbsent bool) (vector, error) {
	flexible := m.Flexible.Contains(version)
	full, err := value.Append(nil, m, example(m, version, flexible), version)
	if err != nil && m.HasLiveField(defaultsToNaN) {
		return vector{}, fmt.Errorf("%w; %w", err, ErrNaNDefault)
	}
	if err != nil {
		return vector{}, fmt.Errorf("example of %s v%d: %w", m.Name, version, err)
	}
	v := vector{Name: m.Name, Version: version, Example: hex.EncodeToString(full)}

	fresh := value.New(m.Body)
	emptyRecords(fresh, version)
	v.Fresh = encodeHex(m, fresh, version)
	if omitAbsent {
		v.Downgraded = encodeHex(m, example(m, m.Valid.High, flexible), version)
	}
	return v, nil
}

func defaultsToNaN(f *model.Field) bool { return math.IsNaN(f.Default.Float) }

// emptyRecords sets the records fields that are never nullable to empty. Their
// default is null nevertheless, but generated code encodes that nil as empty.
func emptyRecords(s *value.Struct, version int16) {
	for i, f := range s.Type.Fields {
		if !f.Versions.Contains(version) || f.Tagged.Contains(version) {
			continue
		}
		if nested, ok := s.Fields[i].(*value.Struct); ok {
			emptyRecords(nested, version)
		} else if f.Type.Kind == model.Records && f.Nullable.Empty() {
			s.Fields[i] = []byte{}
		}
	}
}

func encodeHex(m *model.Message, s *value.Struct, version int16) string {
	b, err := value.Append(nil, m, s, version)
	if err != nil {
		return unencodable
	}
	return hex.EncodeToString(b)
}

// allIgnorable returns a copy of m in which every field is ignorable, which is
// how code generated with OmitAbsent behaves.
func allIgnorable(m *model.Message) *model.Message {
	clone := *m
	clone.Body = ignorableType(model.Type{Struct: m.Body}, map[*model.Struct]*model.Struct{}).Struct
	return &clone
}

// ignorableType is allIgnorable for a type. copies has the copy of each struct visited so far.
func ignorableType(t model.Type, copies map[*model.Struct]*model.Struct) model.Type {
	if t.Elem != nil {
		elem := ignorableType(*t.Elem, copies)
		t.Elem = &elem
	}
	if t.Struct == nil {
		return t
	}
	if known := copies[t.Struct]; known != nil {
		t.Struct = known
		return t
	}

	s := *t.Struct
	copies[t.Struct] = &s
	s.Fields = nil
	for _, f := range t.Struct.Fields {
		field := *f
		field.Ignorable = true
		field.Type = ignorableType(f.Type, copies)
		s.Fields = append(s.Fields, &field)
	}
	t.Struct = &s
	return t
}
