package vet

import (
	"go/ast"
	"slices"
)

// This file lets the stale rule treat a whole choice (an if-else, switch or select) as one
// assignment. After "t, ok := topics[name]", t may be an old pointer from an earlier iteration.
// Each of these choices assigns t, but the first is partial: it clearly lets that pointer through.
//
//	if ok { hits++ } else { t = kwire.Add(&list) }           partial
//	if ok { continue } else { t = kwire.Add(&list) }         not partial: the old pointer leaves
//	if ok { t = find(name) } else { t = kwire.Add(&list) }   not partial: it is replaced
//	if other { hits++ } else { t = kwire.Add(&list) }        not partial: vet cannot tell
//
// A later write through t can be reported only if the choice is partial; see reachesWrite.

// A pathInChoice identifies the assignment that a choice makes to one path.
type pathInChoice struct {
	path      accessPath
	statement ast.Node
}

// addChoice records c as one assignment to each path that any of its branches assigns.
// The assignments and choices inside c must have been added first, as indexUses does.
func (u *useIndex) addChoice(c choice) {
	summary := u.summarizeBranches(c)
	u.alwaysLeaves[c.statement] = summary.alwaysLeaves()

	block := u.block(c.statement)
	exitFollows := c.outline.hasExit(c.statement.End(), block.End())

	for path := range summary.assigned {
		isPartial := summary.keepsOldPointer(path) && !u.mayRefresh(c.statement, path)
		if isPartial {
			u.partialChoices[pathInChoice{path, c.statement}] = c
		}
		insert(u.assignments, pathInBlock{path, block}, ast.Node(c.statement))

		// The block may be a branch of an outer choice, whose summary needs to know if the
		// old pointer gets out of it.
		switch {
		case summary.breaksOuterCase: // it does, by a break
			u.markAssigned(block, path, mayAssign)
		case isPartial && !exitFollows: // it does, at the end of the block
			u.markAssigned(block, path, mayAssign)
		default: // c stops it, or a later return or continue may
			u.markAssigned(block, path, alwaysAssigns)
		}
	}
}

// mayRefresh reports whether statement, on whatever condition, gives path a pointer that may be
// current, as in "t = find(name)". That is any value that comes neither from a map nor from kwire.Add.
func (u *useIndex) mayRefresh(statement ast.Stmt, path accessPath) bool {
	targets := u.changes[path].between(statement.Pos(), statement.End())
	return slices.ContainsFunc(targets, func(target ast.Expr) bool {
		value := u.assignedValue(target)
		if call := u.initializers[u.object(value)]; call != nil {
			value = call // look through added in "added := kwire.Add(&list); t = added"
		}

		storesInMap := u.mapOf(target) != nil
		return !storesInMap && u.mapOf(value) == nil && u.listAddedTo(value) == nil
	})
}

// A certainty says whether a block replaces the old pointer in a path.
type certainty int

const (
	mayAssign certainty = iota + 1 // the old pointer can survive
	alwaysAssigns
)

// markAssigned records that block assigns path. It never lowers the certainty.
func (u *useIndex) markAssigned(block ast.Node, path accessPath, c certainty) {
	if u.assignedIn[block] == nil {
		u.assignedIn[block] = map[accessPath]certainty{}
	}
	u.assignedIn[block][path] = max(u.assignedIn[block][path], c)
}
