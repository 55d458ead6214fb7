// Generate creates values.go with the types and constants of package kenum. It reads
// values.json and writes values.go in the working directory.
package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"go/format"
	"log"
	"os"
	"slices"
	"strings"

	"github.com/iancoleman/strcase"
)

// An enum is an entry of values.json. It has either Values or Words.
type enum struct {
	Name   string           // the Go type
	Type   string           // the type of the fields
	About  string           // the rest of a sentence that starts with the name
	Fields []string         // paths such as "FetchRequest.IsolationLevel"
	Values map[string]int64 // numbers by their names in Kafka
	Words  []string         // strings
}

func main() {
	log.SetFlags(0)
	log.SetPrefix("generate: ")

	table, err := os.ReadFile("values.json")
	if err != nil {
		log.Fatal(err)
	}
	source, err := generate(table)
	if err != nil {
		log.Fatalf("values.json: %v", err)
	}
	if err := os.WriteFile("values.go", source, 0o644); err != nil {
		log.Fatal(err)
	}
}

// generate returns the Go source for values.json.
func generate(text []byte) ([]byte, error) {
	var table []enum
	d := json.NewDecoder(bytes.NewReader(text))
	d.DisallowUnknownFields()
	if err := d.Decode(&table); err != nil {
		return nil, err
	}

	var b bytes.Buffer
	b.WriteString("// Code generated from values.json. DO NOT EDIT.\n\npackage kenum\n")
	for _, e := range table {
		e.write(&b)
	}
	return format.Source(b.Bytes())
}

func (e enum) write(b *bytes.Buffer) {
	fmt.Fprintf(b, "\n// %s %s.\n// It is used in these fields:\n//   - %s\ntype %s %s\n",
		e.Name, e.About, strings.Join(e.Fields, "\n//   - "), e.Name, e.Type)

	fmt.Fprintf(b, "\n// The values of [%s].\nconst (\n", e.Name)
	for _, word := range e.Words {
		fmt.Fprintf(b, "%s%s %s = %q\n", e.Name, strcase.ToCamel(word), e.Name, word)
	}
	names := e.byValue()
	for _, name := range names {
		fmt.Fprintf(b, "%s%s %s = %d\n", e.Name, strcase.ToCamel(strings.ToLower(name)), e.Name, e.Values[name])
	}
	b.WriteString(")\n")
	if e.Words != nil {
		return
	}

	list := strings.ToLower(e.Name[:1]) + e.Name[1:] + "Names"
	if strings.HasPrefix(e.Name, "ACL") {
		list = "acl" + e.Name[3:] + "Names"
	}
	fmt.Fprintf(b, "\nvar %s = []namedValue[%s]{\n", list, e.Name)
	for _, name := range names {
		fmt.Fprintf(b, "{%d, %q},\n", e.Values[name], name)
	}
	b.WriteString("}\n")
	fmt.Fprintf(b, conversions, e.Name, list)
}

// conversions is the format of a type's String method and Parse function.
// Its arguments are the type and its name table.
const conversions = `
// String returns Kafka's name for the value, or "UNKNOWN(n)" if it has none.
func (v %[1]s) String() string { return nameOf(%[2]s, v) }

// Parse%[1]s returns the value with the given Kafka name,
// ignoring case. It returns an error for an unknown name.
func Parse%[1]s(name string) (%[1]s, error) { return valueOf(%[2]s, %[1]q, name) }
`

// byValue returns the names in e.Values, sorted by value.
func (e enum) byValue() []string {
	var names []string
	for name := range e.Values {
		names = append(names, name)
	}
	slices.SortFunc(names, func(a, b string) int { return cmp.Compare(e.Values[a], e.Values[b]) })
	return names
}
