package kframe

// A level is an entry in the stack of a cursor: a part of the frame that contains the current
// step. While the cursor reads the first of three NodeEndpoints, which are a tagged array in
// a FetchResponse, the stack is:
//
//	depth  kind          steps of       count  left  after the last step
//	0      messageLevel  the message                 the cursor is done
//	1      sectionLevel  (none)         1      0     continueSection
//	2      taggedLevel   NodeEndpoints               leaveTaggedField
//	3      arrayLevel    one endpoint   3      2     continueArray
//
// Fields that a kind does not use have no meaning. Offsets refer to cursor.input, so they
// become negative when a Stream or Copy drops the bytes that they point to.
type level struct {
	kind      levelKind
	isRemoved bool // for an array: remove the current element at its end

	steps []step
	next  int // the index of the next step

	// These are set for an array or a section.
	list  *step // the step that pushed the level
	count int   // the number of elements or tagged fields
	left  int   // how many of them have not started

	// These are set for a tagged field.
	tag *tag
	end int // the offset after the field

	// These offsets say where changes apply.
	prefix int // of the count of an array or section, or the size of a tagged field
	start  int // of the current element of an array, or the number of a tagged field

	nextImplied int // for a section: where readImplied resumes in list.tags
}

type levelKind uint8

const (
	messageLevel  levelKind = iota // the bottom of the stack
	nullableLevel                  // a nullable struct; other structs need no level
	arrayLevel                     // runs its steps once for each element
	sectionLevel                   // pushes a taggedLevel for each field of the schema
	taggedLevel                    // the content of one tagged field
)

// push makes l the innermost level. The stack has room for it; see program.maxLevels.
func (c *cursor) push(l level) {
	c.depth++
	c.top = &c.levels[c.depth]
	*c.top = l
}

func (c *cursor) pop() {
	c.depth--
	c.top = &c.levels[c.depth]
}

// expectsRows reports whether more rows can follow.
func (c *cursor) expectsRows() bool {
	for i := range c.levels[:c.depth+1] {
		if c.levels[i].expectsRows() {
			return true
		}
	}
	return false
}

// expectsRows reports whether the part of l that has not started can have rows.
func (l *level) expectsRows() bool {
	switch l.kind {
	case arrayLevel:
		return l.hasRowsInRest() || hasRows(l.steps[l.next:])
	case sectionLevel:
		return l.hasRowsInRest() || hasImplied(l.list.tags[l.nextImplied:])
	}
	return hasRows(l.steps[l.next:])
}

// hasRowsInRest reports whether an array or section can have rows after its current entry.
func (l *level) hasRowsInRest() bool { return l.left > 0 && l.list.hasRows }
