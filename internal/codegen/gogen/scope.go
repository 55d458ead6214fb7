package gogen

import (
	"fmt"

	"github.com/kgen-go/kgen/internal/model"
)

// A scope describes the generated code that contains the steps of a struct.
type scope struct {
	// X is the Go expression for the struct: "m", or "elem" in a loop.
	X string
	// Loop is the name of the array that an elemLoop iterates over, for errors.
	Loop string
	// TopLevel is the templates' name for [scope.callsCodec]. It can be set at any level of nesting.
	TopLevel bool
	// Hot is set in a structFunc. Only overrides read it: they then return at once
	// if a field is invalid, as the built-in code does.
	Hot bool

	kind scopeKind
	// expected tells the slabs for how many such structs to allocate.
	expected remaining
}

type scopeKind uint8

const (
	structFunc scopeKind = iota // the struct's method encode or decode
	tagFunc                     // its method encodeTags or decodeTags
	elemLoop                    // the loop over an array of an inlined struct
)

// The scopes of functions.
var (
	callingScope   = scope{kind: structFunc, X: "m", Hot: true, TopLevel: true, expected: groupsParam}
	openCodedScope = scope{kind: structFunc, X: "m", Hot: true, expected: groupsParam}
	tagScope       = scope{kind: tagFunc, X: "m", TopLevel: true, expected: groupsParam}
)

// loopScope returns the scope of the loop over an array of an inlined struct. It is open-coded.
func loopScope(array *model.Field, expected remaining) scope {
	return scope{kind: elemLoop, X: "elem", Loop: array.Name, expected: expected}
}

// callsCodec reports whether each field is one call of package codec, and not open-coded.
func (s scope) callsCodec() bool { return s.TopLevel }

// fieldExpr returns the Go expression for a field of the struct.
func (s scope) fieldExpr(f *model.Field) string { return s.X + "." + fieldName(f.Name) }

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

// groupsParam is the number that a generated function receives from its caller.
var groupsParam = remaining{total: "groups"}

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
