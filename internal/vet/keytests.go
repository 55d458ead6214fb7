package vet

import (
	"go/ast"
	"go/token"
)

// This file recognizes key tests, for branches.go. A key test is an expression that tells whether
// a map has a key. After "t, ok := topics[name]", a branch takes this share of the found keys:
//
//	condition                       share
//	ok                              all
//	t != nil                        all
//	ok && len(t.Partitions) > 100   some: the test is narrowed
//	!ok                             none: the test is negated
//	name == ""                      none: there is no key test

// A keyShare says how many of the found keys a branch takes, and so keeps from later branches.
type keyShare int

const (
	noKeys keyShare = iota
	someKeys
	allKeys
)

// plus returns the share that two branches take together.
func (a keyShare) plus(b keyShare) keyShare {
	if a == someKeys && b == someKeys {
		return allKeys // two narrowed conditions may complement each other
	}
	return max(a, b)
}

// foundKeysTakenBy returns the largest share that a key test in the conditions of b takes.
func (x *syntaxIndex) foundKeysTakenBy(o *outline, b branch) keyShare {
	share := noKeys
	for _, condition := range b.conditions {
		for _, test := range o.keyTests.between(condition.Pos(), condition.End()) {
			share = max(share, x.shareOf(test))
		}
	}
	return share
}

func (x *syntaxIndex) shareOf(test ast.Expr) keyShare {
	switch {
	case x.isNegated(test):
		return noKeys
	case x.isNarrowed(test):
		return someKeys
	}
	return allKeys
}

// isKeyTest reports whether e may tell if a map has a key. It is either a use of ok, other than
// "_ = ok", or a generated struct that is compared with nil or is the tag of a switch.
func (x *syntaxIndex) isKeyTest(o *outline, e ast.Expr) bool {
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

	// Each operator around the test may invert it.
	for outer := x.parent(test); ; outer = x.parent(outer) {
		switch e := outer.(type) {
		case *ast.UnaryExpr:
			negated = !negated
		case *ast.BinaryExpr:
			withZero := isZero(e.X) || isZero(e.Y)
			equalsZero := e.Op == token.EQL && withZero       // t == nil
			differsFromTrue := e.Op == token.NEQ && !withZero // ok != true
			if equalsZero || differsFromTrue {
				negated = !negated
			}
		default:
			return negated
		}
	}
}

// isNarrowed reports whether && combines test with a condition on a field of a generated struct,
// as in "ok && len(t.Partitions) > 100". Such a condition holds only for some of the found keys.
// It must directly follow the test, so "ok && valid && len(t.Partitions) > 100" is not recognized.
func (x *syntaxIndex) isNarrowed(test ast.Expr) (narrowed bool) {
	if comparison, ok := x.parent(test).(*ast.BinaryExpr); ok && comparison.Op != token.LAND {
		test = comparison // from t to "t != nil"
	}

	and, ok := x.parent(test).(*ast.BinaryExpr)
	if !ok || and.Op != token.LAND || !contains(and.X, test) {
		return false
	}

	ast.Inspect(and.Y, func(n ast.Node) bool {
		field, isField := n.(*ast.SelectorExpr)
		isGeneratedField := isField && x.structOf(x.info.TypeOf(field.X)) != nil
		narrowed = narrowed || isGeneratedField
		return !narrowed
	})
	return narrowed
}
