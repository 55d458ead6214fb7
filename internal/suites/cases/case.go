// Package cases runs cases: small schemas and the expected results. Most cases
// are based on bugs that users of other implementations have reported.
//
// A case is a txtar archive in testdata; see [Parse]. A program with a package
// for each case calls [Main], which checks everything about generated code. The
// tests of this package check the rest.
package cases

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/tools/txtar"

	"github.com/kgen-go/kgen/internal/testvector"
)

// Case is the content of an archive.
type Case struct {
	ID           string // the name of the archive without its extension
	Schemas      Schemas
	Vectors      []testvector.Vector
	Expectations Expectations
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
//   - vectors.jsonl, with a [testvector.Vector] on each line; its message is optional if there is only one schema
//   - expected.json, with [Expectations]
//
// Anything else is an error, because it would not be checked.
func Parse(id string, archive []byte) (Case, error) {
	c := Case{ID: id, Schemas: Schemas{}}
	a := txtar.Parse(archive)
	if len(bytes.TrimSpace(a.Comment)) == 0 {
		return c, errors.New("missing comment that describes the correct behavior")
	}

	seen := map[string]bool{}
	for _, f := range a.Files {
		if seen[f.Name] {
			return c, fmt.Errorf("%s: duplicate file", f.Name)
		}
		seen[f.Name] = true

		var err error
		switch {
		case f.Name == "vectors.jsonl":
			c.Vectors, err = testvector.Parse(bytes.NewReader(f.Data))
		case f.Name == "expected.json":
			err = strict(json.NewDecoder(bytes.NewReader(f.Data)), &c.Expectations)
		case strings.HasSuffix(f.Name, ".json"):
			c.Schemas[f.Name] = string(f.Data)
		default:
			err = errors.New("want NAME.json, vectors.jsonl or expected.json")
		}
		if err != nil {
			return c, fmt.Errorf("%s: %w", f.Name, err)
		}
	}

	for i := range c.Vectors {
		if err := c.complete(&c.Vectors[i]); err != nil {
			return c, fmt.Errorf("vector %d: %w", i+1, err)
		}
	}
	return c, nil
}

// strict decodes one JSON value. It rejects unknown keys, and any text after the value.
func strict(d *json.Decoder, into any) error {
	d.DisallowUnknownFields()
	if err := d.Decode(into); err != nil {
		return err
	}

	if _, err := d.Token(); !errors.Is(err, io.EOF) {
		return errors.New("text after the JSON value")
	}
	return nil
}

// Package returns the name of the package that is generated for the case.
func (c *Case) Package() string {
	return strings.NewReplacer("-", "", "_", "").Replace(c.ID)
}

// complete sets the message of v if it is omitted and the case has only one schema.
func (c *Case) complete(v *testvector.Vector) error {
	if v.Message == "" && len(c.Schemas) == 1 {
		for name := range c.Schemas {
			v.Message = strings.TrimSuffix(name, ".json")
		}
	}
	if _, found := c.Schemas[v.Message+".json"]; !found {
		return fmt.Errorf("missing schema for message %q", v.Message)
	}
	return nil
}
