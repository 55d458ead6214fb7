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
	call, _ := value.(*ast.CallExpr)
	elements := keyedElements(literal) // from Go 1.27 on, these can be fields of an embedded message
	isNew := (literal != nil && len(elements) == len(literal.Elts)) ||
		(call != nil && c.builtin(call) == "new" && c.info.Types[call.Args[0]].IsType()) ||
		(c.declaresZeroValue(name) && is[*types.Struct](underlying(c.info.TypeOf(name))))
	for _, member := range fieldsOf(c.info.TypeOf(name)) {
		s := c.structs[underlying(member.Type())]
		if !isNew || s == nil || !s.isMessage || elements[member.Name()] != "" {
			continue
		}
		encoding, isEncoded := c.localEncoding(name, member, s)
		if !isEncoded || c.isSharedBefore(name, encoding.at) {
			continue
		}
		v := &allocSite{expr: name, node: &node{events: []event{encoding}}, typ: s, wrapper: name.Name + "." + member.Name()}
		v.node.link(c.objectNode(member))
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
		selector, ok := e.operand.(*ast.SelectorExpr)
		isMember := (ok && c.object(selector) == member && c.isSame(selector.X, name)) || (isPromoted && c.isSame(e.operand, name))
		if isMember && e.kind == encoded && !c.onlyMeasures(e) {
			return e, true
		}
	}
	return event{}, false
}

// isSharedBefore reports whether a variable may be used as a whole before call, as in load(&c)
// or c.reset(). That could replace a message in it without an event.
func (c *checker) isSharedBefore(name *ast.Ident, call ast.Node) bool {
	mayRunLater := c.enclosing(call, func(n ast.Node) bool {
		return (isLoop(n) || is[*ast.FuncLit](n) || is[*ast.DeferStmt](n)) && !contains(n, name)
	}) != nil
	for n := range ast.Preorder(c.declaration(name)) {
		use, ok := n.(*ast.Ident)
		if !ok || c.info.Uses[use] != c.object(name) || contains(call, use) || (use.Pos() > call.End() && !mayRunLater) {
			continue
		}
		selector, _ := c.parent(use).(ast.Expr)
		method, isMethod := c.object(selector).(*types.Func)
		if !is[*ast.SelectorExpr](selector) || (isMethod && !c.isKgenAPI(method)) {
			return true
		}
	}
	return false
}
