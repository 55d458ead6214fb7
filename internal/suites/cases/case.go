// Package cases runs cases: small schemas and the expected results. Most cases
// are based on bugs that users of other implementations have reported.
//
// A case is a txtar archive in testdata; see [Parse]. A program with a package
// for each case calls [Main], which checks everything about generated code. The
// tests of this package check the rest.
package cases

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"

	"golang.org/x/tools/txtar"
)

// Case is the content of an archive.
type Case struct {
	ID      string // the name of the archive without its extension
	Schemas Schemas
	Vectors []Vector
	Facts   Facts
}

// Schemas has the content of each schema file by name.
type Schemas map[string]string

// Write writes the schemas to a new directory.
func (s Schemas) Write(dir string) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	for name, text := range s {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			return err
		}
	}
	return nil
}

// Vector is a value and its bytes, or one of them and the expected error.
type Vector struct {
	// Message is the name of the message. It is optional if the case has only
	// one schema.
	Message string `json:"message,omitempty"`
	Do      string `json:"do"` // "encode", "decode" or "both"
	Version int16  `json:"version"`
	// Value is in the notation of value.FromPartialJSON.
	Value json.RawMessage `json:"value,omitempty"`
	Hex   *string         `json:"hex,omitempty"`
	// Error is the class of the expected error, and Mentions has parts of its
	// text.
	Error    string   `json:"error,omitempty"`
	Mentions []string `json:"mentions,omitempty"`
	Lenient  bool     `json:"lenient,omitempty"` // selects lenient decoding
	// EncodeAgain is the result of encoding the decoded value, if it differs
	// from Hex.
	EncodeAgain *string `json:"encode_again,omitempty"`
	Note        string  `json:"note,omitempty"` // an explanation
	// A long vector has rules instead of Value and Hex. ValueRule sets a field,
	// as in `note = "x" repeated 3`. The bytes are HexPrefix, followed by those
	// of HexThen, as in "78 repeated 3".
	ValueRule  string `json:"value_rule,omitempty"`
	HexPrefix  string `json:"hex_prefix,omitempty"`
	HexThen    string `json:"hex_then,omitempty"`
	TotalBytes int    `json:"total_bytes,omitempty"`
}

// Load reads the archives in a directory, sorted by name.
func Load(dir string) ([]Case, error) {
	files, err := filepath.Glob(filepath.Join(dir, "*.txtar"))
	if err != nil {
		return nil, err
	}
	if len(files) == 0 {
		return nil, fmt.Errorf("%s: no cases", dir)
	}
	var list []Case
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		c, err := Parse(strings.TrimSuffix(filepath.Base(file), ".txtar"), text)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
		list = append(list, c)
	}
	return list, nil
}

// Parse parses an archive. It starts with a comment that describes the correct
// behavior, and can contain these files:
//
//   - schemas, named NAME.json
//   - vectors.jsonl, with a [Vector] on each line
//   - facts.json, with [Facts]
//
// Anything else is an error, because it would not be checked.
func Parse(id string, archive []byte) (Case, error) {
	c := Case{ID: id, Schemas: Schemas{}}
	a := txtar.Parse(archive)
	if len(bytes.TrimSpace(a.Comment)) == 0 {
		return c, errors.New("missing comment that describes the correct behavior")
	}
	for _, f := range a.Files {
		var err error
		switch {
		case f.Name == "vectors.jsonl":
			c.Vectors, err = parseVectors(f.Data)
		case f.Name == "facts.json":
			err = strict(json.NewDecoder(bytes.NewReader(f.Data)), &c.Facts)
		case strings.HasSuffix(f.Name, ".json"):
			c.Schemas[f.Name] = string(f.Data)
		default:
			err = errors.New("want NAME.json, vectors.jsonl or facts.json")
		}
		if err != nil {
			return c, fmt.Errorf("%s: %w", f.Name, err)
		}
	}
	for i := range c.Vectors {
		if err := c.Vectors[i].complete(c.Schemas); err != nil {
			return c, fmt.Errorf("vector %d: %w", i+1, err)
		}
	}
	return c, nil
}

// strict decodes JSON and rejects unknown keys.
func strict(d *json.Decoder, into any) error {
	d.DisallowUnknownFields()
	return d.Decode(into)
}

func parseVectors(lines []byte) ([]Vector, error) {
	var list []Vector
	d := json.NewDecoder(bytes.NewReader(lines))
	for {
		var v Vector
		if err := strict(d, &v); errors.Is(err, io.EOF) {
			return list, nil
		} else if err != nil {
			return nil, fmt.Errorf("vector %d: %w", len(list)+1, err)
		}
		list = append(list, v)
	}
}

// Package returns the name of the package that is generated for the case.
func (c *Case) Package() string {
	return strings.NewReplacer("-", "", "_", "").Replace(c.ID)
}

var (
	valueRule = regexp.MustCompile(`^(\w+) = "(\w)" repeated (\d+)$`)
	hexRule   = regexp.MustCompile(`^([0-9a-f]{2}) repeated (\d+)$`)
)

// complete sets the message of the vector if it is omitted, and evaluates the
// rules of a long vector.
func (v *Vector) complete(schemas Schemas) error {
	if v.Message == "" && len(schemas) == 1 {
		for name := range schemas {
			v.Message = strings.TrimSuffix(name, ".json")
		}
	}
	if _, found := schemas[v.Message+".json"]; !found {
		return fmt.Errorf("missing schema for message %q", v.Message)
	}
	if v.ValueRule == "" {
		return nil
	}
	value, then := valueRule.FindStringSubmatch(v.ValueRule), hexRule.FindStringSubmatch(v.HexThen)
	if value == nil || then == nil {
		return fmt.Errorf("invalid rule %q or %q", v.ValueRule, v.HexThen)
	}
	repeat := func(s, times string) string {
		n, _ := strconv.Atoi(times) // digits only
		return strings.Repeat(s, n)
	}
	v.Value = fmt.Appendf(nil, `{%q: %q}`, value[1], repeat(value[2], value[3]))
	all := v.HexPrefix + repeat(then[1], then[2])
	if b, err := hex.DecodeString(all); err != nil || len(b) != v.TotalBytes {
		return fmt.Errorf("got %d bytes, %v, want %d", len(b), err, v.TotalBytes)
	}
	v.Hex = &all
	return nil
}
