package vet

import (
	"go/ast"
	"go/constant"
	"go/types"
	"slices"
	"strings"
)

// checkVersion reports a call that encodes or decodes a message in a constant version
// that the message does not have.
func (c *checker) checkVersion(call *ast.CallExpr) {
	fn, ok := c.callee(call).(*types.Func)
	if !ok || !c.isKgenAPI(fn) {
		return
	}
	args := c.arguments(call, fn.Signature())
	for _, arg := range args {
		message := c.structOf(c.info.TypeOf(arg.expr))
		if arg.isReceiver {
			message = c.structOf(arg.param.Type()) // the message may be embedded
		}
		kind, hasEffect := effectOf(fn, arg.param)
		needsValidVersion := (hasEffect && kind == encoded) || strings.HasPrefix(fn.Name(), "Decode")
		if message == nil || !message.isMessage || !needsValidVersion {
			continue
		}
		at := versionFor(arg, args)
		version, isConstant := c.intValue(at)
		if isConstant && !message.versions.Contains(int16(version)) && !c.testsVersion(c.declaration(call)) {
			c.report(at, ruleVersion, nil, "%s has no version %d (supported: %s)", message.Name(), version, message.versions)
		}
	}
}

// testsVersion reports whether decl branches on constants or looks up the supported versions.
// Some of its code may then be unreachable in the version at hand.
func (c *checker) testsVersion(decl ast.Node) bool {
	for n := range ast.Preorder(decl) {
		switch n := n.(type) {
		case *ast.IfStmt:
			if c.isConstantBool(n.Cond) {
				return true
			}
		case *ast.SwitchStmt:
			if c.info.Types[n.Tag].Value != nil {
				return true
			}
		case *ast.BinaryExpr:
			if slices.ContainsFunc([]ast.Expr{n, n.X, n.Y}, c.isConstantBool) {
				return true
			}
		case *ast.SelectorExpr:
			if name := n.Sel.Name; name == "Supports" || name == "Lowest" || name == "Highest" {
				return true
			}
		}
	}
	return false
}

func (c *checker) isConstantBool(e ast.Expr) bool {
	value := c.info.Types[e].Value
	return value != nil && value.Kind() == constant.Bool
}
