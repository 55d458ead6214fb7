package vet

import (
	"cmp"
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
//
// A write is represented by the pointer that it goes through: the t in t.Partitions.

// A mapInLoop identifies a map of pointers and a loop that stores in it.
type mapInLoop struct {
	pointers accessPath
	loop     ast.Node
}

// checkStaleInMap reports one write in the innermost loop around add through a result
// that an earlier iteration may have stored in a map. writeThroughMap chooses it.
func (c *checker) checkStaleInMap(add *ast.CallExpr, list ast.Expr) {
	loop := c.enclosing(add, isLoop)
	if loop == nil || !contains(c.functionBody(add), loop) {
		return
	}

	u := c.usesAround(add)
	store := u.storeOf(add)
	if store == nil || hasCall(store.X) {
		return // the result is not stored in a map, or in another one each time
	}
	pointers, key := store.X, store.Index

	if !u.mayRevisit(loop, key) {
		return // only the newest pointer is used
	}
	if u.changesIn(loop, pointers) || u.changesIn(loop, list) {
		return // the loop starts over with another map or list
	}
	if u.mayTakeAddress(loop, c.constructed(add)) {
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
// a variable in the same block, or nil.
func (u *useIndex) storeOf(add *ast.CallExpr) *ast.IndexExpr {
	target := u.assignedTo(add)
	if stores := u.stores[u.pathOf(target)].between(add.End(), u.block(add).End()); len(stores) > 0 {
		target = u.assignedTo(stores[0]) // from t to topics[name] in "topics[name] = t"
	}

	if element, ok := target.(*ast.IndexExpr); ok && u.mapOf(element) != nil {
		return element
	}
	return nil
}

// mayTakeAddress reports whether loop may take the address of an s, as in &list[i].
// Any unary expression of that type counts, even an unrelated &T{}.
func (u *useIndex) mayTakeAddress(loop ast.Node, s *structType) bool {
	return len(u.unaryExprs[s].between(loop.Pos(), loop.End())) > 0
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

// A verdict says whether an iteration makes a pointer fresh before it writes through it.
type verdict int

const (
	mayBeFresh        verdict = iota
	staleInSomeBranch         // an if-else, switch or select makes it fresh only in other branches
	neverRefreshed            // neither a store nor a reassignment counts, as in the example
)

// A mapLookup is a use of a map element in a loop.
type mapLookup struct {
	element ast.Expr // topics[name]
	loop    ast.Node
	store   ast.Node // an assignment to the element earlier in the iteration, or nil
}

// writeThroughMap returns the write to report for m, or nil. It prefers the clearest mistake:
// the first write that is neverRefreshed, or else the first that is staleInSomeBranch.
func (u *useIndex) writeThroughMap(m mapInLoop) ast.Expr {
	start, end := m.loop.Pos(), m.loop.End()
	var fallback ast.Expr

	for _, element := range u.elements[m.pointers].between(start, end) {
		lookup := mapLookup{element: element, loop: m.loop, store: u.assignmentBefore(element, start)}

		for _, write := range u.writesThrough(element, end) {
			switch u.judgeWrite(lookup, write) {
			case neverRefreshed:
				return write
			case staleInSomeBranch:
				fallback = cmp.Or(fallback, write)
			}
		}
	}
	return fallback
}

// judgeWrite returns the verdict on the write through pointer, whose value comes from lookup.
func (u *useIndex) judgeWrite(lookup mapLookup, pointer ast.Expr) verdict {
	reassignment := u.assignmentBefore(pointer, lookup.element.End())
	isStored, isReassigned := lookup.store != nil, reassignment != nil

	switch {
	case !isStored && !isReassigned:
		return neverRefreshed
	case !isStored && isReassigned:
		// Follow the old pointer in the variable, from the lookup.
		if u.reachesWrite(reassignment, pointer, lookup.element.End(), pointer) {
			return staleInSomeBranch
		}
	case isStored && !isReassigned:
		// Follow the old pointer in the map, from the start of the iteration.
		if u.reachesWrite(lookup.store, lookup.element, lookup.loop.Pos(), pointer) {
			return staleInSomeBranch
		}
	case isStored && isReassigned:
		// Each may cover the branches that the other misses.
	}
	return mayBeFresh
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
