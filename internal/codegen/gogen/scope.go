package gogen

import (
	"fmt"

	"github.com/kgen-go/kgen/internal/model"
)

// A scope describes the generated code that contains the steps of a struct.
type scope struct {
	kind scopeKind
	// Loop is the name of the array that an elemLoop iterates over, for errors.
	Loop string
	// callsCodec is set if each field is one call of package codec, and not open-coded.
	callsCodec bool
	// expected tells the slabs for how many such structs to allocate.
	expected remaining
}

type scopeKind uint8

const (
	structFunc scopeKind = iota // the struct's method encode or decode
	tagFunc                     // its method encodeTags or decodeTags
	elemLoop                    // the loop over an array of an inlined struct
)

// The scopes of functions. Each loop has its own.
var (
	callingScope   = scope{kind: structFunc, callsCodec: true, expected: remaining{total: "groups"}}
	openCodedScope = scope{kind: structFunc, expected: remaining{total: "groups"}}
	tagScope       = scope{kind: tagFunc, callsCodec: true, expected: remaining{total: "groups"}}
)

// structExpr returns the Go expression for the struct.
func (s scope) structExpr() string {
	if s.kind == elemLoop {
		return "elem"
	}
	return "m"
}

// fieldExpr returns the Go expression for a field of the struct.
func (s scope) fieldExpr(f *model.Field) string { return s.structExpr() + "." + fieldName(f.Name) }

// inputExpr returns the Go expression for the bytes that fields are decoded from.
func (s scope) inputExpr() string {
	if s.kind == tagFunc {
		return "t.Bytes"
	}
	return "b"
}

// A remaining is the number of structs that are still to be decoded, the current one
// included. It only has a meaning if decoding them uses slabs.
type remaining struct {
	total  string // a Go operand, such as "groups" or "len(m.Topics)"
	inLoop bool   // j of the total are already decoded
}

// expr returns the number as a Go expression, or "" for the zero value.
func (r remaining) expr() string {
	if r.inLoop {
		return r.total + "-j"
	}
	return r.total
}

// times returns the Go expression for n times the number, such as "2*(topicsLeft-j)".
func (r remaining) times(n int) string {
	switch {
	case n <= 1:
		return r.expr()
	case r.inLoop:
		return fmt.Sprintf("%d*(%s)", n, r.expr())
	}
	return fmt.Sprintf("%d*%s", n, r.expr())
}
