package vet

import (
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
)

// This file tells branches.go whether control may fail to reach the code after a statement.
// In doubt it says yes, which keeps vet silent. For a branch of a switch in a loop:
//
//	last statement   leaves
//	continue         yes
//	log.Fatal(err)   yes
//	check(err)       yes: the user's function may exit
//	log.Print(err)   no
//	break            no: the iteration goes on after the switch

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

	// Search outward for the statement that the break names, but stop at the first loop.
	target := x.enclosing(jump, func(outer ast.Node) bool {
		switch outer.(type) {
		case *ast.SwitchStmt, *ast.TypeSwitchStmt, *ast.SelectStmt:
			labeled, ok := x.parents[outer].(*ast.LabeledStmt)
			return jump.Label == nil || (ok && labeled.Label.Name == jump.Label.Name)
		}
		return isLoop(outer)
	})
	if isLoop(target) {
		return nil
	}
	return target
}

// exitingFunc matches the functions and methods of the standard library that do not return.
var exitingFunc = regexp.MustCompile(`^(` +
	`(os|syscall)\.Exit|` +
	`runtime\.Goexit|` +
	`log\.(Fatal|Panic)(f|ln)?|` +
	`testing\.(Fatalf?|FailNow|Skip(f|Now)?)` +
	`)$`)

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
