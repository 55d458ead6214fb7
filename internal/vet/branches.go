package vet

import (
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"regexp"
	"slices"
)

// This file decides whether an assignment in one branch of a statement counts after it.
// It does, unless a pointer from a map clearly gets past the statement to a write: addChoice
// follows the pointer through the statement, and reachesWrite from there on.

// A choice is a switch, a select, or an if statement with all its else branches.
type choice struct {
	statement  ast.Stmt
	branches   []branch
	hasDefault bool     // one of the branches always runs
	outline    *outline // of the function
}

type branch struct {
	block      ast.Node // as syntaxIndex.block returns it
	body       []ast.Stmt
	conditions []ast.Expr
}

// A partialChoice is a choice that assigns a path, but lets a pointer from a map through.
type partialChoice struct {
	ast.Stmt
	outline *outline
}

// An outline lists what can decide where a pointer from a map goes in one function.
type outline struct {
	lookups map[ast.Node][]accessPath // p in "p = m[key]", by block
	oks     map[types.Object]bool     // ok in "p, ok := m[key]", if p is a generated struct
	tests   exprList                  // see isTest
	exits   []token.Pos               // the end of each statement that satisfies isExit, in order
}

// choicesIn returns the choices in root, inner ones first. It skips function literals.
func (x *syntaxIndex) choicesIn(root ast.Node) (choices []choice) {
	o := &outline{lookups: map[ast.Node][]accessPath{}, oks: map[types.Object]bool{}}
	ast.Inspect(root, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.IfStmt:
			isElseIf := is[*ast.IfStmt](x.parents[n])
			if n.Else != nil && !isElseIf {
				choices = append(choices, ifChoice(n, o))
			}
		case *ast.SwitchStmt:
			choices = append(choices, x.clauseChoice(n, n.Body, o))
		case *ast.TypeSwitchStmt:
			choices = append(choices, x.clauseChoice(n, n.Body, o))
		case *ast.SelectStmt:
			choices = append(choices, x.clauseChoice(n, n.Body, o))
		case ast.Stmt:
			if x.isExit(n) {
				o.exits = append(o.exits, n.End())
			}
		case ast.Expr:
			x.addToOutline(o, n)
		}
		return !is[*ast.FuncLit](n)
	})
	slices.Reverse(choices)
	return choices
}

func ifChoice(statement *ast.IfStmt, o *outline) choice {
	c := choice{statement: statement, outline: o}
	for link := statement; link != nil; link, _ = link.Else.(*ast.IfStmt) {
		c.branches = append(c.branches, branch{link.Body, link.Body.List, []ast.Expr{link.Cond}})
		if last, ok := link.Else.(*ast.BlockStmt); ok {
			c.branches = append(c.branches, branch{last, last.List, nil})
			c.hasDefault = true
		}
	}
	return c
}

func (x *syntaxIndex) clauseChoice(statement ast.Stmt, body *ast.BlockStmt, o *outline) choice {
	c := choice{statement: statement, hasDefault: is[*ast.SelectStmt](statement), outline: o}
	hasTrue, hasFalse := false, false
	for _, clause := range body.List {
		switch clause := clause.(type) {
		case *ast.CaseClause:
			c.branches = append(c.branches, branch{clause, clause.Body, clause.List})
			for _, e := range clause.List {
				hasTrue = hasTrue || x.isBool(e, true)
				hasFalse = hasFalse || x.isBool(e, false)
			}
			c.hasDefault = c.hasDefault || clause.List == nil || hasTrue && hasFalse
		case *ast.CommClause:
			c.branches = append(c.branches, branch{clause, clause.Body, nil})
		}
	}
	return c
}

// isBool reports whether e is a constant with the given value.
func (x *syntaxIndex) isBool(e ast.Expr, value bool) bool {
	return x.info.Types[e].Value == constant.MakeBool(value)
}

