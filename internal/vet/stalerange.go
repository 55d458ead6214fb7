package vet

import (
	"go/ast"
	"go/token"
	"go/types"
)

// checkRangeCopy reports a write that is lost because the value variable of a loop is a copy
// of a generated struct:
//
//	for _, topic := range resp.Topics {
//		topic.ErrorCode = kerror.UnknownTopicOrPartition
//	}
//
// One change fixes all writes of a loop, so it reports only the first.
func (c *checker) checkRangeCopy(loop *ast.RangeStmt) {
	name, ok := loop.Value.(*ast.Ident)
	if !ok || loop.Tok != token.DEFINE {
		return // a variable that the loop does not declare can be read after it
	}
	v := c.info.Defs[name]
	isCopy := v != nil && is[*types.Struct](underlying(v.Type())) && c.structOf(v.Type()) != nil
	if !isCopy {
		return
	}

	if write := c.firstUnreadWrite(v, loop.Body); write != nil {
		c.report(write, ruleStale, nil, "%s is a copy of the element, so this write is lost; loop by index", name.Name)
	}
}

// firstUnreadWrite returns the first write to a field of v that nothing in body may read, or nil.
//
// Only v.F as the target of an assignment, of ++ or --, or of kwire.Add is a write, even if the
// pointer from kwire.Add is kept. Any other use of v.F is a read, before or after the write;
// that includes v.F.G = x. Any other use of v, such as a method call, may read every field.
func (c *checker) firstUnreadWrite(v types.Object, body *ast.BlockStmt) *ast.SelectorExpr {
	var writes []*ast.SelectorExpr
	isRead := map[string]bool{}
	for n := range ast.Preorder(body) {
		if use, ok := n.(*ast.Ident); !ok || c.info.Uses[use] != v {
			continue
		}

		field, ok := c.parent(n).(*ast.SelectorExpr)
		selectsField := ok && is[*types.Var](c.info.Uses[field.Sel])
		switch {
		case !selectsField:
			return nil
		case c.isModified(field) || c.isAddedTo(field):
			writes = append(writes, field)
		default:
			isRead[field.Sel.Name] = true
		}
	}

	for _, write := range writes {
		if !isRead[write.Sel.Name] {
			return write
		}
	}
	return nil
}
