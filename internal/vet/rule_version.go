package vet

import (
	"go/ast"
	"go/constant"
	"go/types"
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

// testsVersion reports whether decl compares constants or looks up the supported versions.
// Some of its code may then be unreachable in the version at hand.
func (c *checker) testsVersion(decl ast.Node) bool {
	for n := range ast.Preorder(decl) {
		switch n := n.(type) {
		case *ast.BinaryExpr:
			if value := c.info.Types[n].Value; value != nil && value.Kind() == constant.Bool {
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
