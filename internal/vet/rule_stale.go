package vet

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"
)

// checkStale reports the first write through the result of add, a call of kwire.Add, that
// follows another addition to the list. Order matters, so it reads the syntax, not the flow graph.
func (c *checker) checkStale(add *ast.CallExpr, list ast.Expr) {
	if c.constructed(add) == nil {
		return // the user's own structs can embed pointers, which do not move
	}
	c.checkStaleInMap(add, list)
	pointer := c.assignedTo(add)
	if !c.isLocal(pointer) || c.isPartOf(pointer, list) {
		return
	}
	var growths []ast.Expr
	for _, e := range expressions(c.block(add)) {
		switch {
		case e.Pos() < add.End():
		case c.grows(e, list):
			growths = append(growths, e)
		case is[*ast.Ident](e) && c.changes(e, pointer), c.changes(e, list):
			return
		case c.isSame(e, pointer) && c.isWrittenThrough(e):
			if i := slices.IndexFunc(growths, func(g ast.Expr) bool { return c.precedes(g, e) }); i >= 0 && !c.mayReserve(list, e) {
				c.report(e, ruleStale, nil, "%s is stale because line %d adds to %s, so this write can be lost; finish one element before you add the next, or use an index",
					types.ExprString(pointer), c.position(growths[i].Pos()).Line, types.ExprString(list))
				return
			}
		}
	}
}

// checkStaleInMap reports the first write in the loop around add through a result that an
// earlier iteration may have stored in a map.
func (c *checker) checkStaleInMap(add *ast.CallExpr, list ast.Expr) {
	store, loop := c.assignedTo(add), expressions(c.enclosing(add, isLoop))
	for _, e := range loop {
		if is[*ast.Ident](e) && c.isSame(e, c.assignedTo(add)) && c.precedes(add, e) && c.mapOf(c.assignedTo(e)) != nil {
			store = c.assignedTo(e)
		}
	}
	pointers := c.mapOf(store)
	changesKey := func(e ast.Expr) bool { return c.changes(e, store.(*ast.IndexExpr).Index) }
	startsOver := func(e ast.Expr) bool {
		refreshes := is[*ast.UnaryExpr](e) && types.Identical(c.info.TypeOf(e), c.info.TypeOf(add)) // &list[i]
		return refreshes || c.changes(e, pointers) || (c.changes(e, list) && !c.grows(e, list))
	}
	if pointers == nil || !slices.ContainsFunc(loop, changesKey) || slices.ContainsFunc(loop, startsOver) {
		return
	}
	for _, e := range loop {
		wasJustStored := c.precedes(store, e) && types.ExprString(e) == types.ExprString(store)
		if !c.isSame(c.mapOf(e), pointers) || wasJustStored {
			continue
		}
		if write := c.writeThrough(e, loop); write != nil && !c.mayReserve(list, write) {
			c.report(write, ruleStale, nil, "the pointers in %s become stale as the loop adds to %s, so this write can be lost; store indexes in the map instead",
				types.ExprString(pointers), types.ExprString(list))
			return
		}
	}
}

// writeThrough returns the first write in body through value or the variable that receives it.
func (c *checker) writeThrough(value ast.Expr, body []ast.Expr) ast.Expr {
	if c.isWrittenThrough(value) {
		return value
	}
	var reassignments []ast.Expr
	for _, e := range body {
		switch {
		case e.Pos() < value.End() || !c.isSame(e, c.assignedTo(value)):
		case c.isAssigned(e):
			reassignments = append(reassignments, e)
		case c.isWrittenThrough(e) && !slices.ContainsFunc(reassignments, func(r ast.Expr) bool { return c.precedes(r, e) }):
			return e
		}
	}
	return nil
}

// isWrittenThrough reports whether the program assigns or adds to a part of the struct that
// pointer points to. "p.Partitions[0].Index = 1" does not count, because a stale copy of the
// struct still shares that slice.
func (c *checker) isWrittenThrough(pointer ast.Expr) bool {
	part, _ := c.parent(pointer).(ast.Expr)
	for is[*ast.SelectorExpr](part) || is[*ast.StarExpr](part) {
		call, _ := c.parent(c.parent(part)).(ast.Expr)
		if c.isModified(part) || ast.Unparen(c.listAddedTo(call)) == part {
			return true
		}
		if !is[*types.Struct](underlying(c.info.TypeOf(part))) {
			break
		}
		part, _ = c.parent(part).(ast.Expr)
	}
	return false
}

