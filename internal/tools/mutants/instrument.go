package main

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// edit inserts text around a part of a file, or replaces the part.
type edit struct {
	start, end    int // byte offsets in the file
	before, after string
	replace       string
}

func withID(text string, id int) string { return strings.ReplaceAll(text, "$ID", strconv.Itoa(id)) }

// apply applies the edits. If two surround the same part, the first one in the
// list is the outer one.
func apply(source []byte, edits []edit) string {
	type insertion struct {
		at     int
		opens  bool
		length int // of the source between the two insertions
		nth    int
		text   string
		skip   int
	}
	var all []insertion
	for i, e := range edits {
		if e.replace != "" {
			all = append(all, insertion{at: e.start, opens: true, nth: i, text: e.replace, skip: e.end - e.start})
			continue
		}
		all = append(all,
			insertion{at: e.start, opens: true, length: e.end - e.start, nth: i, text: e.before},
			insertion{at: e.end, length: e.end - e.start, nth: i, text: e.after})
	}
	slices.SortStableFunc(all, func(a, b insertion) int {
		switch {
		case a.at != b.at:
			return a.at - b.at
		case a.opens != b.opens && b.opens:
			return -1 // close a part before opening the next one
		case a.opens != b.opens:
			return 1
		case a.opens && a.length != b.length:
			return b.length - a.length
		case a.opens:
			return a.nth - b.nth
		case a.length != b.length:
			return a.length - b.length
		}
		return b.nth - a.nth
	})
	var out strings.Builder
	at := 0
	for _, i := range all {
		out.Write(source[at:i.at])
		out.WriteString(i.text)
		at = i.at + i.skip
	}
	out.Write(source[at:])
	return out.String()
}

// switchCode is added to each package. It turns a mutant on.
//
//go:embed switch.go.txt
var switchCode string

// instrument writes copies of the packages, with all their mutants, to dir. It returns
// the file to pass to "go build -overlay".
func instrument(dir string, packages []*pkg) (string, error) {
	replaced := map[string]string{}
	for i, p := range packages {
		put := func(name, text string) error {
			path := filepath.Join(dir, fmt.Sprintf("%d-%s", i, name))
			replaced[filepath.Join(p.dir, name)] = path
			return os.WriteFile(path, []byte(text), 0o666)
		}
		for _, f := range p.files {
			if err := put(f.name, apply(f.source, f.edits)); err != nil {
				return "", err
			}
		}
		if err := put("mutantswitch.go", strings.Replace(switchCode, "PACKAGE", p.name, 1)); err != nil {
			return "", err
		}
	}
	data, err := json.Marshal(map[string]any{"Replace": replaced})
	if err != nil {
		return "", err
	}
	overlay := filepath.Join(dir, "overlay.json")
	return overlay, os.WriteFile(overlay, data, 0o666)
}