// addToOutline adds e if it receives or tests the result of a lookup.
func (x *syntaxIndex) addToOutline(o *outline, e ast.Expr) {
	if x.isTest(o, e) {
		o.tests = append(o.tests, e)
		return
	}
	m := x.mapOf(x.assignedValue(e))
	if m == nil {
		return
	}
	if x.isAssigned(e) {
		insert(o.lookups, x.block(e), x.pathOf(e))
	}
	isOK := is[*types.Basic](underlying(x.info.TypeOf(e))) && x.elementOf(x.info.TypeOf(m)) != nil
	if isOK && x.object(e) != nil {
		o.oks[x.object(e)] = true
	}
}

// isTest reports whether e may tell if a map has a key. It is either a use of ok, other than
// "_ = ok", or a generated struct that is compared with nil or is the tag of a switch.
func (x *syntaxIndex) isTest(o *outline, e ast.Expr) bool {
	if name, ok := e.(*ast.Ident); ok && o.oks[x.info.Uses[name]] {
		target, _ := x.assignedTo(e).(*ast.Ident)
		isDiscarded := target != nil && target.Name == "_"
		return !isDiscarded && !x.isAssigned(e)
	}
	switch parent := x.parent(e).(type) {
	case *ast.BinaryExpr:
		comparesWithNil := x.info.Types[parent.X].IsNil() || x.info.Types[parent.Y].IsNil()
		return comparesWithNil && x.structOf(x.info.TypeOf(e)) != nil
	case *ast.SwitchStmt:
		return x.structOf(x.info.TypeOf(e)) != nil
	}
	return false
}

// isNegated reports whether the condition around test asks for a missing key, as !ok,
// "ok == false" and "nil == p && valid" do.
func (x *syntaxIndex) isNegated(test ast.Expr) (negated bool) {
	isZero := func(e ast.Expr) bool { return x.info.Types[e].IsNil() || x.isBool(e, false) }
	for outer := x.parent(test); ; outer = x.parent(outer) {
		switch e := outer.(type) {
		case *ast.UnaryExpr:
			negated = !negated
		case *ast.BinaryExpr:
			withZero := isZero(e.X) || isZero(e.Y)
			if e.Op == token.EQL && withZero || e.Op == token.NEQ && !withZero {
				negated = !negated
			}
		default:
			return negated
		}
	}
}

// isNarrowed reports whether && combines test with a condition on a field of a generated struct,
// as in "ok && len(t.Partitions) > 100". Such a condition holds only for some of the found keys.
func (x *syntaxIndex) isNarrowed(test ast.Expr) (narrowed bool) {
	if comparison, ok := x.parent(test).(*ast.BinaryExpr); ok && comparison.Op != token.LAND {
		test = comparison
	}
	and, ok := x.parent(test).(*ast.BinaryExpr)
	if !ok || and.Op != token.LAND || !contains(and.X, test) {
		return false
	}
	ast.Inspect(and.Y, func(n ast.Node) bool {
		field, isField := n.(*ast.SelectorExpr)
		narrowed = narrowed || isField && x.structOf(x.info.TypeOf(field.X)) != nil
		return !narrowed
	})
	return narrowed
}

// takesFoundKeys reports whether a condition of b contains a test that is not negated. It takes all
// of those keys, unless it is narrowed.
func (x *syntaxIndex) takesFoundKeys(o *outline, b branch) (some, all bool) {
	for _, condition := range b.conditions {
		for _, test := range o.tests.between(condition.Pos(), condition.End()) {
			if !x.isNegated(test) {
				some, all = true, all || !x.isNarrowed(test)
			}
		}
	}
	return some, all
}

