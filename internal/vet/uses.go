package vet

import (
	"cmp"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"sort"
	"strings"
)

// An accessPath identifies a variable, field or element, such as req.Topics[i]. It does not
// distinguish p from *p, so that kwire.Add(p) matches append(*p, x).
type accessPath struct {
	root types.Object
	text string
}

// pathOf returns the access path of e, which may be nil.
func (x *syntaxIndex) pathOf(e ast.Expr) accessPath {
	if e == nil {
		return accessPath{}
	}
	return accessPath{x.object(first[*ast.Ident](e)), strings.TrimPrefix(types.ExprString(e), "*")}
}

// isSame reports whether a and b name the same variable, field or element.
func (x *syntaxIndex) isSame(a, b ast.Expr) bool {
	if a == nil || b == nil {
		return false
	}
	return !hasCall(a) && x.pathOf(a) == x.pathOf(b)
}

// hasCall reports whether e contains a call, so that its value may differ each time.
func hasCall(e ast.Expr) bool { return first[*ast.CallExpr](e) != nil }

// partsOf returns e and the paths that it depends on, as req.Topics[i] does on req and i.
func (x *syntaxIndex) partsOf(e ast.Expr) (parts []accessPath) {
	for _, part := range expressions(e) {
		if !hasCall(part) {
			parts = append(parts, x.pathOf(part))
		}
	}
	return parts
}

// A useIndex lists the uses of each access path in one function, without the function literals
// in it. It lets the stale rule check a call of kwire.Add without scanning the function.
type useIndex struct {
	*syntaxIndex
	definitions map[types.Object]exprList // the variable itself is declared or modified
	changes     map[accessPath]exprList   // the path is declared or modified, except by an append
	appends     map[accessPath]exprList   // list in "list = append(list, x)"
	writes      map[accessPath]exprList   // p in "p.Name = x"
	stores      map[accessPath]exprList   // p in "m[key] = p"
	lookups     map[accessPath]exprList   // p in "p = m[key]"
	elements    map[accessPath]exprList   // m[key], by m
	unaryExprs  map[*structType]exprList  // such as &list[i] and &T{}, by type
	growths     blockIndex
	assignments blockIndex // includes the choices that count as assignments

	assignedIn     map[ast.Node]map[accessPath]certainty // by block; see markAssigned
	alwaysLeaves   map[ast.Stmt]bool                     // the choices whose branches all leave
	partialChoices map[pathInChoice]choice               // see stalechoice.go
}

// usesAround returns the index of the innermost function around n.
func (c *checker) usesAround(n ast.Node) *useIndex {
	body := c.functionBody(n)
	if c.uses[body] == nil {
		c.uses[body] = c.indexUses(body)
	}
	return c.uses[body]
}

func (x *syntaxIndex) indexUses(body ast.Node) *useIndex {
	u := &useIndex{
		syntaxIndex: x,
		definitions: map[types.Object]exprList{},
		changes:     map[accessPath]exprList{},
		appends:     map[accessPath]exprList{},
		writes:      map[accessPath]exprList{},
		stores:      map[accessPath]exprList{},
		lookups:     map[accessPath]exprList{},
		elements:    map[accessPath]exprList{},
		unaryExprs:  map[*structType]exprList{},
		growths:     blockIndex{},
		assignments: blockIndex{},

		assignedIn:     map[ast.Node]map[accessPath]certainty{},
		alwaysLeaves:   map[ast.Stmt]bool{},
		partialChoices: map[pathInChoice]choice{},
	}

	for _, e := range expressions(body) {
		u.addChange(e)
		u.addUse(e)
	}

	// A choice builds on the assignments and the choices inside it.
	for _, c := range x.choicesIn(body) {
		u.addChoice(c)
	}

	for _, index := range []blockIndex{u.growths, u.assignments} {
		for _, nodes := range index {
			slices.SortFunc(nodes, func(a, b ast.Node) int { return cmp.Compare(a.End(), b.End()) })
		}
	}
	return u
}