// grows reports whether e is kwire.Add(&list) or the left side of "list = append(list, x)".
func (c *checker) grows(e, list ast.Expr) bool {
	if call, ok := c.assignedValue(e).(*ast.CallExpr); ok && c.builtin(call) == "append" {
		return c.isSame(e, list) && c.isSame(call.Args[0], list)
	}
	return c.isSame(c.listAddedTo(e), list)
}

// changes reports whether e is declared or modified, and target depends on it, as
// req.Topics[i].Partitions does on req and i.
func (c *checker) changes(e, target ast.Expr) bool {
	name, _ := e.(*ast.Ident)
	return (c.info.Defs[name] != nil || c.isModified(e)) && c.isPartOf(e, target)
}

// mayReserve reports whether the function may give list spare capacity on purpose. It does if
// it makes, grows or reslices any slice of that type, since lists[i] can be lists[j], or assigns one
// from anything but nil, a literal, an append or list. So does a helper that runs before write.
func (c *checker) mayReserve(list, write ast.Expr) bool {
	for n := range ast.Preorder(c.declaration(list)) {
		e, _ := n.(ast.Expr)
		call, isCall := n.(*ast.CallExpr)
		value := c.assignedValue(e)
		isAssigned := value != nil && !c.info.Types[value].IsNil() && !is[*ast.CompositeLit](value) && !c.grows(e, e) && !c.isSame(value, list)
		mayHaveRoom := isAssigned || is[*ast.SliceExpr](e) || (isCall && c.builtin(call) != "append")
		if (mayHaveRoom && types.Identical(indirect(c.info.TypeOf(e)), indirect(c.info.TypeOf(list)))) ||
			(isCall && call.End() < write.Pos() && c.isHelperFor(call, list)) {
			return true
		}
	}
	return false
}

// isHelperFor reports whether call is not kgen's, and returns or receives list or what holds it,
// as "req := newRequest(n)", reserve(&req) and b.reset() do.
func (c *checker) isHelperFor(call *ast.CallExpr, list ast.Expr) bool {
	operands := append([]ast.Expr{c.assignedTo(call)}, call.Args...)
	if method, ok := call.Fun.(*ast.SelectorExpr); ok {
		operands = append(operands, method.X)
	}
	fn, isFunc := c.callee(call).(*types.Func)
	onlyPrints := isFunc && fn.Pkg() != nil && slices.Contains([]string{"fmt", "log", "log/slog"}, fn.Pkg().Path())
	isHelper := c.builtin(call) == "" && !onlyPrints && !(isFunc && c.isKgenAPI(fn))
	return isHelper && slices.ContainsFunc(operands, func(e ast.Expr) bool { return c.isPartOf(withoutAddress(e), list) })
}

// mapOf returns m if e is m[key] and m is a map, or nil.
func (c *checker) mapOf(e ast.Expr) ast.Expr {
	if index, ok := e.(*ast.IndexExpr); ok && is[*types.Map](underlying(c.info.TypeOf(index.X))) {
		return index.X
	}
	return nil
}

// isSame reports whether a and b name the same variable, field or element. It does not
// distinguish p from *p, so that kwire.Add(p) matches append(*p, x).
func (c *checker) isSame(a, b ast.Expr) bool {
	text := func(e ast.Expr) string { return strings.TrimPrefix(types.ExprString(e), "*") }
	root := func(e ast.Expr) types.Object { return c.object(first[*ast.Ident](e)) }
	return a != nil && b != nil && root(a) == root(b) && text(a) == text(b) && first[*ast.CallExpr](a) == nil
}

func (c *checker) isPartOf(part, whole ast.Expr) bool {
	return slices.ContainsFunc(expressions(whole), func(e ast.Expr) bool { return c.isSame(part, e) })
}
