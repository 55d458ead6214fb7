package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
)

// statements removes statements if the code still compiles without them.
func (w *walker) statements(list []ast.Stmt) {
	for _, s := range list {
		switch s := s.(type) {
		case *ast.ExprStmt:
			if call, ok := s.X.(*ast.CallExpr); ok && w.builtin(call) == "panic" {
				continue
			}
		case *ast.AssignStmt:
			if s.Tok == token.DEFINE {
				continue
			}
		case *ast.ReturnStmt:
			if len(s.Results) > 0 {
				continue
			}
		case *ast.IncDecStmt, *ast.SendStmt, *ast.DeferStmt, *ast.BranchStmt:
			if branch, ok := s.(*ast.BranchStmt); ok && branch.Tok == token.FALLTHROUGH {
				continue
			}
		default:
			continue
		}
		w.wrap(s, "remove", "if !mutantIs($ID) { ", " }")
	}
}

// condition makes the condition of a statement always false, and always true if
// always is set. It is not set for loops, which would never end.
func (w *walker) condition(cond ast.Expr, always bool) {
	cond = ast.Unparen(cond)
	w.plain[cond] = true
	w.wrap(cond, "never", "(!mutantIs($ID) && (", "))")
	if always {
		w.wrap(cond, "always", "(mutantIs($ID) || (", "))")
	}
}

func (w *walker) caseValues(c *ast.CaseClause) {
	s := w.parents[len(w.parents)-2]
	tagged, ok := s.(*ast.SwitchStmt)
	if !ok {
		return
	}
	for _, value := range c.List {
		if tagged.Tag == nil {
			w.condition(value, true)
			continue
		}
		t := w.pkg.info.Types[value].Type
		basic, ok := t.Underlying().(*types.Basic)
		if !ok || w.typeText(t) == "" {
			continue
		}
		switch {
		case basic.Info()&types.IsInteger != 0:
			w.wrap(value, "no case", "mutantOtherNumber["+w.typeText(t)+"]($ID, ", ")")
		case basic.Info()&types.IsString != 0:
			w.wrap(value, "no case", "mutantOtherString["+w.typeText(t)+"]($ID, ", ")")
		}
	}
}

var errorType = types.Universe.Lookup("error").Type()

// returned replaces the error of a return statement by nil.
func (w *walker) returned(r *ast.ReturnStmt) {
	if err, as := w.returnedError(r); err != nil && types.Identical(as, errorType) {
		w.wrap(err, "no error", "mutantNil($ID, ", ")")
	}
}

// returnedError returns the error of a return statement and its type in the
// signature of the function. It returns nil if there is none.
func (w *walker) returnedError(r *ast.ReturnStmt) (err ast.Expr, as types.Type) {
	var signature *types.Signature
	for _, n := range w.parents {
		switch f := n.(type) {
		case *ast.FuncDecl:
			signature = w.pkg.info.Defs[f.Name].Type().(*types.Signature)
		case *ast.FuncLit:
			signature = w.pkg.info.Types[f].Type.(*types.Signature)
		}
	}
	n := signature.Results().Len()
	if n == 0 || len(r.Results) != n {
		return nil, nil
	}
	last, as := r.Results[n-1], signature.Results().At(n-1).Type()
	if w.pkg.info.Types[last].IsNil() || !types.Implements(as, errorType.Underlying().(*types.Interface)) {
		return nil, nil
	}
	return last, as
}

// swapped maps each arithmetic operator to the suffix of the function in switch.go.txt
// that mutates it.
var swapped = map[token.Token]string{
	token.ADD: "Add", token.SUB: "Sub", token.MUL: "Mul", token.QUO: "Quo", token.REM: "Rem", token.AND: "And",
	token.OR: "Or", token.XOR: "Xor", token.AND_NOT: "AndNot", token.SHL: "Shl", token.SHR: "Shr",
}

// atBound maps each comparison to the one that differs only for equal operands.
var atBound = map[token.Token]token.Token{token.LSS: token.LEQ, token.LEQ: token.LSS, token.GTR: token.GEQ, token.GEQ: token.GTR}

func (w *walker) binary(b *ast.BinaryExpr) {
	switch {
	case b.Op == token.LAND || b.Op == token.LOR:
		w.logical(b)
	case atBound[b.Op] != 0 && w.isBool(b):
		w.instead(b, "bound", w.source(b.X.Pos(), b.X.End())+atBound[b.Op].String()+w.source(b.Y.Pos(), b.Y.End()))
		if !w.plain[b] {
			w.negate(b)
		}
	case (b.Op == token.EQL || b.Op == token.NEQ) && !w.plain[b]:
		w.negate(b)
	case swapped[b.Op] != "":
		w.arithmetic(b)
	}
}

// logical replaces && and || with one of their operands.
func (w *walker) logical(b *ast.BinaryExpr) {
	w.plain[ast.Unparen(b.X)], w.plain[ast.Unparen(b.Y)] = true, true
	if w.isBool(b) {
		w.instead(b, "left of", w.source(b.X.Pos(), b.X.End()))
		w.instead(b, "right of", w.source(b.Y.Pos(), b.Y.End()))
	}
}

func (w *walker) instead(e ast.Expr, op, text string) {
	w.wrap(e, op, "(mutantIs($ID) && ("+text+") || !mutantIs($ID) && (", "))")
}

func (w *walker) negate(e ast.Expr) {
	if w.isBool(e) {
		w.wrap(e, "negate", "(mutantIs($ID) != (", "))")
	}
}

