package kframe

import "github.com/kgen-go/kgen/kwire"

// A selection is compiled into a program for each message and version, and a cursor runs
// that program on a frame. Take this selection:
//
//	type deletion struct {
//		Name   string // of the topic
//		Offset int64
//	}
//
//	Fields[deletion](&kafka.DeleteRecordsRequest{}, "Topics.Partitions")
//
// Its result is a table with a row for each partition, and the columns Name and Offset.
// The place that the rows come from, Topics.Partitions, is a node; Entity and Join can
// give a program several. A binding connects a column to a field of the message.
//
// These are the steps for version 0. Indented steps are the body of an array.
//
//	on the wire                    skip  kind            binding  level
//	key, version, ID, client ID    8     length16                 0
//	Topics                               classicArray             0
//	  Name                                 length16      Name     1
//	  Partitions                           classicArray           1
//	    PartitionIndex, Offset     4         fixed       Offset   2
//	                                         rowEnd               2
//	TimeoutMs                      (no step, because no row follows)
//
// The cursor has a stack with a level for each array that it is in, and stops at each
// rowEnd. It reuses one row for each node, so a topic's Name is still there for its
// second partition.

// A program lists the steps to find all rows in one version of a message.
type program struct {
	target
	info        kwire.Info
	steps       []step
	nodes       []*node
	maxLevels   int // the size of a cursor's stack
	numBindings int // of all nodes

	// defaults are the bindings whose fields the version does not have.
	defaults []*binding
	// hasParts is set if the version can have values in embedded messages; see Inside.
	hasParts bool
	// direct is set if First can read the only value without a cursor.
	direct *binding
}

// A step skips a fixed number of bytes. Then it reads a value, a length or a count.
type step struct {
	skip     int
	kind     kind
	width    int        // of the value, or of each element after a length
	bindings []*binding // they get the value
	node     int        // index into program.nodes, for rowEnd
	body     []step     // of an element or an optional struct
	tags     []tag      // that lead to rows or have a binding, sorted by number
	checked  []tag      // the other tags of the schema, which are read only to check their sizes

	hasRows          bool // the step is or contains a rowEnd
	hasEmptyElements bool // the elements occupy no bytes
	hasImplied       bool // one of tags has a stand-in
}

// A tag is a tagged field that the program reads.
type tag struct {
	number   int
	steps    []step     // for its content
	bindings []*binding // they get its value; nil for a struct or an array

	// omitted is the content for which encoders omit the field. It is empty if they never do.
	omitted encodedDefault
	// standIn is read instead of a struct that the frame omits; see standin.go.
	standIn []byte
}

// A kind says what a step reads.
type kind uint8

const (
	fixed        kind = iota // a value of a fixed width, or no value
	length16                 // a length of two bytes
	length32                 // a length of four bytes
	compact                  // a varint with the length plus one
	nullable                 // a byte that says whether a struct follows
	taggedNull               // the same in a tagged field, which encodes null differently
	classicArray             // a count like length32, with elements that have steps
	compactArray             // a count like compact, with elements that have steps
	section                  // the tagged fields at the end of a struct, after their count
	rowEnd                   // a row is complete
)
