package vet

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
)

// The reader rule finds a kapi.Reader that is made anew for each Fetch. Such a reader has read nothing
// before, so it cannot tell that the log has been replaced:
//
//	for {
//		for _, p := range partitions { // harmless alone, because it reads each partition once
//			cluster.Reader("t", p).Fetch(ctx, next[p]) // reported because of the outer loop
//		}
//	}
//
// It misses a reader that a named function makes, because it does not follow calls. It also misses one that is
// made for each records.Scan, and one whose topic or partition is the result of a call. If a polling loop contains
// a loop over partitions, it misses the reader if the polling loop declares a variable or gets the partitions anew.

// checkReader reports call if it makes a reader for one Fetch, and can run again for the same partition.
func (c *checker) checkReader(call *ast.CallExpr) {
	if !c.callsKapi(call, "Cluster", "Reader") {
		return
	}
	fetch := c.onlyFetch(call)
	if fetch == nil || len(fetch.Args) != 2 || c.info.Types[fetch.Args[1]].Value != nil {
		return // a constant offset does not continue an earlier Fetch
	}

	scope := c.repeatingScope(call, fetch)
	if scope == nil {
		return
	}
	kind := "function literal"
	if isLoop(scope) {
		kind = "loop"
	}
	c.report(call, ruleReader, nil,
		"a new Reader for each Fetch skips records silently if the log is replaced; "+
			"create one for each partition outside the %s on line %d, and keep it",
		kind, c.position(scope.Pos()).Line)
}

// callsKapi reports whether call invokes the given method of a type in kapi.
func (x *syntaxIndex) callsKapi(call *ast.CallExpr, receiver, method string) bool {
	fn, ok := x.callee(call).(*types.Func)
	return ok && fn.Name() == method && fn.FullName() == "(*"+kapiPath+"."+receiver+")."+method
}

// onlyFetch returns the call of Fetch that is the only use of a new reader, and runs at most once for it.
// It returns nil if there is none.
func (c *checker) onlyFetch(reader *ast.CallExpr) *ast.CallExpr {
	variable, isAssigned := c.assignedTo(reader).(*ast.Ident)
	if !isAssigned {
		return c.fetchOn(reader)
	}

	uses := c.variables().reads[c.object(variable)]
	if !c.isLocal(variable) || len(uses) != 1 {
		return nil
	}
	use := uses[0]
	alwaysNew := reader.End() <= use.Pos() && contains(c.block(reader), use)
	if !alwaysNew || c.scopeOf(use) != c.scopeOf(reader) {
		return nil
	}
	return c.fetchOn(use)
}

// fetchOn returns the call in "reader.Fetch(...)", or nil if reader is used in another way.
func (x *syntaxIndex) fetchOn(reader ast.Expr) *ast.CallExpr {
	method, ok := x.parent(reader).(*ast.SelectorExpr)
	if !ok {
		return nil
	}
	call, ok := x.parent(method).(*ast.CallExpr)
	if !ok || ast.Unparen(call.Fun) != method || !x.callsKapi(call, "Reader", "Fetch") {
		return nil
	}
	return call
}

// scopeOf returns the innermost function literal around n, or loop that repeats n, or else nil.
func (x *syntaxIndex) scopeOf(n ast.Node) ast.Node {
	return x.enclosing(n, func(outer ast.Node) bool {
		switch outer := outer.(type) {
		case *ast.RangeStmt:
			return contains(outer.Body, n)
		case *ast.ForStmt:
			return outer.Init == nil || !contains(outer.Init, n)
		}
		return is[*ast.FuncLit](outer)
	})
}

