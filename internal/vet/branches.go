package vet

import (
	"go/ast"
	"go/token"
	"slices"
)

// This file decides, for the stale rule, whether an assignment in one branch of a statement
// counts after that statement. The question arises in a loop that gets or adds an element:
//
//	t, ok := topics[name]
//	if ok {
//		hits++
//	} else {
//		t = kwire.Add(&req.Topics)
//		topics[name] = t
//	}
//	t.Name = name // reported
//
// For a found key, one that the map already has, t comes from an earlier iteration and may be
// stale. The first branch lets that pointer through to the write. With "continue" in place of
// "hits++", only the fresh pointer gets there, and vet accepts the loop.
//
// These terms describe the example:
//
//   - The if statement is a choice: it runs at most one of its branches (choices.go).
//   - The condition ok is a key test: it tells found keys from new ones (keytests.go).
//   - t and topics[name] are paths, which the second branch assigns (accessPath).
//   - The first branch is open: found keys can reach it, and it continues after the choice.
//     The second is not, because the first has taken all found keys.
//
// addChoice follows the pointer through a choice, and reachesWrite from there to the write.
// In doubt, both assume that the pointer was replaced, so that vet stays silent.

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

// A partialChoice is a choice that assigns a path in some branch, but clearly lets an old
// pointer through in another, like the one in the example.
type partialChoice struct {
	ast.Stmt
	outline *outline
}

// addChoice records c as one assignment to each path that any of its branches assigns.
//
// It builds on what is known about the blocks of those branches, so the plain assignments
// and the choices inside c must have been added first.
func (u *useIndex) addChoice(c choice) {
	summary := u.summarizeBranches(c)
	u.alwaysLeaves[c.statement] = summary.open == 0 && !summary.breaksOuterCase

	block := u.block(c.statement)
	exitFollows := c.outline.hasExit(c.statement.End(), block.End())

	for path, assigning := range summary.assigning {
		// Without a key test, c is not what decides between getting and adding, and may
		// well run only for new keys.
		letsPointerThrough := summary.hasKeyTest && assigning < summary.open
		isPartial := letsPointerThrough && !u.refreshes(c.statement, path)

		var assignment ast.Node = c.statement
		if isPartial {
			assignment = partialChoice{Stmt: c.statement, outline: c.outline}
		}
		insert(u.assignments, pathInBlock{path, block}, assignment)

		// The block may be a branch of an outer choice, which needs to know if the old pointer
		// gets out of it: either by a break, or at its end, unless an exit may intercept it.
		reachesEndOfBlock := isPartial && !exitFollows
		if summary.breaksOuterCase || reachesEndOfBlock {
			u.markAssigned(block, path, mayAssign)
		} else {
			u.markAssigned(block, path, alwaysAssigns)
		}
	}
}

// A branchSummary says where the branches of a choice take the pointer for a found key.
// In the example, one branch is open, and no open branch assigns t.
type branchSummary struct {
	hasKeyTest bool // anywhere in the choice
	open       int  // the number of open branches

	// assigning has an entry for each path that any branch may assign. Its value is the
	// number of open branches that always do.
	assigning map[accessPath]int

	// breaksOuterCase is set if a branch breaks out of a switch or select around the choice.
	// The pointer then skips the rest of that case, but reaches what follows the switch.
	breaksOuterCase bool
}

func (u *useIndex) summarizeBranches(c choice) branchSummary {
	summary := branchSummary{
		hasKeyTest: c.outline.hasKeyTest(c.statement.Pos(), c.statement.End()),
		assigning:  map[accessPath]int{},
	}

	taken := noKeys // the found keys that earlier branches take
	for _, b := range c.branches {
		isOpen := false
		switch target := u.caseBreakTarget(b.body); {
		case taken == allKeys:
			// Only new keys get here.
		case target != nil && target != c.statement:
			summary.breaksOuterCase = true
		case !u.leaves(b.body):
			isOpen = true
			summary.open++
		}

		u.markLookups(c.outline, b)
		summary.countAssignments(u.assignedIn[b.block], isOpen)
		taken = taken.plus(u.foundKeysTakenBy(c.outline, b))
	}

	// The remaining found keys match no branch, which amounts to an empty, open one.
	if summary.hasKeyTest && !c.hasDefault && taken != allKeys {
		summary.open++
	}
	return summary
}

// markLookups records each "t = topics[name]" in b. It assigns t, but possibly another old pointer.
func (u *useIndex) markLookups(o *outline, b branch) {
	for _, path := range o.lookups[b.block] {
		u.markAssigned(b.block, path, mayAssign)
	}
}

// countAssignments adds the paths that one branch assigns.
func (s *branchSummary) countAssignments(paths map[accessPath]certainty, isOpen bool) {
	for path, c := range paths {
		count := s.assigning[path]
		if isOpen && c == alwaysAssigns {
			count++
		}
		s.assigning[path] = count // even 0 needs an entry
	}
}

// refreshes reports whether statement, on whatever condition, gives path a pointer that may be
// current, as in "t = find(name)". That is any value that comes neither from a map nor from kwire.Add.
func (u *useIndex) refreshes(statement ast.Stmt, path accessPath) bool {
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

// reachesWrite reports whether the pointer that holder has at position from clearly gets to
// write, despite an assignment to holder between the two. Only a partialChoice lets it through.
// Vet does not evaluate conditions, so anything else that may divert the pointer counts as doing so.
func (u *useIndex) reachesWrite(assignment ast.Node, holder ast.Expr, from token.Pos, write ast.Expr) bool {
	c, isPartial := assignment.(partialChoice)
	if !isPartial {
		return false
	}
	if c.outline.hasKeyTest(from, c.Pos()) {
		return false // such as "if ok { continue }" before the choice
	}
	if c.outline.hasExit(c.End(), write.Pos()) {
		return false // such as "if isDuplicate { continue }" after it
	}

	changes := u.changes[u.pathOf(holder)]
	changesBefore := len(changes.between(from, c.Pos())) > 0
	changesAfter := len(changes.between(c.End(), write.Pos())) > 0
	if changesBefore || changesAfter {
		return false
	}

	return !u.isGuarded(write, c)
}

// isGuarded reports whether a statement around write, but not around c, may skip the write for
// found keys. Any conditional statement may. A loop may only if its header has a key test, or
// uses something that has changed since the start of c, as in "if ok { n = 0 } ...; for range n".
func (u *useIndex) isGuarded(write ast.Expr, c partialChoice) bool {
	for outer := u.parents[write]; !contains(outer, c); outer = u.parents[outer] {
		switch outer := outer.(type) {
		case *ast.IfStmt, *ast.SwitchStmt, *ast.TypeSwitchStmt, *ast.SelectStmt:
			return true
		case *ast.ForStmt:
			if c.outline.hasKeyTest(outer.Pos(), outer.Body.Pos()) || u.headerChangedSince(outer, c.Pos()) {
				return true
			}
		case *ast.RangeStmt:
			if u.changesBetween(outer.X, c.Pos(), outer.Pos()) {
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
