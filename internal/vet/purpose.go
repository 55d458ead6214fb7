package vet

import (
	"go/ast"
	"go/types"
)

// This file decides what an allocation site is for. Missing defaults matter only in a value from
// which the program builds a message. After "var req kafka.FetchRequest", for example:
//
//	req.MaxWaitMs = 500            builds a message
//	req.Encode(nil, 12)            builds a message
//	req.Decode(data, 12)           does not: a decoder sets all fields
//	req = *other                   does not: the zero value was a placeholder
//	reflect.DeepEqual(got, &req)   does not: it is an expected value
//
// The evidence is the events of the site. Those in v.direct clearly happen to the value, and only
// they count for building. Those in v.possible may happen, which is enough to count against it.

// buildsMessage reports whether the program builds a message from v. The strongest evidence
// comes first, so the first condition that holds decides.
func (c *checker) buildsMessage(v *allocSite) bool {
	onStruct := c.operandIs(v.typ)        // matches events on the struct itself
	onMessage := c.operandContains(v.typ) // also those on a message around it

	if v.direct.has(compared, onMessage) && !v.possible.has(encoded, onMessage) {
		return false // an expected value or a map key
	}
	if c.maySetAllFields(v, decoded, v.typ) {
		return false // the target of a decoder
	}
	if v.hasData {
		return true
	}

	// The value starts without data, so something else may be meant to fill it in.
	if v.possible.has(decoded, onMessage) {
		return false // a decoder may set the message around it
	}
	if c.isOverwritten(v) {
		return false // a placeholder
	}
	if v.possible.has(escaped, onStruct) {
		return c.isAssignedFirst(v) // code that vet cannot see may decode into it
	}

	// Nothing else does, so it is a message if the program fills it in or sends it.
	if v.direct.has(assigned, c.fills(v)) {
		return true
	}
	isSent := v.direct.has(nested, onMessage) || v.direct.has(encoded, onMessage)
	return isSent && !c.clearsElement(v)
}

// maySetAllFields reports whether an event of the given kind, decoded or defaulted, may happen
// to s, which is the struct of v or one inside it.
//
// The graph has no order, so the literal in "p := kwire.Add(&list); *p = T{...}" counts as
// defaulted, although the defaults were set first.
func (c *checker) maySetAllFields(v *allocSite, kind eventKind, s *structType) bool {
	if !v.hasData {
		return v.possible.has(kind, c.operandIs(s))
	}

	// In a large program, nearly every value might reach a decoder that accepts any message.
	// For a literal with data, such a function counts only if the literal clearly reaches it.
	hasExactType := func(e event) bool { return c.elementOf(e.typ) == s }
	return v.direct.has(kind, c.operandIs(s)) || v.possible.has(kind, hasExactType)
}

// fills matches the assignments that put data in a field of v. An empty buffer is not data,
// because a decoder can use it too.
func (c *checker) fills(v *allocSite) func(event) bool {
	return func(e event) bool {
		if e.field == nil || e.field.owner != v.typ {
			return false
		}
		target, _ := e.at.(ast.Expr)
		return !c.isEmptyBuffer(c.assignedValue(target))
	}
}

// isAssignedFirst reports whether the function that creates v assigns one of its fields
// before passing it to another function that might decode into it:
//
//	req.MaxWaitMs = 500; unknown(&req)   yes: unknown probably sends it
//	unknown(&req); req.MaxWaitMs = 500   no: unknown probably decodes into it
func (c *checker) isAssignedFirst(v *allocSite) bool {
	decl := c.declaration(v.expr)
	firstCall := decl.End()
	for _, e := range v.direct {
		if e.kind != passed || !contains(decl, e.at) {
			continue
		}
		if c.mayBe(e.typ, v.typ) && !c.calleeOnlyReads(e.at, v.typ) {
			firstCall = min(firstCall, e.at.Pos())
		}
	}

	return v.direct.has(assigned, func(e event) bool {
		isEarlier := contains(decl, e.at) && e.at.Pos() < firstCall
		return isEarlier && c.fills(v)(e)
	})
}

// calleeOnlyReads reports whether arg is passed to a function that vet can look into, and that
// only reads the struct s in it. One that assigns a field may be preparing it for a decoder.
func (c *checker) calleeOnlyReads(arg ast.Node, s *structType) bool {
	call, ok := c.parent(arg).(*ast.CallExpr)
	if !ok {
		return false
	}
	fn, ok := c.callee(call).(*types.Func)
	if !ok || !c.hasBody[fn.Origin()] {
		return false
	}

	for _, a := range c.arguments(call, fn.Origin().Signature()) {
		if a.expr != arg {
			continue
		}

		nodes := c.reach([]*node{c.objectNode(a.param)}, s, (*node).successors)
		leavesParameter := len(nodes) > 1 // the first node is the parameter itself
		if leavesParameter {
			return false // the function stores it or passes it on
		}
		if eventsOf(nodes).has(assigned, func(e event) bool { return e.field != nil }) {
			return false
		}
	}
	return true
}

// clearsElement reports whether v appears in "list[i] = T{}", which usually precedes a truncation.
func (c *checker) clearsElement(v *allocSite) bool {
	statement, ok := c.parent(v.literal).(*ast.AssignStmt)
	return ok && is[*ast.IndexExpr](statement.Lhs[0])
}
