package randomschema

// scope describes the struct for which fields are generated.
type scope struct {
	current versions // the versions in which the struct can appear
	count   int      // number of fields
	common  []*structure
	// canDeclare is set if fields can declare structs. Fields of common structs
	// cannot.
	canDeclare bool
	// element is set if the struct is the element of an array. Then it can have
	// map keys.
	element bool
	depth   int
}

func (g *generator) fields(s scope) []*field {
	var list, tagged []*field
	taken := map[string]bool{}
	for range s.count {
		f := g.field(s)
		f.name = g.fieldName(taken)
		list = append(list, f)
		if f.tagged != nil {
			tagged = append(tagged, f)
		}
	}

	for i, n := range g.Perm(len(tagged)) {
		tagged[i].tag = n
	}

	if s.element && g.one(2) {
		g.mapKey(list)
	}
	return list
}

// mapKey marks up to two fields as map keys.
func (g *generator) mapKey(list []*field) {
	marked := 0
	for _, f := range list {
		plain := f.tagged == nil && f.isScalar()
		if plain && marked < 2 && !g.one(3) {
			f.mapKey = true
			marked++
		}
	}
}

var scalars = []string{
	"bool", "int8", "int16", "uint16", "int32", "uint32", "int64", "float64",
	"uuid", "string", "bytes",
}

func (g *generator) field(s scope) *field {
	f := &field{}
	v := g.randomOverlapping(s.current)
	if g.one(100) { // never encoded
		v = versions{g.m.valid.high + 1, open}
	}
	f.versions = &v
	g.choose(f, s)

	// For a field that declares a struct, choose has already decided about a tag.
	canTag := f.inline == nil && f.typ != "records" && !g.m.flexible.empty()
	if canTag && g.one(3) {
		g.tag(f, s)
	}
	if nullableType(f) && !g.one(3) {
		g.nullable(f)
	}
	if f.isStringOrBytes() && g.one(8) {
		g.ownFlexible(f)
	}

	g.details(f)
	g.chooseDefault(f, s.canDeclare && s.depth == 0)
	return f
}

// choose chooses the type of the field.
func (g *generator) choose(f *field, s scope) {
	f.array = g.one(4)

	// Structs are more frequent than any single scalar type. The field must be able to
	// appear in a version of its struct.
	current := f.versions.intersect(s.current)
	roomForStruct := s.canDeclare && s.depth < 3 && g.structs > 0
	switch n := g.IntN(10); {
	case n < 2 && len(s.common) > 0:
		c := pick(g, s.common...)
		// The struct must exist in all versions of the field.
		if both := f.versions.intersect(c.versions); !both.intersect(s.current).empty() {
			if !c.versions.containsAll(current) || g.one(2) {
				f.versions = &both
			}
			f.typ, f.common = c.name, c
			return
		}

	case n < 4 && roomForStruct && !current.empty():
		g.structs--
		f.typ = g.structName()
		f.array = g.one(2)

		// Decide about a tag first, because it can extend the versions.
		if !g.m.flexible.empty() && g.one(3) {
			g.tag(f, s)
		}

		count := g.IntN(5)
		if count == 0 && !g.one(4) {
			count = 1
		}
		f.inline = &structure{name: f.typ, versions: *f.versions}
		f.inline.fields = g.fields(scope{
			current:    f.versions.intersect(s.current),
			count:      count,
			common:     s.common,
			canDeclare: true,
			element:    f.array,
			depth:      s.depth + 1,
		})
		return

	case n == 4 && g.one(3):
		f.typ, f.array = "records", false
		return
	}

	f.typ = pick(g, scalars...)
	// Kafka's generator creates invalid Java for arrays of bytes.
	if f.array && f.typ == "bytes" && !g.one(10) {
		f.typ = "string"
	}
}

// tag makes the field a tagged field, in all of its versions or only in newer
// ones.
func (g *generator) tag(f *field, s scope) {
	v := versions{f.versions.low, open}
	if g.one(3) {
		v.low = max(v.low, g.m.flexible.low)
	}
	if v.intersect(s.current).empty() {
		v.low = s.current.low
	}

	if f.common != nil && !f.common.versions.containsAll(v.intersect(s.current)) {
		return
	}

	t := versions{max(v.low, g.m.flexible.low), open}
	if g.one(4) {
		t.low += g.IntN(3)
	}
	f.versions, f.tagged = &v, &t
}

func nullableType(f *field) bool {
	return !f.isScalar() || f.isStringOrBytes()
}

// isScalar reports whether f is a single value, and not an array, a struct or records.
func (f *field) isScalar() bool {
	isStruct := f.inline != nil || f.common != nil
	return !f.array && !isStruct && f.typ != "records"
}

// isStringOrBytes reports whether f is a string or bytes, and not an array of them.
func (f *field) isStringOrBytes() bool {
	return !f.array && (f.typ == "string" || f.typ == "bytes")
}

// nullable makes the field nullable in all or some versions.
func (g *generator) nullable(f *field) {
	n := pick(g, *f.versions, versions{0, open}, g.randomOverlapping(*f.versions), g.randomOverlapping(*f.versions))
	// A tagged field must be nullable in all tagged versions or in none.
	if f.tagged != nil {
		if both := n.intersect(*f.tagged); !both.empty() && both != *f.tagged {
			return
		}
	}
	f.nullable = &n
}

// ownFlexible sets flexible versions for the field itself, like the client ID of
// request headers.
func (g *generator) ownFlexible(f *field) {
	v := none
	switch {
	case f.tagged != nil:
		v = versions{g.m.flexible.low + g.IntN(f.tagged.low-g.m.flexible.low+1), open}
	case !g.m.flexible.empty() && g.one(2):
		low := g.m.flexible.low + g.IntN(3)
		v = versions{low, pick(g, low+g.IntN(3), open)}
	}
	f.flexible = &v
}

var entities = map[string][]string{
	"string": {"transactionalId", "groupId", "topicName", "unknown"},
	"int64":  {"producerId"},
	"int32":  {"brokerId"},
}

// details sets properties that do not affect the encoding.
func (g *generator) details(f *field) {
	f.ignorable = g.one(2)
	f.zeroCopy = f.typ == "bytes" && !f.array && g.one(4)
	if f.zeroCopy && f.tagged != nil && !g.one(10) {
		f.zeroCopy = false // Kafka's generator creates invalid Java for these
	}

	if list := entities[f.typ]; list != nil && g.one(6) {
		f.entity = pick(g, list...)
	}

	switch g.IntN(4) {
	case 0:
		f.about = "The " + pick(g, fieldWords...) + ", or -1."
	case 1:
		f.about = g.text()
	}

	// Some schemas omit versions that are the same as taggedVersions.
	canOmitVersions := f.tagged != nil && f.inline == nil && *f.tagged == *f.versions
	if canOmitVersions && g.one(2) {
		f.versions = nil
	}
}
