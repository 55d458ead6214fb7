package vet

import (
	"go/ast"
	"go/token"
	"go/types"
)

// checkRangeCopy reports a write to a field of a range variable that nothing can read.
func (c *checker) checkRangeCopy(loop *ast.RangeStmt) {
	name, ok := loop.Value.(*ast.Ident)
	if !ok || loop.Tok != token.DEFINE {
		return
	}
	v := c.info.Defs[name]
	if v == nil || !is[*types.Struct](underlying(v.Type())) || c.structOf(v.Type()) == nil {
		return
	}

	var writes []*ast.SelectorExpr
	read := map[string]bool{}
	for n := range ast.Preorder(loop.Body) {
		if use, ok := n.(*ast.Ident); !ok || c.info.Uses[use] != v {
			continue
		}
		field, ok := c.parent(n).(*ast.SelectorExpr)
		switch {
		case !ok || !is[*types.Var](c.info.Uses[field.Sel]):
			return // the copy is used as a whole, so it may be stored
		case c.isModified(field) || c.isAddedTo(field):
			writes = append(writes, field)
		default:
			read[field.Sel.Name] = true
		}
	}

	for _, write := range writes {
		if !read[write.Sel.Name] {
			c.report(write, ruleStale, nil, "%s is a copy of the element, so this write is lost; loop by index", name.Name)
			return
		}
	}
}
