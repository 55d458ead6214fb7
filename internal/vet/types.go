package vet

import (
	"go/types"
	"slices"
)

// underlying is like t.Underlying, but accepts the missing type of an expression that uses cgo.
func underlying(t types.Type) types.Type {
	if t == nil {
		return types.Typ[types.Invalid]
	}
	return t.Underlying()
}

// indirect returns the underlying type of t or, if t is a pointer, of its target.
func indirect(t types.Type) types.Type {
	if pointer, ok := underlying(t).(*types.Pointer); ok {
		t = pointer.Elem()
	}
	return underlying(t)
}

// fieldsOf returns the fields of the struct that t is or points to, if any.
func fieldsOf(t types.Type) []*types.Var {
	if s, ok := indirect(t).(*types.Struct); ok {
		return slices.Collect(s.Fields())
	}
	return nil
}

func isEmbedded(obj types.Object) bool {
	v, _ := obj.(*types.Var)
	return v != nil && v.Embedded()
}

// signatureOf returns the signature of a function type, of a list of functions, or of a type
// parameter that is constrained to functions. It returns nil for other types.
func signatureOf(t types.Type) *types.Signature {
	switch u := underlying(t).(type) {
	case *types.Signature:
		return u
	case container:
		sig, _ := underlying(u.Elem()).(*types.Signature)
		return sig
	case *types.Union:
		return signatureOf(u.Term(0).Type())
	case *types.Interface:
		if u.NumEmbeddeds() > 0 {
			return signatureOf(u.EmbeddedType(0))
		}
	}
	return nil
}

// is reports whether x has the dynamic type T.
func is[T any](x any) bool {
	_, ok := x.(T)
	return ok
}

// A container is a pointer, slice, array, map or channel type.
type container interface{ Elem() types.Type }

// structOf returns the generated struct that t is or points to, or nil.
func (c *generatedTypes) structOf(t types.Type) *structType { return c.structs[indirect(t)] }

// elementOf is like structOf, but also looks inside a container.
func (c *generatedTypes) elementOf(t types.Type) *structType {
	if outer, ok := underlying(t).(container); ok {
		t = outer.Elem()
	}
	return c.structOf(t)
}

// sliceElement returns the generated struct of which t is a slice or a pointer to a slice, or nil.
func (c *generatedTypes) sliceElement(t types.Type) *structType {
	if slice, ok := indirect(t).(*types.Slice); ok {
		return c.structs[underlying(slice.Elem())]
	}
	return nil
}

// mayBe reports whether a value of type t may be an s or a list of them, as opposed to a
// message that merely contains one.
func (c *generatedTypes) mayBe(t types.Type, s *structType) bool {
	if known := c.elementOf(t); known != nil {
		return known == s
	}
	info, _, _ := types.LookupFieldOrMethod(underlying(t), true, nil, "Info")
	if info != nil && !s.isMessage {
		return false // t is some message, and s is only a part of one
	}
	return c.mayContain(t, s)
}

// sharesNode reports whether the flow graph treats a struct field as part of the enclosing
// value. Other fields have nodes of their own.
func (c *generatedTypes) sharesNode(v *types.Var) bool { return v.Embedded() || c.fields[v] != nil }

type containment struct {
	outer types.Type
	inner *structType
}

// mayContain reports whether a node of type t may contain an s at any depth.
func (c *generatedTypes) mayContain(t types.Type, s *structType) bool {
	key := containment{t, s}
	if _, known := c.containsCache[key]; !known {
		c.containsCache[key] = false // stops at recursive types
		c.containsCache[key] = c.structs[underlying(t)] == s || c.partMayContain(t, s)
	}
	return c.containsCache[key]
}

func (c *generatedTypes) partMayContain(t types.Type, s *structType) bool {
	switch u := underlying(t).(type) {
	case *types.Interface:
		return t.String() != "error" && t.String() != "context.Context"
	case container:
		return c.mayContain(u.Elem(), s)
	case *types.Signature:
		isIterator := u.Params().Len() == 1 && is[*types.Signature](u.Params().At(0).Type())
		return isIterator || c.mayContain(u.Results(), s)
	case *types.Tuple:
		for v := range u.Variables() {
			if c.mayContain(v.Type(), s) {
				return true
			}
		}
	case *types.Struct:
		for v := range u.Fields() {
			if c.sharesNode(v) && c.mayContain(v.Type(), s) {
				return true
			}
		}
	}
	return false
}
