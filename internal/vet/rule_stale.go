package vet

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
)

// checkStale reports a write through the result of add, a call of kwire.Add, that follows
// another addition to the list. Order matters, so it reads the syntax, not the flow graph.
//
// It misses a write after "req := newRequest()", because it cannot tell whether that helper
// reserved room for all elements; see mayReserve. It can also miss a map of pointers,
// especially in a loop over another map; see mayRevisit.
func (c *checker) checkStale(add *ast.CallExpr, list ast.Expr) {
	if c.constructed(add) == nil {
		return // the user's own structs can embed pointers, which do not move
	}
	if hasCall(list) {
		return // it may be another list each time
	}
	c.checkStaleInMap(add, list)
	c.checkStaleInBlock(add, list)
}

// checkStaleInBlock reports the first stale write through the local variable that receives add.
// It looks at the rest of the block of add, until the variable or the list changes. The write
// must be in the block of the second addition, at any depth.
func (c *checker) checkStaleInBlock(add *ast.CallExpr, list ast.Expr) {
	pointer := c.assignedTo(add)
	if !c.isLocal(pointer) {
		return
	}
	if slices.Contains(c.partsOf(list), c.pathOf(pointer)) {
		return // "n = kwire.Add(&n.Children)" moves on to another list
	}
	u := c.usesAround(add)
	end := u.definitions[c.object(pointer)].next(add.End(), c.block(add).End())
	end = u.nextChange(list, add.End(), end)
	for _, write := range u.writes[c.pathOf(pointer)].between(add.End(), end) {
		growth := u.firstBefore(u.growths, c.pathOf(list), add.End(), write)
		if growth == nil {
			continue
		}
		if !c.mayReserve(list, write) {
			c.report(write, ruleStale, nil, "%s is stale because line %d adds to %s, so this write can be lost; finish one element before you add the next, or use an index",
				types.ExprString(pointer), c.position(growth.Pos()).Line, types.ExprString(list))
		}
		return
	}
}

// A mapInLoop identifies a map of pointers and a loop that stores in it.
type mapInLoop struct {
	pointers accessPath
	loop     ast.Node
}

// checkStaleInMap reports the first write in the innermost loop around add through a result
// that an earlier iteration may have stored in a map.
func (c *checker) checkStaleInMap(add *ast.CallExpr, list ast.Expr) {
	loop := c.enclosing(add, isLoop)
	if loop == nil || !contains(c.functionBody(add), loop) {
		return
	}
	u := c.usesAround(add)
	store := u.storeOf(add)
	pointers := c.mapOf(store)
	if pointers == nil || hasCall(pointers) {
		return
	}
	if !u.mayRevisit(loop, store.(*ast.IndexExpr).Index) {
		return // only the newest pointer is used
	}
	if u.changesIn(loop, pointers) || u.changesIn(loop, list) {
		return // the loop starts over with another map or list
	}
	if len(u.addresses[c.constructed(add)].between(loop.Pos(), loop.End())) > 0 {
		return // the loop may refresh the pointers with &list[i]
	}
	key := mapInLoop{c.pathOf(pointers), loop}
	write, known := c.mapWrites[key]
	if !known {
		write = u.writeThroughMap(key)
		c.mapWrites[key] = write
	}
	if write != nil && !c.mayReserve(list, write) {
		c.report(write, ruleStale, nil, "the pointers in %s become stale as the loop adds to %s, so this write can be lost; store indexes in the map instead",
			types.ExprString(pointers), types.ExprString(list))
	}
}

// storeOf returns the map element to which the result of add is assigned, directly or through
// a variable in the same block. If there is none, it returns another expression or nil.
func (u *useIndex) storeOf(add *ast.CallExpr) ast.Expr {
	target := u.assignedTo(add)
	if stores := u.stores[u.pathOf(target)].between(add.End(), u.block(add).End()); len(stores) > 0 {
		return u.assignedTo(stores[0])
	}
	return target
}