// addChoice records c as an assignment to each path that one of its branches assigns. It records
// a partialChoice instead if all of these hold:
//
//   - c contains a test. Otherwise it is no get-or-add, and may well run only for new keys.
//   - Some branch neither assigns the path nor leaves, and follows no branch that takes the found
//     keys. Without a default or a final else, c ends in such a branch, an empty one.
//   - c does not refresh the path, on whatever condition.
//
// In assignedIn, a path is false if the block only may assign it.
func (u *useIndex) addChoice(c choice) {
	staying := 0                      // the branches that take a pointer from a map to the end of c
	assigning := map[accessPath]int{} // those of them that assign each path
	endsCase := false                 // a branch breaks out of a switch or select around c
	foundKeysTaken, someKeysTaken := false, false
	for _, b := range c.branches {
		stays := false
		switch target := u.caseBreakTarget(b.body); {
		case foundKeysTaken:
		case target != nil && target != c.statement:
			endsCase = true
		case !u.leaves(b.body):
			stays = true
			staying++
		}
		for _, path := range c.outline.lookups[b.block] {
			u.markMayAssign(b.block, path)
		}
		for path, always := range u.assignedIn[b.block] {
			count := assigning[path]
			if stays && always {
				count++
			}
			assigning[path] = count
		}
		some, all := u.takesFoundKeys(c.outline, b)
		takesTheRest := some && someKeysTaken // two narrowed conditions may complement each other
		foundKeysTaken = foundKeysTaken || all || takesTheRest
		someKeysTaken = someKeysTaken || some
	}
	hasTest := len(c.outline.tests.between(c.statement.Pos(), c.statement.End())) > 0
	if hasTest && !c.hasDefault && !foundKeysTaken {
		staying++
	}
	u.alwaysLeaves[c.statement] = staying == 0 && !endsCase

	block := u.block(c.statement)
	mayLeaveBlock := c.outline.hasExit(c.statement.End(), block.End())
	for path, count := range assigning {
		var node ast.Node = c.statement
		isPartial := hasTest && count < staying && !u.refreshes(c.statement, path)
		if isPartial {
			node = partialChoice{c.statement, c.outline}
		}
		insert(u.assignments, pathInBlock{path, block}, node)
		// A break skips the rest of this block, but not what follows the switch.
		if endsCase || isPartial && !mayLeaveBlock {
			u.markMayAssign(block, path)
		} else {
			u.markAssigned(block, path)
		}
	}
}

func (u *useIndex) markAssigned(block ast.Node, path accessPath) {
	u.markMayAssign(block, path)
	u.assignedIn[block][path] = true
}

func (u *useIndex) markMayAssign(block ast.Node, path accessPath) {
	if u.assignedIn[block] == nil {
		u.assignedIn[block] = map[accessPath]bool{}
	}
	if !u.assignedIn[block][path] {
		u.assignedIn[block][path] = false
	}
}

// refreshes reports whether statement assigns path a value that comes neither from a map nor
// from kwire.Add, directly or through the declaration of a variable. A store in a map does not count.
func (u *useIndex) refreshes(statement ast.Stmt, path accessPath) bool {
	return slices.ContainsFunc(u.changes[path].between(statement.Pos(), statement.End()), func(target ast.Expr) bool {
		value := u.assignedValue(target)
		if call := u.initializers[u.object(value)]; call != nil {
			value = call
		}
		return u.mapOf(target) == nil && u.mapOf(value) == nil && u.listAddedTo(value) == nil
	})
}

// reachesWrite reports whether assignment is a partialChoice, and nothing else after from can
// keep the old value of target from write. Vet does not evaluate conditions, so each of these may:
//
//   - a test before the choice
//   - another change to target before write
//   - an exit between the choice and write, on whatever condition
//   - a statement around write but not around the choice, except for a block, or a loop whose
//     header has no test and uses nothing that has changed since the start of the choice
func (u *useIndex) reachesWrite(assignment ast.Node, target ast.Expr, from token.Pos, write ast.Expr) bool {
	c, ok := assignment.(partialChoice)
	if !ok || len(c.outline.tests.between(from, c.Pos())) > 0 || c.outline.hasExit(c.End(), write.Pos()) {
		return false
	}
	changes := u.changes[u.pathOf(target)]
	if len(changes.between(from, c.Pos())) > 0 || len(changes.between(c.End(), write.Pos())) > 0 {
		return false
	}
	for outer := u.parents[write]; !contains(outer, c); outer = u.parents[outer] {
		switch outer := outer.(type) {
		case *ast.IfStmt, *ast.SwitchStmt, *ast.TypeSwitchStmt, *ast.SelectStmt:
			return false
		case *ast.ForStmt:
			hasTest := len(c.outline.tests.between(outer.Pos(), outer.Body.Pos())) > 0
			if hasTest || u.headerChangedSince(outer, c.Pos()) {
				return false
			}
		case *ast.RangeStmt:
			if u.nextChange(outer.X, c.Pos(), outer.Pos()) < outer.Pos() {
				return false
			}
		}
	}
	return true
}

