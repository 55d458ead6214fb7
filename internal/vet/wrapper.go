package vet

import (
	"go/ast"
	"go/types"
	"slices"
)

// checkWrapper treats each message that a new local struct leaves at zero as an allocation
// site, as c.req in "c := call{tries: 1}". The flow graph has one node for the req of all
// calls, so the function must itself encode the message, and before it shares c.
func (c *checker) checkWrapper(name *ast.Ident) {
	if c.info.Defs[name] == nil || !c.isLocal(name) {
		return
	}

	value := withoutAddress(c.assignedValue(name))
	literal, _ := value.(*ast.CompositeLit)
	elements := keyedElements(literal) // these can be fields of an embedded message
	switch {
	case literal != nil && len(elements) == len(literal.Elts): // T{} or T{key: value}
	case c.isNewOfType(value):
	case c.declaresZeroValue(name) && is[*types.Struct](underlying(c.info.TypeOf(name))):
	default:
		return // the struct is not new, or an unkeyed literal sets every field
	}

	for _, member := range fieldsOf(c.info.TypeOf(name)) {
		s := c.structs[underlying(member.Type())]
		isMessage := s != nil && s.isMessage
		if !isMessage || elements[member.Name()] != "" {
			continue
		}
		encoding, isEncoded := c.localEncoding(name, member, s)
		if !isEncoded || c.isSharedBefore(name, encoding.at) {
			continue
		}

		v := &allocSite{
			expr:    name,
			node:    &node{events: []event{encoding}},
			typ:     s,
			wrapper: name.Name + "." + member.Name(),
		}
		v.node.mayStoreIn(c.objectNode(member))
		if member.Embedded() {
			v.elements = elements
			v.node.storeIn(c.nodeOf(name))
		}
		c.checkValue(v)
	}
}

// localEncoding returns the first event that encodes the given member, an s, of a variable.
func (c *checker) localEncoding(name *ast.Ident, member *types.Var, s *structType) (event, bool) {
	encode, _, _ := types.LookupFieldOrMethod(c.info.TypeOf(name), true, nil, "Encode")
	isPromoted := member.Embedded() && encode == s.member("Encode")

	for _, e := range slices.Concat(c.nodeOf(name).events, c.objectNode(member).events) {
		if e.kind != encoded || c.onlyMeasures(e) {
			continue
		}

		if isPromoted && c.isSame(e.operand, name) {
			return e, true // c.Encode
		}

		selector, ok := e.operand.(*ast.SelectorExpr)
		selectsMember := ok && c.object(selector) == member
		if selectsMember && c.isSame(selector.X, name) {
			return e, true // c.req.Encode
		}
	}
	return event{}, false
}

// isSharedBefore reports whether a variable may be used as a whole before call, as in load(&c)
// or c.reset(). That could replace a message in it without an event.
func (c *checker) isSharedBefore(name *ast.Ident, call ast.Node) bool {
	mayRunLater := c.enclosing(call, func(n ast.Node) bool {
		defersOrRepeats := isLoop(n) || is[*ast.FuncLit](n) || is[*ast.DeferStmt](n)
		return defersOrRepeats && !contains(n, name)
	}) != nil

	for n := range ast.Preorder(c.declaration(name)) {
		use, ok := n.(*ast.Ident)
		if !ok || c.info.Uses[use] != c.object(name) {
			continue
		}
		isTooLate := use.Pos() > call.End() && !mayRunLater
		if isTooLate || contains(call, use) {
			continue
		}

		selector, ok := c.parent(use).(*ast.SelectorExpr)
		if !ok {
			return true
		}
		if method, ok := c.object(selector).(*types.Func); ok && !c.isKgenAPI(method) {
			return true
		}
	}
	return false
}
