package vet

import (
	"go/ast"
	"go/token"
	"go/types"
)

// This file is the part of the stale rule that follows pointers through a map:
//
//	for _, name := range names {
//		if topics[name] == nil {
//			topics[name] = kwire.Add(&req.Topics) // store
//		}
//		t := topics[name]        // lookup
//		kwire.Add(&t.Partitions) // write: reported
//	}
//
// For the names a, b, a, adding b can move req.Topics, so the third iteration writes to an old
// copy of a. The write would be safe if every iteration made the pointer fresh, either by a
// store before the lookup, or by a reassignment of t after it.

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
		return // the result is not stored in a map, or in another one each time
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

	write := c.cachedWriteThroughMap(u, mapInLoop{pointers: c.pathOf(pointers), loop: loop})
	if write != nil && !c.mayReserve(list, write) {
		c.report(write, ruleStale, nil,
			"the pointers in %s become stale as the loop adds to %s, so this write can be lost; "+
				"store indexes in the map instead",
			types.ExprString(pointers), types.ExprString(list))
	}
}

// cachedWriteThroughMap is writeThroughMap, computed once for all calls of kwire.Add in the loop.
func (c *checker) cachedWriteThroughMap(u *useIndex, m mapInLoop) ast.Expr {
	write, known := c.mapWrites[m]
	if !known {
		write = u.writeThroughMap(m)
		c.mapWrites[m] = write
	}
	return write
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
		m, isMap := underlying(u.info.TypeOf(loop.X)).(*types.Map)
		if isMap && !is[*types.Struct](underlying(m.Key())) {
			return false
		}
	}
	return u.changesIn(loop, key)
}

// writeThroughMap returns the first write in the loop whose pointer has neither a store nor
// a reassignment in the same iteration. Failing that, it returns the first one whose store or
// reassignment happens in only some branches (see branches.go), or nil.
func (u *useIndex) writeThroughMap(m mapInLoop) ast.Expr {
	start, end := m.loop.Pos(), m.loop.End()
	var firstAfterChoice ast.Expr

	for _, lookup := range u.elements[m.pointers].between(start, end) {
		storeBeforeLookup := u.assignmentBefore(lookup, start)

		for _, write := range u.writesThrough(lookup, end) {
			variable := write // a write is represented by its pointer: the t in t.Partitions
			reassignment := u.assignmentBefore(variable, lookup.End())

			isStale := false
			switch {
			case storeBeforeLookup == nil && reassignment == nil:
				return write
			case storeBeforeLookup == nil:
				isStale = u.reachesWrite(reassignment, variable, lookup.End(), write)
			case reassignment == nil:
				isStale = u.reachesWrite(storeBeforeLookup, lookup, start, write)
			}

			if isStale && firstAfterChoice == nil {
				firstAfterChoice = write
			}
		}
	}
	return firstAfterChoice
}

// writesThrough returns the writes before end through lookup or the variable that receives it.
func (u *useIndex) writesThrough(lookup ast.Expr, end token.Pos) exprList {
	if u.isWrittenThrough(lookup) {
		return exprList{lookup}
	}

	variable := u.assignedTo(lookup)
	if variable == nil || hasCall(variable) {
		return nil
	}

	path := u.pathOf(variable)
	end = u.lookups[path].next(lookup.End(), end) // later writes belong to the next lookup
	return u.writes[path].between(lookup.End(), end)
}

// assignmentBefore returns the first assignment to the path of use between from and use, or nil.
// It must be in a block around use, so the conditional store in the example does not count.
func (u *useIndex) assignmentBefore(use ast.Expr, from token.Pos) ast.Node {
	return u.firstBefore(u.assignments, u.pathOf(use), from, use)
}
