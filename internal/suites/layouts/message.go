package layouts

// None is the key of a header, and the tag of a field that is not tagged.
const None = -1

// A Message describes the layouts of a request, a response or a header in a range of versions.
type Message struct {
	Name     string
	Key      int
	Versions Range
	Flexible Range
	Headers  [3]Range // indexed by the version of the header
	Fields   []*Field
}

// A Field describes a field of a message or of a struct.
type Field struct {
	Name     string
	Type     string // of the elements, if Array is set
	Array    bool
	Tag      int
	Versions Range
	Null     Range
	Classic  Range
	Fields   []*Field
}

// zeros has the zero value of each type other than struct.
var zeros = map[string]any{
	"bool":    false,
	"int8":    int8(0),
	"int16":   int16(0),
	"uint16":  uint16(0),
	"int32":   int32(0),
	"uint32":  uint32(0),
	"int64":   int64(0),
	"float64": float64(0),
	"uuid":    [16]byte{},
	"string":  "",
	"bytes":   []byte{},
	"records": []byte{},
}

// HasLength reports whether the bytes of the field start with a length.
func (f *Field) HasLength() bool {
	return f.Array || f.Type == "string" || f.Type == "bytes" || f.Type == "records"
}

// At returns the layout of one version: m without the fields and attributes of other versions.
func (m *Message) At(version int) *Message {
	layout := &Message{
		Name:     m.Name,
		Key:      m.Key,
		Versions: m.Versions.at(version),
		Flexible: m.Flexible.at(version),
		Fields:   fieldsAt(m.Fields, version),
	}
	for i, r := range m.Headers {
		layout.Headers[i] = r.at(version)
	}
	return layout
}

func fieldsAt(fields []*Field, version int) []*Field {
	var list []*Field
	for _, f := range fields {
		if !f.Versions.Has(version) {
			continue
		}

		clipped := *f
		clipped.Versions = Only(version)
		clipped.Null = f.Null.at(version)
		clipped.Classic = f.Classic.at(version)
		clipped.Fields = fieldsAt(f.Fields, version)
		list = append(list, &clipped)
	}
	return list
}

// A Range has the versions from From up to, but not including, Below. The zero Range is empty.
type Range struct{ From, Below int }

// Only returns the range with one version.
func Only(version int) Range { return Range{version, version + 1} }

// Empty reports whether r has no versions.
func (r Range) Empty() bool { return r == Range{} }

// Has reports whether version is in r.
func (r Range) Has(version int) bool { return r.From <= version && version < r.Below }

func (r Range) covers(other Range) bool { return r.From <= other.From && other.Below <= r.Below }

// at returns the intersection of r and one version.
func (r Range) at(version int) Range {
	if !r.Has(version) {
		return Range{}
	}
	return Only(version)
}