// mayRevisit reports whether loop is likely to return to a key after it has used another.
func (u *useIndex) mayRevisit(loop ast.Node, key ast.Expr) bool {
	switch loop := loop.(type) {
	case *ast.ForStmt:
		if step, ok := loop.Post.(*ast.IncDecStmt); ok && u.isSame(step.X, key) {
			return false // a counter
		}
	case *ast.RangeStmt:
		if u.isSame(loop.Key, key) {
			return false // unique, except from some channels and iterators
		}
		// Whatever identifies the entries of a map is unique too. Only a struct key, such as
		// a topic and a partition, has parts that are meant to repeat.
		if m, ok := underlying(u.info.TypeOf(loop.X)).(*types.Map); ok && !is[*types.Struct](underlying(m.Key())) {
			return false
		}
	}
	return u.changesIn(loop, key)
}

// writeThroughMap returns the first write in the loop through an element of the map that the
// same iteration has not assigned. Failing that, it returns the first one through an element
// that only a partialChoice has assigned, or nil.
func (u *useIndex) writeThroughMap(m mapInLoop) (afterChoice ast.Expr) {
	for _, element := range u.elements[m.pointers].between(m.loop.Pos(), m.loop.End()) {
		stored := u.assignmentBetween(element, m.loop.Pos(), element)
		for _, write := range u.writesThrough(element, m.loop.End()) {
			replaced := u.assignmentBetween(write, element.End(), write)
			isStale := false
			switch {
			case stored == nil && replaced == nil:
				return write
			case stored == nil:
				isStale = u.reachesWrite(replaced, write, element.End(), write)
			case replaced == nil:
				isStale = u.reachesWrite(stored, element, m.loop.Pos(), write)
			}
			if isStale && afterChoice == nil {
				afterChoice = write
			}
		}
	}
	return afterChoice
}

// writesThrough returns the writes before end through element or the variable that receives it.
func (u *useIndex) writesThrough(element ast.Expr, end token.Pos) exprList {
	if u.isWrittenThrough(element) {
		return exprList{element}
	}
	variable := u.assignedTo(element)
	if variable == nil || hasCall(variable) {
		return nil
	}
	path := u.pathOf(variable)
	end = u.lookups[path].next(element.End(), end) // later writes belong to the next lookup
	return u.writes[path].between(element.End(), end)
}

// assignmentBetween returns the first assignment to target after from that precedes use, or nil.
func (u *useIndex) assignmentBetween(target ast.Expr, from token.Pos, use ast.Node) ast.Node {
	return u.firstBefore(u.assignments, u.pathOf(target), from, use)
}

// isWrittenThrough reports whether the program assigns or adds to a part of the struct that
// pointer points to. "p.Partitions[0].Index = 1" does not count, because a stale copy of the
// struct still shares that slice.
func (x *syntaxIndex) isWrittenThrough(pointer ast.Expr) bool {
	part, _ := x.parent(pointer).(ast.Expr)
	for is[*ast.SelectorExpr](part) || is[*ast.StarExpr](part) {
		call, _ := x.parent(x.parent(part)).(ast.Expr)
		if x.isModified(part) || ast.Unparen(x.listAddedTo(call)) == part {
			return true
		}
		if !is[*types.Struct](underlying(x.info.TypeOf(part))) {
			break
		}
		part, _ = x.parent(part).(ast.Expr)
	}
	return false
}

// isAppendedTo reports whether e is the left side of "list = append(list, x)".
func (x *syntaxIndex) isAppendedTo(e ast.Expr) bool {
	call, ok := x.assignedValue(e).(*ast.CallExpr)
	if !ok || x.builtin(call) != "append" {
		return false
	}
	return x.isSame(call.Args[0], e)
}

// mapOf returns m if e is m[key] and m is a map, or nil.
func (x *syntaxIndex) mapOf(e ast.Expr) ast.Expr {
	if index, ok := e.(*ast.IndexExpr); ok && is[*types.Map](underlying(x.info.TypeOf(index.X))) {
		return index.X
	}
	return nil
}
