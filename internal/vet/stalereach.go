package vet

import (
	"go/ast"
	"go/token"
)

// This file checks, for the stale rule, the code around a partial choice: one that replaces a
// pointer in some branches, but lets the old one through in another (see stalechoice.go).
//
//	t, ok := topics[name]
//	// before the choice
//	if ok { hits++ } else { t = kwire.Add(&req.Topics); topics[name] = t }
//	// after the choice
//	t.Name = name // reported
//
// Code before or after the choice, or a statement around the write, can still keep the old
// pointer from the write. Vet does not evaluate conditions. It searches those stretches of the
// source, and stays silent if anything in them may do so.

// reachesWrite reports whether the pointer that holder (t in the example) has at position from
// clearly gets to write, despite an assignment to holder between the two.
func (u *useIndex) reachesWrite(assignment ast.Node, holder ast.Expr, from token.Pos, write ast.Expr) bool {
	path := u.pathOf(holder)
	c, isPartial := u.partialChoices[pathInChoice{path, assignment}]
	if !isPartial {
		return false // any other assignment replaces the pointer
	}

	start, end := c.statement.Pos(), c.statement.End()
	if c.outline.hasKeyTest(from, start) {
		return false // such as "if ok { continue }" before the choice
	}
	if c.outline.hasExit(end, write.Pos()) {
		return false // such as "if isDuplicate { continue }" after it
	}

	changes := u.changes[path]
	changesBefore := len(changes.between(from, start)) > 0
	changesAfter := len(changes.between(end, write.Pos())) > 0
	if changesBefore || changesAfter {
		return false // such as "if ok { t = find(name) }"
	}

	return !u.isGuarded(write, c)
}

// isGuarded reports whether a statement around write, but not around c, may skip the write for
// keys that the map already has. Any conditional statement may. A loop may only if its header
// tests for the key, or uses something that has changed since the start of c:
//
//	if ok { n = 0 } else { ... }
//	for range n { kwire.Add(&t.Partitions) }
func (u *useIndex) isGuarded(write ast.Expr, c choice) bool {
	start := c.statement.Pos()
	for outer := u.parents[write]; !contains(outer, c.statement); outer = u.parents[outer] {
		switch outer := outer.(type) {
		case *ast.IfStmt, *ast.SwitchStmt, *ast.TypeSwitchStmt, *ast.SelectStmt:
			return true
		case *ast.ForStmt:
			if c.outline.hasKeyTest(outer.Pos(), outer.Body.Pos()) || u.headerChangedSince(outer, start) {
				return true
			}
		case *ast.RangeStmt:
			if u.changesBetween(outer.X, start, outer.Pos()) {
				return true
			}
		}
	}
	return false
}

// headerChangedSince reports whether a variable or field in the header of loop changes between from and loop.
func (u *useIndex) headerChangedSince(loop *ast.ForStmt, from token.Pos) (changed bool) {
	ast.Inspect(loop, func(n ast.Node) bool {
		if is[*ast.Ident](n) || is[*ast.SelectorExpr](n) {
			changed = changed || u.changesBetween(n.(ast.Expr), from, loop.Pos())
		}
		return n != loop.Body
	})
	return changed
}
