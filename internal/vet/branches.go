package vet

import "go/ast"

// This file summarizes the branches of a choice (an if-else, switch or select) for the stale
// rule. That rule cares only about found keys, those that a map already has, because their
// pointers come from an earlier iteration. A branch is open if found keys can enter it and then
// reach the code after the choice:
//
//	t, ok := topics[name]
//	switch {
//	case name == "": // closed: it leaves the iteration
//		continue
//	case ok: // open
//		hits++
//	default: // closed: "case ok" has taken all found keys
//		t = kwire.Add(&req.Topics)
//	}
//
// Here a branch assigns t, but the only open one does not, so the old pointer survives.

// A branchSummary says what the branches of a choice do for a found key.
type branchSummary struct {
	hasKeyTest bool // the choice tells found keys from new ones, as "case ok" does
	open       int  // the number of open branches

	assigned  map[accessPath]bool // the paths, such as t, that any branch may assign
	replacing map[accessPath]int  // how many open branches always replace the pointer in a path

	// breaksOuterCase is set if a branch breaks out of a switch or select around the choice.
	// The pointer then skips the rest of that case, but reaches what follows the switch.
	breaksOuterCase bool
}

// summarizeBranches returns the summary of c. The index must already have the assignments and
// the choices inside c.
//
// It takes the branches in source order, even a default that is not the last.
func (u *useIndex) summarizeBranches(c choice) branchSummary {
	summary := branchSummary{
		hasKeyTest: c.outline.hasKeyTest(c.statement.Pos(), c.statement.End()),
		assigned:   map[accessPath]bool{},
		replacing:  map[accessPath]int{},
	}

	taken := noKeys // the found keys that earlier branches take
	for _, b := range c.branches {
		outcome := u.outcomeOf(b, c.statement, taken)
		switch outcome {
		case branchOpen:
			summary.open++
		case branchBreaksOuterCase:
			summary.breaksOuterCase = true
		}

		summary.addLookups(c.outline.lookups[b.block])
		summary.addAssignments(u.assignedIn[b.block], outcome)
		taken = taken.plus(u.foundKeysTakenBy(c.outline, b))
	}

	// The remaining found keys match no branch, which amounts to an empty, open one.
	// Without a key test, vet cannot tell that any remain, and assumes that a branch runs.
	if summary.hasKeyTest && !c.hasDefault && taken != allKeys {
		summary.open++
	}
	return summary
}

// A branchOutcome says where a branch takes a found key.
type branchOutcome int

const (
	branchClosed          branchOutcome = iota // the key never enters it, or leaves the iteration
	branchOpen                                 // to the code after the choice
	branchBreaksOuterCase                      // to the code after a switch or select around the choice
)

// outcomeOf returns the outcome of b, a branch of statement, given the found keys that the
// branches before it have taken.
func (u *useIndex) outcomeOf(b branch, statement ast.Stmt, taken keyShare) branchOutcome {
	breakTarget := u.caseBreakTarget(b.body)
	switch {
	case taken == allKeys:
		return branchClosed // only new keys get here
	case breakTarget != nil && breakTarget != statement:
		return branchBreaksOuterCase
	case u.leaves(b.body):
		return branchClosed
	}
	return branchOpen
}

// addLookups adds the paths that a branch loads from a map, as in "t = topics[name]".
// That may be another old pointer, so it does not count as replacing.
func (s *branchSummary) addLookups(paths []accessPath) {
	for _, path := range paths {
		s.assigned[path] = true
	}
}

// addAssignments adds the paths that a branch assigns in any other way.
func (s *branchSummary) addAssignments(paths map[accessPath]certainty, outcome branchOutcome) {
	for path, c := range paths {
		s.assigned[path] = true
		if outcome == branchOpen && c == alwaysAssigns {
			s.replacing[path]++
		}
	}
}

// keepsOldPointer reports whether some open branch can leave the old pointer in path.
// A choice without a key test may well run only for new keys, so it does not count.
func (s *branchSummary) keepsOldPointer(path accessPath) bool {
	return s.hasKeyTest && s.replacing[path] < s.open
}

// alwaysLeaves reports whether all branches are closed.
func (s *branchSummary) alwaysLeaves() bool {
	return s.open == 0 && !s.breaksOuterCase
}
