package vet

import (
	"go/ast"
	"go/token"
	"go/types"
	"path"
)

// checkEqual reports the comparisons in n, an operator or a switch, that involve a new Kafka error.
func (c *checker) checkEqual(n ast.Node) {
	switch n := n.(type) {
	case *ast.BinaryExpr:
		if n.Op == token.EQL || n.Op == token.NEQ {
			c.checkComparison(n, n.X, n.Op, n.Y)
		}
	case *ast.SwitchStmt:
		if n.Tag == nil {
			return // its cases are ordinary expressions
		}
		for _, clause := range n.Body.List {
			for _, value := range clause.(*ast.CaseClause).List {
				c.checkComparison(value, n.Tag, token.EQL, value)
			}
		}
	}
}

// checkComparison reports "a op b" if one operand is a new error and the other is not nil.
func (c *checker) checkComparison(at ast.Node, a ast.Expr, op token.Token, b ast.Expr) {
	if !c.isNewError(b) {
		a, b = b, a
	}
	if !c.isNewError(b) || c.info.Types[a].IsNil() {
		return
	}

	c.report(at, ruleEqual, nil,
		"comparison with %s is always %t because Err returns a new pointer; use errors.Is, or compare the codes",
		types.ExprString(ast.Unparen(b)), op == token.NEQ)
}

// isNewError reports whether e calls Code.Err on a constant other than None, which is 0.
// It does not follow variables, because a stored error is equal to itself. The rule therefore
// misses a comparison with an error that was stored earlier.
func (x *syntaxIndex) isNewError(e ast.Expr) bool {
	call, ok := ast.Unparen(e).(*ast.CallExpr)
	if !ok {
		return false
	}
	method, ok := calleeExpr(call).(*ast.SelectorExpr)
	if !ok || method.Sel.Name != "Err" {
		return false
	}

	receiver := method.X
	if len(call.Args) == 1 { // kerror.Code.Err(code)
		receiver = call.Args[0]
	}
	code, isConstant := x.intValue(receiver)
	return isConstant && code != 0 && isErrorCode(x.info.TypeOf(method.X))
}

// isErrorCode reports whether t is the type Code of kerror or of a copy of that package.
func isErrorCode(t types.Type) bool {
	named, ok := types.Unalias(t).(*types.Named)
	if !ok || named.Underlying() != types.Typ[types.Int16] {
		return false
	}
	return named.Obj().Name() == "Code" && path.Base(named.Obj().Pkg().Path()) == "kerror"
}
