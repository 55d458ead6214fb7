package randomschema

import "strings"

// Names consist of these words. Many of them also occur in generated code, as
// local variables, packages, methods or keywords, or contain such a word. They
// must not cause conflicts.
var messageWords = []string{
	"Lamp", "Terrain", "Preferred", "Kwire", "N", "Err", "Encode", "lamp", "Key", "New", "Info", "Binary", "Http2URL",
}

// messageEndings includes endings that have a meaning for the go command at the
// end of a file name.
var messageEndings = []string{"", "", "", "Data", "Value", "Test", "Linux", "Arm64", "Slabs", "Info"}

var structWords = []string{
	"Part", "Topic", "Entry", "Error", "Err", "Slab", "Defaults", "N", "Elem", "Request", "Kwire", "X1",
}

var fieldWords = strings.Fields(`
	Id Count Offset Topic Name Host Port Rack Epoch Leader Partition Metadata Group State Total Limit
	PreferredReplica Terrain Deferred Overridden Interrupt Mirror Err err Error Errors N n I J P B M D Src Dst Elem List
	Version Flags Present Tag Tags Scratch Slabs Length Cap Math Binary Kwire Codec Fmt Bytes Slices Errno
	Encode Decode DecodeIn DecodeWith DecodePrefix EncodeBuffers EncodedSize Info SetDefaults UnknownTags
	Type Func Range Map Chan Select Defer Go Var Struct Fallthrough Len Append Nil Any String Int32 Uint8 Float64 Bool
	lowerCase clusterId URL IPv4 A1 X2Y`)

// rareFieldWords contains keywords of Java and names in Kafka's generated
// classes. They cause conflicts in Kafka's generator.
var rareFieldWords = strings.Fields(`
	Default Class Package Switch Int
	HashCode ApiKey Duplicate ToString UnknownTaggedFields`)

// codeTexts contains names that generated code declares or imports.
var codeTexts = []string{"let n = 3", "see math.Pi and binary.x", "err != nil"}

// oddTexts contains defaults and descriptions that look like code, or like the
// end of a string or comment.
var oddTexts = []string{
	"kwire.NullString", "return i, nil", "%d %s %!", "{{.Name}}",
	" ", " both ends ", "a  b", "*/ /* //", "// not a comment",
	"ä€😀試験", "e\u0301 combining", "100% `true`",
	"-1", "0x10", "null ", "it's", "<b>&amp;</b>",
	"a very long text, " + strings.Repeat("which continues for a while, ", 20) + "and ends",
}

// rareTexts contains characters that Kafka's generator does not escape, so that
// its Java does not compile, and some that are invalid in Go source.
var rareTexts = []string{
	`say "hello"`,
	`back\slash \n`,
	"two\nlines",
	"tab\there",
	"a\u0000b",
	"\ufeffmark",
	"right \u202e to left",
	"\u001b[31mred",
	"line\u2028separator",
	"bell\u0007",
}

// text returns one of the texts above.
func (g *generator) text() string {
	if g.one(25) {
		return pick(g, rareTexts...)
	}
	if g.one(4) {
		return pick(g, codeTexts...)
	}
	return pick(g, oddTexts...)
}

// fieldName returns a name that differs from all taken ones in more than case.
func (g *generator) fieldName(taken map[string]bool) string {
	for {
		name := pick(g, fieldWords...)
		if g.one(150) {
			name = pick(g, rareFieldWords...)
		}
		if key := strings.ToLower(name); !taken[key] {
			taken[key] = true
			return name
		}
	}
}

// structName returns a name that is unique in the message. Some start with the
// name of the message, which their Go types must not repeat.
func (g *generator) structName() string {
	g.names++
	name := pick(g, structWords...) + string(rune('A'+g.names-1))
	if g.one(8) {
		name = strings.ToUpper(g.m.name[:1]) + g.m.name[1:] + name
	}
	return name
}