// repeatingScope returns the loop or function literal that can repeat a call of Cluster.Reader for
// the same partition, one call after another. It returns nil if there is none, or if it cannot tell.
func (c *checker) repeatingScope(reader, fetch *ast.CallExpr) ast.Node {
	// The inputs select the partition. They are the operands of the call, and the bounds of the loops so far.
	inputs := slices.DeleteFunc(expressions(reader), func(e ast.Expr) bool { return e == reader })
	returns := is[*ast.ReturnStmt](c.enclosing(fetch, func(n ast.Node) bool { return is[ast.Stmt](n) }))
	inPartitionLoop, inTask := false, false

	var inner ast.Node = reader
	for scope := c.scopeOf(reader); scope != nil; inner, scope = scope, c.scopeOf(scope) {
		selects := slices.ContainsFunc(inputs, func(e ast.Expr) bool { return c.variesIn(e, scope, inner) })

		if literal, ok := scope.(*ast.FuncLit); ok {
			switch {
			case selects:
				return nil // the partition depends on its callers
			case c.isTask(literal):
				inTask = true
			case c.invocationOf(literal) != nil: // it runs once, like a block
			case inPartitionLoop || inTask:
				return nil
			default:
				return scope
			}
			returns = false
			continue
		}

		switch {
		case returns: // the first Fetch ends this loop
		case selects || (inPartitionLoop && declaresVariables(scope)):
			inputs = append(inputs, expressions(boundOf(scope))...)
			inPartitionLoop, inTask = true, false
		case inTask:
			return nil // concurrent tasks must not share a reader
		default:
			return scope
		}
	}
	return nil
}

// variesIn reports whether e, apart from its operands, can have another value each time that scope
// runs. It ignores what happens in inner, a part of scope.
func (c *checker) variesIn(e ast.Expr, scope, inner ast.Node) bool {
	switch e := e.(type) {
	case *ast.CallExpr:
		return !c.info.Types[e.Fun].IsType() && c.builtin(e) == ""
	case *ast.UnaryExpr:
		return e.Op == token.ARROW
	}
	changes := c.variables().changes[c.object(e)]
	return len(changes.between(scope.Pos(), inner.Pos()))+len(changes.between(inner.End(), scope.End())) > 0
}

// invocationOf returns the call in "func() { ... }()", or nil if literal is not called at once.
func (x *syntaxIndex) invocationOf(literal *ast.FuncLit) ast.Node {
	if call, ok := x.parent(literal).(*ast.CallExpr); ok && ast.Unparen(call.Fun) == literal {
		return call
	}
	return nil
}

// isTask reports whether literal seems to run once, as a goroutine or a subtest.
func (x *syntaxIndex) isTask(literal *ast.FuncLit) bool {
	call, ok := x.parent(literal).(*ast.CallExpr)
	if !ok {
		return false
	}
	if fn := x.callee(call); fn != nil {
		return slices.Contains([]string{"Go", "TryGo", "Run"}, fn.Name())
	}
	return x.invocationOf(literal) != nil && is[*ast.GoStmt](x.parent(call))
}

// declaresVariables reports whether a loop has variables of its own, unlike one that only polls.
func declaresVariables(loop ast.Node) bool {
	if loop, ok := loop.(*ast.RangeStmt); ok {
		return loop.Key != nil
	}
	return loop.(*ast.ForStmt).Init != nil
}

// boundOf returns what a loop ranges over, or its condition, which may be nil.
func boundOf(loop ast.Node) ast.Expr {
	if loop, ok := loop.(*ast.RangeStmt); ok {
		return loop.X
	}
	return loop.(*ast.ForStmt).Cond
}

// A variableIndex lists the mentions of each variable and field in a declaration, in source order.
type variableIndex struct {
	changes map[types.Object]exprList // it is declared or modified
	reads   map[types.Object]exprList // all others
}

// variables returns the index of the current declaration.
func (c *checker) variables() *variableIndex {
	if c.variableIndex != nil {
		return c.variableIndex
	}

	index := &variableIndex{changes: map[types.Object]exprList{}, reads: map[types.Object]exprList{}}
	for n := range ast.Preorder(c.decl) {
		name, ok := n.(*ast.Ident)
		if !ok || !is[*types.Var](c.object(name)) {
			continue
		}

		var mention ast.Node = name
		if selector, ok := c.parent(name).(*ast.SelectorExpr); ok && selector.Sel == name {
			mention = selector
		}
		list := index.reads
		if c.info.Defs[name] != nil || c.isModified(mention) {
			list = index.changes
		}
		list[c.object(name)] = append(list[c.object(name)], name)
	}
	c.variableIndex = index
	return index
}
