package vet

import (
	"go/ast"
	"go/types"
	"slices"
)

// The stale rule finds writes to an old copy of an element. kwire.Add returns a pointer into
// a slice, the list, and the next addition can move that list:
//
//	a := kwire.Add(&req.Topics) // add
//	kwire.Add(&req.Topics)      // growth
//	a.Name = "orders"           // write: reported
//
// This file follows a pointer in a local variable, and stalemap.go follows pointers in a map.
// Order matters, so both read the syntax, through a useIndex, and not the flow graph.

// checkStale reports a write through the result of add, a call of kwire.Add, that follows
// another addition to the list.
//
// It misses a write after "req := newRequest()", because it cannot tell whether that helper
// reserved room for all elements; see mayReserve. It can also miss a write through a map of
// pointers, especially in a loop over another map, if the pointer is copied to another variable,
// or if a condition or a call may skip the write; see mayRevisit. And it misses the write if
// further elements are added only inside an if or a loop that precedes it.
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
// The write must be in the block of the growth, at any depth, so that the growth always precedes it.
func (c *checker) checkStaleInBlock(add *ast.CallExpr, list ast.Expr) {
	pointer := c.assignedTo(add)
	if !c.isLocal(pointer) {
		return
	}
	if slices.Contains(c.partsOf(list), c.pathOf(pointer)) {
		return // "n = kwire.Add(&n.Children)" moves on to another list
	}

	// Look at the rest of the block, until the variable or the list gets another value.
	u := c.usesAround(add)
	end := u.definitions[c.object(pointer)].next(add.End(), c.block(add).End())
	end = u.nextChange(list, add.End(), end)

	for _, write := range u.writes[c.pathOf(pointer)].between(add.End(), end) {
		growth := u.firstBefore(u.growths, c.pathOf(list), add.End(), write)
		if growth == nil {
			continue
		}

		if !c.mayReserve(list, write) {
			c.report(write, ruleStale, nil,
				"%s is stale because line %d adds to %s, so this write can be lost; "+
					"finish one element before you add the next, or use an index",
				types.ExprString(pointer), c.position(growth.Pos()).Line, types.ExprString(list))
		}
		return
	}
}

// isWrittenThrough reports whether the program assigns or adds to a part of the struct that
// pointer points to. "p.Partitions[0].Index = 1" does not count, because a stale copy of the
// struct still shares that slice.
func (x *syntaxIndex) isWrittenThrough(pointer ast.Expr) bool {
	// Walk outward, as from p to p.Leader to p.Leader.Epoch.
	part, _ := x.parent(pointer).(ast.Expr)
	for is[*ast.SelectorExpr](part) || is[*ast.StarExpr](part) {
		if x.isModified(part) || x.isAddedTo(part) {
			return true
		}
		if !is[*types.Struct](underlying(x.info.TypeOf(part))) {
			break // anything further is outside the memory of the struct
		}
		part, _ = x.parent(part).(ast.Expr)
	}
	return false
}

// isAddedTo reports whether list appears in kwire.Add(&list).
func (x *syntaxIndex) isAddedTo(list ast.Expr) bool {
	address := x.parent(list)
	call, _ := x.parent(address).(ast.Expr)
	return ast.Unparen(x.listAddedTo(call)) == list
}
