package gogen

import (
	"math"

	"github.com/kgen-go/kgen/internal/model"
)

// A scalarKind describes a fixed-width type.
type scalarKind struct {
	width      int
	goType     string
	funcSuffix string // such as "Int32", for the names of functions
}

var scalars = map[model.Kind]scalarKind{
	model.Bool:    {1, "bool", "Bool"},
	model.Int8:    {1, "int8", "Int8"},
	model.Int16:   {2, "int16", "Int16"},
	model.Uint16:  {2, "uint16", "Uint16"},
	model.Int32:   {4, "int32", "Int32"},
	model.Uint32:  {4, "uint32", "Uint32"},
	model.Int64:   {8, "int64", "Int64"},
	model.Float64: {8, "float64", "Float64"},
	model.UUID:    {16, "kwire.UUID", "UUID"},
}

// errorCode is the kind of int16 fields that contain Kafka error codes.
var errorCode = scalarKind{2, "kerror.Code", "ErrorCode"}

// scalarOf returns the kind of a fixed-width field.
func scalarOf(f *model.Field) scalarKind {
	if f.IsErrorCode() {
		return errorCode
	}
	return scalars[f.Type.Kind]
}

// width returns the encoded size of a type in bytes, or 0 if the size varies.
func width(k model.Kind) int { return scalars[k].width }

func newScalar(f *model.Field, x, in string) scalar {
	k := scalarOf(f)
	return scalar{Name: f.Name, X: x, In: in, Kind: k.goType, FuncSuffix: k.funcSuffix, Bits: 8 * k.width}
}

// minWidth returns the smallest encoded size of a struct in any version of va.
// At least one of these versions must have the struct.
func (g *messageGen) minWidth(s *model.Struct, va variant) int {
	least := math.MaxInt
	for _, part := range layoutVariants(g.m) {
		part = part.limitedTo(va.versions).limitedTo(s.Versions)
		if part.versions.Empty() {
			continue
		}
		n := 0
		if part.layout == flexible {
			n = 1 // an empty tag section
		}
		for _, f := range s.Fields {
			untagged := versionsBefore(f.Versions, f.Tagged)
			if untagged.ContainsAll(part.versions) { // otherwise some version omits the field
				n += g.minFieldWidth(f, part)
			}
		}
		least = min(least, n)
	}
	return least
}

func (g *messageGen) minFieldWidth(f *model.Field, va variant) int {
	layout := classic
	if !f.Flexible.Intersect(va.versions).Empty() {
		layout = flexible // even if only some versions are flexible, because they are shorter
	}
	if f.Type.Kind == model.StructKind && isNullable(f) {
		if !f.Nullable.ContainsAll(va.versions) {
			return min(1, g.minTypeWidth(&f.Type, va, layout))
		}
		return 1 // the presence marker
	}
	return g.minTypeWidth(&f.Type, va, layout)
}

// minElemWidth returns the smallest encoded size of an array element. An
// element of size 0 counts as 1 byte, as in Kafka, so that the length of the
// input always limits the number of elements.
func (g *messageGen) minElemWidth(t *model.Type, va variant, length lengthForm) int {
	return max(1, g.minTypeWidth(t, va, length.layout))
}

func (g *messageGen) minTypeWidth(t *model.Type, va variant, layout layout) int {
	switch {
	case width(t.Kind) > 0:
		return width(t.Kind)
	case t.Kind == model.StructKind:
		return g.minWidth(t.Struct, va)
	case layout != classic:
		return 1
	case t.Kind == model.String:
		return 2
	}
	return 4
}
