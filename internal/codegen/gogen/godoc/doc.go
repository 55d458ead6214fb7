// Package godoc writes the doc comments of generated structs, fields and constructors.
// For this field of a message with versions 0 to 4:
//
//	{"name": "Rack", "type": "string", "versions": "3+", "nullableVersions": "3+",
//	 "default": "null", "about": "The rack of the member."}
//
// [Writer.Field] returns:
//
//	// The rack of the member.
//	//
//	// Versions 3+, can be null, default null.
//
// A comment combines the text of the schema, what follows from its keys (godoc.go), and notes on
// Kafka's own fields (kafkanotes.go). comment.go formats it so that gofmt and linters leave it
// alone. The comments of other declarations, such as Encode, are in package templates.
// Those of the Find methods are partly in gogen itself.
//
// Comments do not depend on the plan of the codec, except through [Options.Omits].
package godoc