// isBool reports whether e has type bool or is an untyped boolean. Other
// boolean types cannot be combined with the bool that turns a mutant on.
func (w *walker) isBool(e ast.Expr) bool {
	basic, ok := w.pkg.info.Types[e].Type.(*types.Basic)
	return ok && basic.Info()&types.IsBoolean != 0
}

// arithmetic replaces the operator. It skips operations with a number literal,
// because mutants of the literal are harder to detect.
func (w *walker) arithmetic(b *ast.BinaryExpr) {
	t := w.pkg.info.Types[b].Type
	basic, ok := t.Underlying().(*types.Basic)
	if !ok || basic.Info()&types.IsNumeric == 0 || w.typeText(t) == "" || hasNumber(b.X) || hasNumber(b.Y) {
		return
	}
	w.wrap(b, "swap", fmt.Sprintf("mutant%s[%s]($ID, ", swapped[b.Op], w.typeText(t)), ")")
	at := w.pkg.fset.File(b.OpPos).Offset(b.OpPos)
	w.file.edits = append(w.file.edits, edit{start: at, end: at + len(b.Op.String()), replace: ","})
}

func hasNumber(e ast.Expr) bool {
	found := false
	ast.Inspect(e, func(n ast.Node) bool {
		lit, ok := n.(*ast.BasicLit)
		found = found || (ok && lit.Kind == token.INT)
		return true
	})
	return found
}

// constant adds 1 to a number, subtracts 1 from it, and negates true and false.
// It skips named constants. It does not subtract from 0 and -1, which often
// mean "none" or a failure, because any other negative number would mean the
// same.
func (w *walker) constant(e ast.Expr, t types.TypeAndValue) {
	basic, ok := t.Type.Underlying().(*types.Basic)
	switch {
	case !ok || w.typeText(t.Type) == "":
	case basic.Info()&types.IsBoolean != 0 && w.isBool(e):
		w.negate(e)
	case basic.Info()&types.IsInteger != 0 && hasNumber(e) && !w.isIrrelevant(e):
		plus, minus := w.beyondBound(e)
		if plus {
			w.wrap(e, "plus 1", "mutantPlus1["+w.typeText(t.Type)+"]($ID, ", ")")
		}
		if value := t.Value.String(); minus && value != "0" && value != "-1" {
			w.wrap(e, "minus 1", "mutantMinus1["+w.typeText(t.Type)+"]($ID, ", ")")
		}
	}
}

// isIrrelevant reports whether e is a key in an array literal, which must be
// constant, a result next to an error, which the caller ignores, or the value
// of a case, which already has a mutant.
func (w *walker) isIrrelevant(e ast.Expr) bool {
	switch parent := w.parents[len(w.parents)-1].(type) {
	case *ast.ReturnStmt:
		err, _ := w.returnedError(parent)
		return err != nil
	case *ast.KeyValueExpr:
		literal := w.parents[len(w.parents)-2].(*ast.CompositeLit)
		_, isMap := w.pkg.info.Types[literal].Type.Underlying().(*types.Map)
		return parent.Key == e && !isMap
	case *ast.CaseClause:
		return true
	}
	return false
}

// isCapacity reports whether e is the capacity in a call of make. It only
// affects memory and time.
func (w *walker) isCapacity(e ast.Expr) bool {
	call, ok := w.parents[len(w.parents)-1].(*ast.CallExpr)
	if !ok || w.builtin(call) != "make" || call.Args[0] == e {
		return false
	}
	_, isSlice := w.pkg.info.Types[call.Args[0]].Type.Underlying().(*types.Slice)
	return !isSlice || (len(call.Args) == 3 && call.Args[2] == e)
}

// beyondBound reports whether adding 1 to e and subtracting 1 from it are
// useful mutants. One of them may be the same as replacing the comparison that
// contains e: x < e+1 is x <= e.
func (w *walker) beyondBound(e ast.Expr) (plus, minus bool) {
	b, ok := w.parents[len(w.parents)-1].(*ast.BinaryExpr)
	if !ok {
		return true, true
	}
	plusDone, minusDone := b.Op == token.LSS || b.Op == token.GEQ, b.Op == token.GTR || b.Op == token.LEQ
	if b.X == e {
		plusDone, minusDone = minusDone, plusDone
	}
	return !plusDone, !minusDone
}

// slice moves the bounds of a slice expression inward and removes its
// capacity.
func (w *walker) slice(s *ast.SliceExpr) {
	if s.Slice3 {
		w.wrap(s, "no capacity", "mutantPick($ID, "+w.source(s.Pos(), s.High.End())+"], ", ")")
	}
	if s.Low != nil && w.pkg.info.Types[s.Low].Value == nil && !hasNumber(s.Low) {
		w.wrap(s.Low, "plus 1", "mutantPlus1($ID, ", ")")
	}
	if s.High != nil && w.pkg.info.Types[s.High].Value == nil && !hasNumber(s.High) {
		w.wrap(s.High, "minus 1", "mutantMinus1($ID, ", ")")
	}
}

// call replaces min by max, and max by min.
func (w *walker) call(c *ast.CallExpr) {
	if name := w.builtin(c); name == "min" || name == "max" {
		other := map[string]string{"min": "max", "max": "min"}[name]
		w.wrap(c, "swap", "mutantPick($ID, "+other+w.source(c.Lparen, c.End())+", ", ")")
	}
}

// builtin returns the name of the called function if it is built-in, else "".
func (w *walker) builtin(c *ast.CallExpr) string {
	if name, ok := c.Fun.(*ast.Ident); ok {
		if _, ok := w.pkg.info.Uses[name].(*types.Builtin); ok {
			return name.Name
		}
	}
	return ""
}
