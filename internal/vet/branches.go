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

// A choice is a switch, a select, or an if statement with all its else branches.
type choice struct {
	statement  ast.Stmt
	branches   []branch
	conditions []ast.Expr // if any of them is true, one of the branches runs
	hasDefault bool       // one of the branches always runs
}

type branch struct {
	block ast.Node // as syntaxIndex.block returns it
	body  []ast.Stmt
}

// choicesIn returns the choices in root, inner ones first. It skips function literals.
func (x *syntaxIndex) choicesIn(root ast.Node) (choices []choice) {
	ast.Inspect(root, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.IfStmt:
			isElseIf := is[*ast.IfStmt](x.parents[n])
			if n.Else != nil && !isElseIf {
				choices = append(choices, ifChoice(n))
			}
		case *ast.SwitchStmt:
			c := clauseChoice(n, n.Body)
			c.conditions = x.switchConditions(n)
			choices = append(choices, c)
		case *ast.TypeSwitchStmt:
			choices = append(choices, clauseChoice(n, n.Body))
		case *ast.SelectStmt:
			choices = append(choices, clauseChoice(n, n.Body))
		}
		return !is[*ast.FuncLit](n)
	})
	slices.Reverse(choices)
	return choices
}

func ifChoice(statement *ast.IfStmt) choice {
	c := choice{statement: statement}
	for link := statement; link != nil; link, _ = link.Else.(*ast.IfStmt) {
		c.branches = append(c.branches, branch{link.Body, link.Body.List})
		c.conditions = append(c.conditions, link.Cond)
		if last, ok := link.Else.(*ast.BlockStmt); ok {
			c.branches = append(c.branches, branch{last, last.List})
			c.hasDefault = true
		}
	}
	return c
}

func clauseChoice(statement ast.Stmt, body *ast.BlockStmt) choice {
	c := choice{statement: statement, hasDefault: is[*ast.SelectStmt](statement)}
	for _, clause := range body.List {
		switch clause := clause.(type) {
		case *ast.CaseClause:
			c.branches = append(c.branches, branch{clause, clause.Body})
			c.hasDefault = c.hasDefault || clause.List == nil
		case *ast.CommClause:
			c.branches = append(c.branches, branch{clause, clause.Body})
		}
	}
	return c
}

// switchConditions returns ok for both "switch { case ok: }" and "switch ok { case true: }".
func (x *syntaxIndex) switchConditions(statement *ast.SwitchStmt) (conditions []ast.Expr) {
	for _, clause := range statement.Body.List {
		for _, e := range clause.(*ast.CaseClause).List {
			if statement.Tag == nil {
				conditions = append(conditions, e)
			} else if x.info.Types[e].Value == constant.MakeBool(true) {
				conditions = append(conditions, statement.Tag)
			}
		}
	}
	return conditions
}

// addChoice records c as an assignment to each path that one of its branches assigns, provided
// that every other branch assigns it too, or leaves.
//
// Without a default or a final else, c also has an empty branch, which does neither. That branch
// is harmless only if another one runs whenever the map has the key, because it then never sees
// a pointer from the map.
func (u *useIndex) addChoice(c choice) {
	if !c.hasDefault && !slices.ContainsFunc(c.conditions, u.holdsIfFound) {
		return
	}
	staying := 0                      // the branches that reach the end of c
	assigning := map[accessPath]int{} // those of them that assign each path
	endsCase := false                 // a branch breaks out of a switch or select around c
	for _, b := range c.branches {
		weight := 0
		switch target := u.caseBreakTarget(b.body); {
		case target != nil && target != c.statement:
			endsCase = true
		case !u.leaves(b.body):
			weight = 1
		}
		staying += weight
		for path := range u.assignedIn[b.block] {
			assigning[path] += weight
		}
	}
	u.alwaysLeaves[c.statement] = staying == 0 && !endsCase
	block := u.block(c.statement)
	for path, count := range assigning {
		if count < staying {
			continue
		}
		insert(u.assignments, pathInBlock{path, block}, ast.Node(c.statement))
		if !endsCase { // the break skips the rest of this block, but not what follows the switch
			u.markAssigned(block, path)
		}
	}
}

func (u *useIndex) markAssigned(block ast.Node, path accessPath) {
	if u.assignedIn[block] == nil {
		u.assignedIn[block] = map[accessPath]bool{}
	}
	u.assignedIn[block][path] = true
}

// holdsIfFound reports whether condition is true whenever a map of generated structs has the key.
// It recognizes "p != nil", the ok of "p, ok := m[key]", and either as an operand of ||.
func (u *useIndex) holdsIfFound(condition ast.Expr) bool {
	switch e := ast.Unparen(condition).(type) {
	case *ast.Ident:
		lookups := u.lookups[u.pathOf(e)].between(token.NoPos, e.Pos())
		if len(lookups) == 0 {
			return false
		}
		m := u.mapOf(u.assignedValue(lookups[len(lookups)-1]))
		return u.elementOf(u.info.TypeOf(m)) != nil
	case *ast.BinaryExpr:
		if e.Op == token.LOR {
			return u.holdsIfFound(e.X) || u.holdsIfFound(e.Y)
		}
		return e.Op == token.NEQ && u.info.Types[e.Y].IsNil() && u.structOf(u.info.TypeOf(e.X)) != nil
	}
	return false
}

// leaves reports whether body ends in return, continue, goto, a break out of the loop, a call
// that may not return, or a choice whose branches all leave. A fallthrough counts too, because
// the next case is judged on its own.
func (u *useIndex) leaves(body []ast.Stmt) bool {
	switch last := lastStatement(body).(type) {
	case *ast.ReturnStmt:
		return true
	case *ast.BranchStmt:
		return u.caseBreakTarget(body) == nil
	case *ast.ExprStmt:
		call, ok := ast.Unparen(last.X).(*ast.CallExpr)
		return ok && !u.isKnownToReturn(call)
	default:
		return u.alwaysLeaves[last]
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