// headerChangedSince reports whether a variable or field in the header of loop changes between from and loop.
func (u *useIndex) headerChangedSince(loop *ast.ForStmt, from token.Pos) (changed bool) {
	ast.Inspect(loop, func(n ast.Node) bool {
		if is[*ast.Ident](n) || is[*ast.SelectorExpr](n) {
			changed = changed || u.nextChange(n.(ast.Expr), from, loop.Pos()) < loop.Pos()
		}
		return n != loop.Body
	})
	return changed
}

// hasExit reports whether an exit ends in (from, to].
func (o *outline) hasExit(from, to token.Pos) bool {
	i, _ := slices.BinarySearch(o.exits, from+1)
	return i < len(o.exits) && o.exits[i] <= to
}

// isExit reports whether statement is a return, a jump, or a call that may not return.
func (x *syntaxIndex) isExit(statement ast.Stmt) bool {
	switch statement := statement.(type) {
	case *ast.ReturnStmt, *ast.BranchStmt:
		return true
	case *ast.ExprStmt:
		call, ok := ast.Unparen(statement.X).(*ast.CallExpr)
		return ok && !x.isKnownToReturn(call)
	}
	return false
}

// leaves reports whether body ends in return, continue, goto, a break out of the loop, a call
// that may not return, a loop without a condition, or a choice whose branches all leave.
// A fallthrough counts too, because the next case is judged on its own.
func (u *useIndex) leaves(body []ast.Stmt) bool {
	switch last := lastStatement(body).(type) {
	case *ast.BranchStmt:
		return u.caseBreakTarget(body) == nil
	case *ast.ForStmt:
		return last.Cond == nil
	default:
		return u.isExit(last) || u.alwaysLeaves[last]
	}
}

// lastStatement returns the statement that ends body, without labels and braces, or nil.
func lastStatement(body []ast.Stmt) ast.Stmt {
	if len(body) == 0 {
		return nil
	}
	switch last := body[len(body)-1].(type) {
	case *ast.LabeledStmt:
		return lastStatement([]ast.Stmt{last.Stmt})
	case *ast.BlockStmt:
		return lastStatement(last.List)
	default:
		return last
	}
}

// caseBreakTarget returns the switch or select that body ends by breaking out of. It returns nil
// if there is none, or if the break also ends a loop.
func (x *syntaxIndex) caseBreakTarget(body []ast.Stmt) ast.Node {
	jump, ok := lastStatement(body).(*ast.BranchStmt)
	if !ok || jump.Tok != token.BREAK {
		return nil
	}
	target := x.enclosing(jump, func(outer ast.Node) bool {
		switch outer.(type) {
		case *ast.SwitchStmt, *ast.TypeSwitchStmt, *ast.SelectStmt:
			labeled, ok := x.parents[outer].(*ast.LabeledStmt)
			return jump.Label == nil || ok && labeled.Label.Name == jump.Label.Name
		}
		return isLoop(outer)
	})
	if isLoop(target) {
		return nil
	}
	return target
}

// exitingFunc matches the functions and methods of the standard library that do not return.
var exitingFunc = regexp.MustCompile(`^((os|syscall)\.Exit|runtime\.Goexit|log\.(Fatal|Panic)(f|ln)?|testing\.(Fatalf?|FailNow|Skip(f|Now)?))$`)

// isKnownToReturn reports whether call is to a built-in or standard-library function that
// returns. Any other function may be a wrapper of os.Exit or panic.
func (x *syntaxIndex) isKnownToReturn(call *ast.CallExpr) bool {
	switch fn := x.callee(call).(type) {
	case *types.Builtin:
		return fn.Name() != "panic"
	case *types.Func:
		return x.standard[fn.Pkg()] && !exitingFunc.MatchString(fn.Pkg().Path()+"."+fn.Name())
	}
	return false
}
