package vet

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
)

// A reserveIndex lists the ways in which a declaration may give slices spare capacity.
type reserveIndex struct {
	// sources holds, by element type, the values that may have spare capacity. The zero path
	// stands for calls and slice expressions.
	sources map[*structType]map[accessPath]bool
	// helpers holds the end of the first call of a helper that returns or receives each path.
	helpers map[accessPath]token.Pos
}

// mayReserve reports whether the function may give list spare capacity on purpose. It does if
// it makes, grows or reslices any slice of that type, since lists[i] can be lists[j], or assigns one
// from anything but nil, a literal, an append or list. So does a helper that runs before write,
// and returns or receives list or what holds it.
func (c *checker) mayReserve(list, write ast.Expr) bool {
	if c.reserves == nil {
		c.reserves = c.indexReserves(c.declaration(list))
	}

	for source := range c.reserves.sources[c.sliceElement(c.info.TypeOf(list))] {
		if source != c.pathOf(list) {
			return true
		}
	}

	return slices.ContainsFunc(c.partsOf(list), func(part accessPath) bool {
		end, found := c.reserves.helpers[part]
		return found && end < write.Pos()
	})
}

func (x *syntaxIndex) indexReserves(decl ast.Node) *reserveIndex {
	r := &reserveIndex{map[*structType]map[accessPath]bool{}, map[accessPath]token.Pos{}}
	for n := range ast.Preorder(decl) {
		e, ok := n.(ast.Expr)
		if !ok {
			continue
		}

		if s := x.sliceElement(x.info.TypeOf(e)); s != nil && x.mayHaveRoom(e) {
			if r.sources[s] == nil {
				r.sources[s] = map[accessPath]bool{}
			}
			r.sources[s][x.pathOf(x.assignedValue(e))] = true
		}

		for _, operand := range x.helperOperands(e) {
			path := x.pathOf(withoutAddress(operand))
			if end, found := r.helpers[path]; !found || e.End() < end {
				r.helpers[path] = e.End()
			}
		}
	}
	return r
}

// mayHaveRoom reports whether the slice e, or the value assigned to it, may have spare capacity
// that does not come from an append.
func (x *syntaxIndex) mayHaveRoom(e ast.Expr) bool {
	switch e := e.(type) {
	case *ast.SliceExpr:
		return true
	case *ast.CallExpr:
		return x.builtin(e) != "append"
	}

	value := x.assignedValue(e)
	if value == nil || x.isAppendedTo(e) {
		return false
	}
	isFull := x.info.Types[value].IsNil() || is[*ast.CompositeLit](value)
	return !isFull
}

// helperOperands returns the result, arguments and receiver of e if it calls a helper, as
// "req := newRequest(n)", reserve(&req) and b.reset() do.
func (x *syntaxIndex) helperOperands(e ast.Expr) []ast.Expr {
	call, ok := e.(*ast.CallExpr)
	if !ok || !x.callsHelper(call) {
		return nil
	}
	operands := append([]ast.Expr{x.assignedTo(call)}, call.Args...)
	if method, ok := calleeExpr(call).(*ast.SelectorExpr); ok {
		operands = append(operands, method.X)
	}
	return operands
}

// callsHelper reports whether call is to anything but a built-in, kgen, fmt, log or log/slog.
func (x *syntaxIndex) callsHelper(call *ast.CallExpr) bool {
	fn, ok := x.callee(call).(*types.Func)
	if !ok {
		return x.builtin(call) == ""
	}
	onlyPrints := fn.Pkg() != nil && slices.Contains([]string{"fmt", "log", "log/slog"}, fn.Pkg().Path())
	return !onlyPrints && !x.isKgenAPI(fn)
}
