package gogen

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/iancoleman/strcase"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/schema"
)

// This file chooses all Go names in generated code. The names in a message only
// depend on its own schema, so adding or removing other schemas never changes
// them. If names clash, kgen reports that instead of renaming anything.

// reserved lists the exported methods and fields that kgen adds to structs. If
// a schema field has one of these names, its Go name gets an underscore at the
// end. That cannot cause another clash, because schema names only have letters
// and digits.
var reserved = []string{
	"Decode", "DecodePrefix", "DecodeWith", "Encode", "EncodeBuffers", "EncodedSize",
	"Info", "NewResponse", "SchemaFacts", "SetDefaults",
	"UnknownTags",
}

// fieldName returns the Go name of a schema field. Only the first letter
// changes, to upper case, so that the same name can be found in Java, Wireshark
// and the documentation of Kafka.
func fieldName(name string) string {
	name = upperFirst(name)
	if slices.Contains(reserved, name) {
		return name + "_"
	}
	return name
}

// getterName returns the name of the method that reads the pointer field f of s.
// If the schema has a field of this name, the method gets an underscore at the
// end.
func getterName(s *model.Struct, f *model.Field) string {
	name := "Get" + fieldName(f.Name)
	if slices.ContainsFunc(liveFields(s), func(other *model.Field) bool { return fieldName(other.Name) == name }) {
		return name + "_"
	}
	return name
}

// messageName returns the Go name of a message.
func messageName(m *model.Message) string { return upperFirst(m.Name) }

// infoName returns the name of the variable with the kwire.Info of a message.
func infoName(m *model.Message) string { return lowerFirst(m.Name) + "Info" }

// slabsName returns the name of the type for the slabs of a message.
func slabsName(m *model.Message) string { return lowerFirst(m.Name) + "Slabs" }

// structName returns the Go name of a struct in a message, which consists of
// both names. If the name of the struct starts with that of the message or API,
// this prefix is not repeated: FetchTopic in FetchRequest becomes
// FetchRequestTopic.
func structName(message, name string) string {
	api := strings.TrimSuffix(strings.TrimSuffix(message, "Request"), "Response")
	for _, prefix := range []string{message, api} {
		if rest, found := strings.CutPrefix(name, prefix); found && startsWord(rest) {
			return message + rest
		}
	}
	return message + name
}

func startsWord(s string) bool {
	return s != "" && (unicode.IsUpper(rune(s[0])) || unicode.IsDigit(rune(s[0])))
}

// fileName returns the name of a message's Go file: the name of the message in
// snake case. It adds a suffix to names that the go command treats differently,
// such as x_test.go and x_linux.go, and to names that Windows reserves.
func fileName(message string) string {
	name := strcase.ToSnake(message)
	last := name[strings.LastIndexByte(name, '_')+1:]
	if last == "test" || slices.Contains(platforms, last) || slices.Contains(windowsDevices, name) {
		name += "_msg"
	}
	return name + ".go"
}

// windowsDevices lists the file names that Windows reserves and that modules
// therefore cannot contain. COM1 and LPT1 become com_1 and lpt_1, which are safe.
var windowsDevices = []string{"aux", "con", "nul", "prn"}

// platforms lists the operating systems and architectures that have a special
// meaning at the end of a file name.
var platforms = strings.Fields(`
	aix android darwin dragonfly freebsd hurd illumos ios js linux nacl netbsd openbsd plan9 solaris wasip1 windows zos
	386 amd64 amd64p32 arm arm64 arm64be armbe loong64 mips mips64 mips64le mips64p32 mips64p32le mipsle
	ppc ppc64 ppc64le riscv riscv64 s390 s390x sparc sparc64 wasm`)

// lowerFirst makes a name unexported. It only changes the first letter, so that
// different names stay different.
func lowerFirst(name string) string {
	return strings.ToLower(name[:1]) + name[1:]
}

func upperFirst(name string) string {
	return strings.ToUpper(name[:1]) + name[1:]
}

// StructName returns the Go name of a struct in a message, given their schema
// names. If structure is empty or the name of the message, it returns the name
// of the message's own Go type.
func StructName(message, structure string) string {
	message = upperFirst(message)
	if structure == "" || upperFirst(structure) == message {
		return message
	}
	return structName(message, structure)
}

// FieldName returns the Go name of a field, given its schema name.
func FieldName(name string) string { return fieldName(name) }

// Names returns the Go names in the generated code of a message. Programs that
// generate more code for the message need them.
type Names struct{ g *messageGen }

// NamesOf returns the names for m, which must have a valid version.
func NamesOf(m *model.Message) Names { return Names{newMessageGen(m, Options{})} }

// Struct returns the name of a struct of the message, or of its body.
func (n Names) Struct(s *model.Struct) string { return n.g.structNames[s] }

// Field returns the name of a field.
func (n Names) Field(f *model.Field) string { return fieldName(f.Name) }

// Type returns the Go type of a field, which must exist in a valid version.
func (n Names) Type(f *model.Field) string { return n.g.goType(f) }

// File returns the name of the message's file, without ".go".
func (n Names) File() string {
	name := fileName(n.g.m.Name)
	return name[:len(name)-len(".go")]
}

// CheckNames returns the diagnostics of [Generate]: Go names that are declared
// twice in the package, and files with the same name.
func CheckNames(set *model.Set) []schema.Diagnostic {
	type declaration struct {
		message *model.Message
		pos     schema.Pos
		owner   string
	}
	first := map[string]declaration{}
	for _, name := range registryNames {
		first[name] = declaration{owner: "registry.go"}
	}

	var diagnostics []schema.Diagnostic
	declare := func(name string, d declaration) (isNew bool) {
		before, found := first[name]
		if !found {
			first[name] = d
			return true
		}

		f := schema.Diagnostic{
			Path:    d.message.Path,
			Pos:     d.pos,
			Rule:    "go-name-clash",
			Message: fmt.Sprintf("Go name %s of %s is already used by %s", name, d.owner, before.owner),
		}
		if before.message != nil {
			f.Also = &schema.Related{Path: before.message.Path, Pos: before.pos, Note: "declared"}
		}
		diagnostics = append(diagnostics, f)
		return false
	}

	// Each type has a constructor. If the type clashes, that is not reported
	// too.
	declareType := func(name string, d declaration) {
		if declare(name, d) {
			declare("New"+name, d)
		}
	}

	files := map[string]declaration{
		"registry.go": {owner: "the registry"},
		factsFileName: {owner: "the schema metadata"},
		"doc.go":      {owner: "the package documentation"},
	}

	for _, m := range set.Messages {
		if m.Valid.Empty() {
			continue
		}

		d := declaration{m, m.Pos, "message " + m.Name}
		declareType(messageName(m), d)
		if m.Type == model.Request {
			declare("Key"+m.APIName(), declaration{m, m.Pos, "the API key of " + m.Name})
		}
		for _, s := range m.Structs {
			declareType(structName(messageName(m), s.Name), declaration{m, s.Pos, "struct " + s.Name + " of " + m.Name})
		}

		file := strings.ToLower(fileName(m.Name))
		if before, found := files[file]; found {
			diagnostics = append(diagnostics, schema.Diagnostic{
				Path:    m.Path,
				Pos:     m.Pos,
				Rule:    "go-file-clash",
				Message: fmt.Sprintf("file %s of %s is already used by %s", file, d.owner, before.owner),
			})
		}
		files[file] = d
	}
	return schema.SortDiagnostics(diagnostics)
}
