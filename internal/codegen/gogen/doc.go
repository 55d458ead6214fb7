// Package gogen generates Go source for messages. It uses neither files nor the
// clock or the environment, so the same messages always result in the same
// source.
//
// A message passes through three stages:
//
//  1. newMessageGen (properties.go) names its structs (names.go) and analyzes
//     them: which are inside arrays, which have defaults, and so on.
//  2. A planner (plan*.go) turns the fields of each struct into steps (step.go).
//  3. A renderer (render.go) passes the steps to package templates.
//
// # Example
//
// HeartbeatRequest has versions 0 to 4, and this field:
//
//	{"name": "GroupInstanceId", "type": "string", "versions": "3+",
//	 "nullableVersions": "3+", "default": "null"}
//
// For decoding, planner.addField makes one block of it, with a guard and two steps:
//
//	block{Guard: version >= 3, Then: stringStep, Else: defaultStep}
//
// The template "decode blocks" writes the if statement. "decode string" and
// "default" fill in its branches:
//
//	if version >= 3 {
//		i = d.NullString(b, i, form, &m.GroupInstanceId, "GroupInstanceId")
//	} else {
//		m.GroupInstanceId = kwire.NullString{}
//	}
//
// For encoding, an absentStep takes the place of the defaultStep. It fails if
// the field is set.
//
// # Variables in generated code
//
// Plans and templates share these names:
//
//	m, elem  the struct: a receiver, or an element in an inlined loop
//	e, d     the codec.Encoder or codec.Decoder, which keeps the first error
//	b        the output or the input
//	i        the offset in the input, which is negative after an error
//	j, n     the index in an array, and the decoded length of that array
//	p        the bytes of a run of fixed-width fields
//	t        the tagged field that is being decoded
//	form     whether lengths are compact, in a function for both layouts
//	slabs    the allocators for nested slices; see codec.Slab
//	groups   an estimate of how many such structs remain, which sizes the slabs
//
// # Compatibility
//
// Users' overrides receive the steps. So the exported fields and methods of the
// types that templates see are released, although the types are not exported.
package gogen
