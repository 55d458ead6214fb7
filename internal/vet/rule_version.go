package vet

import (
	"go/ast"
	"go/constant"
	"go/types"
	"slices"
	"strings"
)

// checkVersion reports a call that encodes or decodes a message in a known version
// that the message does not have. It misses a constant that reaches Encode through a
// parameter, as in "sendIn(req, 2)".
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
		if message == nil || !message.isMessage {
			continue
		}

		kind, hasEffect := effectOf(fn, arg.param)
		encodes := hasEffect && kind == encoded
		if !encodes && !strings.HasPrefix(fn.Name(), "Decode") {
			continue
		}

		at := versionFor(arg, args)
		version, isKnown := c.knownVersion(at)
		isUnsupported := isKnown && !message.versions.Contains(int16(version))
		if isUnsupported && !c.mayBranchOnVersion(c.declaration(call)) {
			c.report(at, ruleVersion, nil, "%s has no version %d (supported: %s)",
				message.Name(), version, message.versions)
		}
	}
}

// knownVersion returns the value of e if it is a constant, a call of Info().HighestStable(),
// or a local variable that only passes the result of such a call to functions.
func (c *checker) knownVersion(e ast.Expr) (version int64, isKnown bool) {
	if version, isConstant := c.intValue(e); isConstant || e == nil {
		return version, isConstant
	}

	message := c.highestStableOf(e)
	if name, ok := ast.Unparen(e).(*ast.Ident); ok {
		message = c.highestStableOf(c.initializers[c.object(name)])
		if message != nil && !c.isOnlyPassed(name) {
			return 0, false
		}
	}

	switch {
	case message == nil || c.mayBranchOnVersion(c.declaration(e)):
		return 0, false
	case message.unstable:
		return int64(message.versions.High) - 1, true
	}
	return int64(message.versions.High), true
}

// highestStableOf returns the type of m if e is m.Info().HighestStable(), or nil.
func (c *checker) highestStableOf(e ast.Expr) *structType {
	_, info := c.methodCall(e, "HighestStable")
	method, _ := c.methodCall(info, "Info")
	if method == nil || c.hasBody[method] {
		return nil
	}
	return c.structOf(method.Signature().Recv().Type())
}

// methodCall returns the method and its operand if e calls a method with the given name.
func (c *checker) methodCall(e ast.Expr, name string) (method *types.Func, operand ast.Expr) {
	call, ok := ast.Unparen(e).(*ast.CallExpr)
	if !ok {
		return nil, nil
	}

	selector, isSelector := calleeExpr(call).(*ast.SelectorExpr)
	method, ok = c.callee(call).(*types.Func)
	if !ok || !isSelector {
		return nil, nil
	}
	if method.Name() != name || method.Signature().Recv() == nil {
		return nil, nil
	}
	return method, selector.X
}

// isOnlyPassed reports whether all uses of a local variable are arguments of calls, so that
// nothing changes or tests it.
func (c *checker) isOnlyPassed(variable *ast.Ident) bool {
	for n := range ast.Preorder(c.declaration(variable)) {
		name, ok := n.(*ast.Ident)
		isUse := ok && c.info.Uses[name] == c.object(variable)
		if isUse && !is[*ast.CallExpr](c.parent(name)) {
			return false
		}
	}
	return true
}

// mayBranchOnVersion reports whether decl branches on constants or looks up the supported versions.
// Some of its code may then be unreachable in the version at hand.
func (c *checker) mayBranchOnVersion(decl ast.Node) bool {
	for n := range ast.Preorder(decl) {
		switch n := n.(type) {
		case *ast.IfStmt:
			if c.isConstantBool(n.Cond) {
				return true
			}
		case *ast.SwitchStmt:
			if c.info.Types[n.Tag].Value != nil || c.highestStableOf(n.Tag) != nil {
				return true
			}
		case *ast.BinaryExpr:
			if slices.ContainsFunc([]ast.Expr{n, n.X, n.Y}, c.isConstantBool) {
				return true
			}
			if c.highestStableOf(n.X) != nil || c.highestStableOf(n.Y) != nil {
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