// addChange adds e if it is declared or modified.
func (u *useIndex) addChange(e ast.Expr) {
	name, isName := e.(*ast.Ident)
	if u.info.Defs[name] == nil && !u.isModified(e) {
		return
	}

	path := u.pathOf(e)
	if isName {
		insert(u.definitions, path.root, e)
	}

	if u.isAppendedTo(e) {
		insert(u.appends, path, e)
		insert(u.growths, pathInBlock{path, u.block(e)}, ast.Node(e))
		return
	}

	insert(u.changes, path, e)
	isLookup := u.mapOf(u.assignedValue(e)) != nil
	if isLookup {
		insert(u.lookups, path, e)
	}

	if !u.isAssigned(e) {
		return
	}
	insert(u.assignments, pathInBlock{path, u.block(e)}, ast.Node(e))
	if !isLookup {
		u.markAssigned(u.block(e), path, alwaysAssigns)
	}
}

func (u *useIndex) addUse(e ast.Expr) {
	if list := u.listAddedTo(e); list != nil {
		insert(u.growths, pathInBlock{u.pathOf(list), u.block(e)}, ast.Node(e))
	}
	if u.isWrittenThrough(e) {
		insert(u.writes, u.pathOf(e), e)
	}
	if is[*ast.Ident](e) && u.mapOf(u.assignedTo(e)) != nil {
		insert(u.stores, u.pathOf(e), e)
	}
	if m := u.mapOf(e); m != nil {
		insert(u.elements, u.pathOf(m), e)
	}
	if is[*ast.UnaryExpr](e) {
		insert(u.unaryExprs, u.structOf(u.info.TypeOf(e)), e)
	}
}

func insert[K comparable, L ~[]E, E any](index map[K]L, key K, element E) {
	index[key] = append(index[key], element)
}

// nextChange returns the position of the first change in [from, to) to target or to a path
// that it depends on, or else to. An append to target itself is not a change.
func (u *useIndex) nextChange(target ast.Expr, from, to token.Pos) token.Pos {
	whole := u.pathOf(target)
	for _, part := range u.partsOf(target) {
		to = u.changes[part].next(from, to)
		if part != whole {
			to = u.appends[part].next(from, to)
		}
	}
	return to
}

// changesIn reports whether nextChange finds a change to target in n.
func (u *useIndex) changesIn(n ast.Node, target ast.Expr) bool {
	return u.changesBetween(target, n.Pos(), n.End())
}

// changesBetween reports whether nextChange finds a change to target in [from, to).
func (u *useIndex) changesBetween(target ast.Expr, from, to token.Pos) bool {
	return u.nextChange(target, from, to) < to
}

// An exprList holds expressions in source order.
type exprList []ast.Expr

// between returns the expressions that start in [from, to).
func (list exprList) between(from, to token.Pos) exprList {
	search := func(pos token.Pos) int {
		return sort.Search(len(list), func(i int) bool { return list[i].Pos() >= pos })
	}
	return list[search(from):search(max(from, to))]
}

// next returns the position of the first expression in [from, to), or else to.
func (list exprList) next(from, to token.Pos) token.Pos {
	if found := list.between(from, to); len(found) > 0 {
		return found[0].Pos()
	}
	return to
}

// A blockIndex lists the nodes that affect a path by their innermost block, sorted by their end.
type blockIndex map[pathInBlock][]ast.Node

type pathInBlock struct {
	path  accessPath
	block ast.Node
}

// firstBefore returns the first node for path that ends after from and before use, in a
// block around use. It returns nil if there is none.
func (u *useIndex) firstBefore(index blockIndex, path accessPath, from token.Pos, use ast.Node) (found ast.Node) {
	for block := u.block(use); block != nil; block = u.block(block) {
		nodes := index[pathInBlock{path, block}]
		i := sort.Search(len(nodes), func(i int) bool { return nodes[i].End() > from })
		if i < len(nodes) && nodes[i].End() <= use.Pos() {
			found = nodes[i]
		}
		if block.Pos() <= from {
			break
		}
	}
	return found
}

// isAppendedTo reports whether e is the left side of "list = append(list, x)".
func (x *syntaxIndex) isAppendedTo(e ast.Expr) bool {
	call, ok := x.assignedValue(e).(*ast.CallExpr)
	if !ok || x.builtin(call) != "append" {
		return false
	}
	return x.isSame(call.Args[0], e)
}

// mapOf returns m if e is m[key] and m is a map, or nil.
func (x *syntaxIndex) mapOf(e ast.Expr) ast.Expr {
	if index, ok := e.(*ast.IndexExpr); ok && is[*types.Map](underlying(x.info.TypeOf(index.X))) {
		return index.X
	}
	return nil
}
