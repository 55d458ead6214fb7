package vet

import (
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"slices"
)

// This file gives if, switch and select statements one form, for branches.go. Each of these
// is a choice with two branches and a default:
//
//	if ok { hits++ } else { add() }
//	switch { case ok: hits++; default: add() }
//	switch ok { case true: hits++; case false: add() }
//
// An if statement without an else is not a choice: what it assigns never counts after it.

// A choice is a switch, a select, or an if statement with all its else branches.
type choice struct {
	statement  ast.Stmt
	branches   []branch
	hasDefault bool     // one of the branches always runs
	outline    *outline // of the function
}

// A branch is one alternative of a choice.
type branch struct {
	block      ast.Node // as syntaxIndex.block returns it
	body       []ast.Stmt
	conditions []ast.Expr // none for a final else, a default, or a case of a select
}

// An outline lists what can decide where a pointer from a map goes in one function.
type outline struct {
	lookups  map[ast.Node][]accessPath // p in "p = m[key]", by block
	oks      map[types.Object]bool     // ok in "p, ok := m[key]", if p is a generated struct
	keyTests exprList                  // see isKeyTest
	exits    []token.Pos               // the end of each statement that satisfies isExit, in order
}

// hasKeyTest reports whether a key test starts in [from, to).
func (o *outline) hasKeyTest(from, to token.Pos) bool { return len(o.keyTests.between(from, to)) > 0 }

// hasExit reports whether an exit ends in (from, to].
func (o *outline) hasExit(from, to token.Pos) bool {
	i, _ := slices.BinarySearch(o.exits, from+1)
	return i < len(o.exits) && o.exits[i] <= to
}

// choicesIn returns the choices in root, inner ones first. They share one outline, which the
// same walk fills in. It skips function literals, which can run at any time.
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

// ifChoice returns the choice for a chain of if, else if and else.
func ifChoice(statement *ast.IfStmt, o *outline) choice {
	c := choice{statement: statement, outline: o}
	for link := statement; link != nil; link, _ = link.Else.(*ast.IfStmt) {
		c.branches = append(c.branches, branch{
			block:      link.Body,
			body:       link.Body.List,
			conditions: []ast.Expr{link.Cond},
		})

		if last, ok := link.Else.(*ast.BlockStmt); ok {
			c.branches = append(c.branches, branch{block: last, body: last.List})
			c.hasDefault = true
		}
	}
	return c
}

// clauseChoice returns the choice for a switch or select with the given body.
func (x *syntaxIndex) clauseChoice(statement ast.Stmt, body *ast.BlockStmt, o *outline) choice {
	c := choice{
		statement:  statement,
		hasDefault: is[*ast.SelectStmt](statement), // it blocks until a branch can run
		outline:    o,
	}

	hasTrue, hasFalse := false, false
	for _, clause := range body.List {
		switch clause := clause.(type) {
		case *ast.CaseClause:
			c.branches = append(c.branches, branch{block: clause, body: clause.Body, conditions: clause.List})
			for _, e := range clause.List {
				hasTrue = hasTrue || x.isBool(e, true)
				hasFalse = hasFalse || x.isBool(e, false)
			}

			isDefault := clause.List == nil
			coversBothBools := hasTrue && hasFalse
			c.hasDefault = c.hasDefault || isDefault || coversBothBools
		case *ast.CommClause:
			c.branches = append(c.branches, branch{block: clause, body: clause.Body})
		}
	}
	return c
}

// isBool reports whether e is a constant with the given value.
func (x *syntaxIndex) isBool(e ast.Expr, value bool) bool {
	return x.info.Types[e].Value == constant.MakeBool(value)
}

// addToOutline adds e if it tests or receives the result of a lookup in a map. It must see the
// expressions in source order, so that it knows a variable ok before the tests that use it.
func (x *syntaxIndex) addToOutline(o *outline, e ast.Expr) {
	if x.isKeyTest(o, e) {
		o.keyTests = append(o.keyTests, e)
		return
	}

	m := x.mapOf(x.assignedValue(e))
	if m == nil {
		return
	}
	if x.isAssigned(e) {
		insert(o.lookups, x.block(e), x.pathOf(e))
	}

	// Of the two results of a lookup in a map of generated structs, only ok has a basic type.
	isOK := is[*types.Basic](underlying(x.info.TypeOf(e))) && x.elementOf(x.info.TypeOf(m)) != nil
	if isOK && x.object(e) != nil {
		o.oks[x.object(e)] = true
	}
}
