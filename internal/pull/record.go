package pull

// This file parses and formats the record:
//
//	# Written by kgen pull. Commit this file.
//	from https://git.example.com/protocol.git
//	path schemas
//	revision v1.2.0
//	commit 771b9576b00e...
//
//	file 5f0c1d7e9a3b2c48 PingRequest.json
//
// Users commit it, so every later kgen must read it. It depends only on the origin, so two
// branches that pull the same revision merge cleanly, whatever they have edited.

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
)

const recordName = "SOURCE"

// A record says what the last pull has copied. It is zero before the first one.
type record struct {
	Origin
	sums    map[string]string // the checksum of each copy's base, by name
	pending string            // the commit of a pull that has begun to replace files
}

func (r record) exists() bool { return r.Commit != "" }

// parseRecord ignores unknown keys, which a later kgen may add.
func parseRecord(text string) (record, error) {
	if hasMarkers(text) {
		return record{}, errors.New("it has a merge conflict")
	}

	r := record{sums: map[string]string{}}
	fields := map[string]*string{
		"from":     &r.From,
		"path":     &r.Path,
		"revision": &r.Revision,
		"commit":   &r.Commit,
		"pending":  &r.pending,
	}
	for line := range strings.SplitSeq(plain(text), "\n") {
		key, value, _ := strings.Cut(line, " ")
		if field := fields[key]; field != nil {
			if *field != "" {
				return record{}, fmt.Errorf("it has %q twice", key)
			}
			*field = value
		}
		if key == "file" {
			sum, name, _ := strings.Cut(value, " ")
			if !isCopyName(name) || r.sums[name] != "" {
				return record{}, fmt.Errorf("invalid or repeated file name %q", name)
			}
			r.sums[name] = sum
		}
	}

	if !commitHash.MatchString(r.Commit) {
		return record{}, errors.New("it has no valid commit")
	}
	if r.pending != "" && !commitHash.MatchString(r.pending) {
		return record{}, errors.New("its pending commit is invalid")
	}
	return r, r.check()
}

func (r record) format() string {
	var b strings.Builder
	b.WriteString("# Written by kgen pull. Commit this file.\n")
	fmt.Fprintf(&b, "from %s\npath %s\nrevision %s\ncommit %s\n", r.From, r.Path, r.Revision, r.Commit)
	if r.pending != "" {
		fmt.Fprintf(&b, "pending %s\n", r.pending)
	}

	b.WriteString("\n")
	for _, name := range slices.Sorted(maps.Keys(r.sums)) {
		fmt.Fprintf(&b, "file %s %s\n", r.sums[name], name)
	}
	return b.String()
}
