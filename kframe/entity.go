package kframe

import (
	"slices"

	"github.com/kgen-go/kgen/internal/text/schemafacts"
	"github.com/kgen-go/kgen/kreflect"
)

// This file finds the nodes of an Entity selection; selector.go defines the terms. Each
// field with the entity gets a node of its own. For TopicName in a FetchRequest v12, those
// are Topics.Topic and ForgottenTopicsData.Topic.
//
// No schema declares TopicResource. It selects a ResourceName if the ResourceType beside it
// says that it is a topic. Only the frame tells, so such a node reads both fields.

// entityNodes returns a node for each field of the version that has the entity.
func entityNodes(m *kreflect.Message, version int16, entity kreflect.Entity, c *column) (nodes []*node) {
	var visit func(s *kreflect.Struct, path []*kreflect.Field)
	visit = func(s *kreflect.Struct, path []*kreflect.Field) {
		for _, f := range s.Fields {
			if !f.Versions.Contains(version) {
				continue
			}

			var n *node
			switch {
			case f.Struct != nil:
				visit(f.Struct, append(slices.Clip(path), f))
			case entity == kreflect.TopicResource:
				n = resourceNode(s, path, f, c)
			case entity == f.Entity:
				n = valueNode(path, f, c)
			}
			if n != nil {
				nodes = append(nodes, n)
			}
		}
	}

	visit(m.Body, nil)
	return nodes
}

// valueNode returns a node that reads f, a field of the struct at path, into c. It returns
// nil if c cannot hold the values, because a custom schema uses the entity for another type.
func valueNode(path []*kreflect.Field, f *kreflect.Field, c *column) *node {
	const isValue = true
	b, err := newBinding(c, f, len(path), isValue)
	if err != nil {
		return nil
	}

	n := &node{path: path, bindings: []*binding{b}}
	if f.Array {
		n.array = f
	}
	return n
}

// resourceNode is like valueNode, but also reads the type of the resource from s, the
// struct at path. It returns nil if f is not the name of a resource.
func resourceNode(s *kreflect.Struct, path []*kreflect.Field, f *kreflect.Field, c *column) *node {
	typeField := resourceType(s, f)
	if typeField == nil {
		return nil
	}
	n := valueNode(path, f, c)
	if n == nil {
		return nil
	}

	n.isResource = true
	n.bindings = append(n.bindings, &binding{
		column:  &resourceColumn,
		field:   typeField,
		nesting: len(path),
		storage: integer1,
	})
	return n
}

// resourceType returns the field with the type of the resource whose name is in f.
// It is nil if f is not the name of a resource.
func resourceType(s *kreflect.Struct, f *kreflect.Field) *kreflect.Field {
	name, isResourceName := schemafacts.ResourceTypeField(f.GoName, f.Type())
	if !isResourceName {
		return nil
	}
	for _, t := range s.Fields {
		if t.GoName == name && t.Kind == kreflect.Int8 && !t.Array {
			return t
		}
	}
	return nil
}
