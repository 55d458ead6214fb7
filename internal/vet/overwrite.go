package vet

import (
	"go/ast"
	"go/types"
	"slices"
)

// This file decides whether a new struct is only a placeholder that another value replaces.
// Each assignment of a whole struct is an overwritten event at the node of its left side, and
// e.source is the node of its right side. But not every such event replaces the struct:
//
//	p := pending() // returns the struct
//	p = other      // A: replaces it
//	list[i] = p    // B: stores it
//	list[j] = next // C: may well be another element
//
// The flow graph has one node for all elements of a list, so the struct reaches all three:
//
//	allocation site -> pending() -> p -> list
//	                                A    B, C
//
// So vet cuts the graph at the store, between p and list. Before the cut, any new value replaces
// the struct. Beyond it, a new value counts only if it has its defaults.

// isOverwritten reports whether another value may replace v.
func (c *checker) isOverwritten(v *allocSite) bool {
	if c.isReplacedAtOnce(v.expr) {
		return true
	}

	holders := c.holdersOf(v)
	beforeStore := c.eventsUntilStored(v)

	return v.possible.has(overwritten, func(e event) bool {
		switch {
		case contains(e.at, v.expr) || slices.Contains(holders, e.source):
			return false // v is the new value
		case !c.mayBe(e.typ, v.typ):
			return false // a struct of another type, which shares the node
		case slices.Contains(beforeStore, e):
			return true // like A
		case slices.Contains(v.direct, e):
			return true // v clearly gets there, through no return or alias, so the cut does not apply
		default:
			return c.mayHaveDefaults(e.source, v.typ) // like C
		}
	})
}

// mayHaveDefaults reports whether the s in n may have been given its defaults, under any name.
func (c *checker) mayHaveDefaults(n *node, s *structType) bool {
	return c.aliasEvents(n, s).has(defaulted, c.operandIs(s))
}

// holdersOf returns the nodes that first hold v: that of p in "var p T" or "p := T{}".
func (c *checker) holdersOf(v *allocSite) []*node {
	site := c.nodeOf(v.expr)
	if is[*ast.Ident](v.expr) {
		return []*node{site}
	}
	return site.directEdges
}

// eventsUntilStored returns the possible events of v before the cut: A in the example.
func (c *checker) eventsUntilStored(v *allocSite) eventList {
	isRightSide := rightSidesOf(v.possible)
	isCut := func(n *node) bool { return c.holdsOnly(n, v) && isRightSide[n] }

	reached := c.reach([]*node{v.node}, v.typ, func(n *node) []*node {
		if isCut(n) {
			return nil
		}
		return n.successors()
	})

	// Another route may have led around the cut to list. Even then, leave out B itself.
	isReached := map[*node]bool{}
	for _, n := range reached {
		isReached[n] = true
	}
	storesV := func(e event) bool { return isReached[e.source] && isCut(e.source) }
	return slices.DeleteFunc(eventsOf(reached), storesV)
}

// rightSidesOf returns the nodes whose values overwrite something: other, p and next in the example.
func rightSidesOf(events eventList) map[*node]bool {
	nodes := map[*node]bool{}
	for _, e := range events {
		if e.kind == overwritten {
			nodes[e.source] = true
		}
	}
	return nodes
}

// holdsOnly reports whether n, a node that v reaches, stands for one struct or for the results
// of a call. A list, or a field of the user's struct, shares its node with other values, so an
// assignment from that node need not store v.
func (c *checker) holdsOnly(n *node, v *allocSite) bool {
	isValueOrResults := c.structOf(n.typ) == v.typ || is[*types.Tuple](n.typ)
	return isValueOrResults && v.wrapper == ""
}
