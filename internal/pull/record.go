package pull

// This file parses and formats the record:
//
//	# Written by kgen pull. Commit this file.
//	from https://git.example.com/protocol.git
//	path schemas
//	revision v1.2.0
//	commit 771b9576b00e...
//	only Ping
//
//	file 5f0c1d7e9a3b2c48 PingRequest.json
//
// Users commit it, so every later kgen must read it. It depends only on the origin, so two
// branches that pull the same revision merge cleanly, whatever they have edited.
//
// The selection, if there is one, is one line next to the commit. So git reports a conflict if one
// branch adds an API while another moves on, which would leave that API at the old revision.
//
// While a pull replaces files, the record also has the new commit, path and selection, and for each
// merge the checksum of the result and the versions that both sides have added:
//
//	pending 0d4e2a91c3f7... schemas
//	pending-only Ping,Pong
//	merged 9b1f03c2d47ae685 none PingRequest.json

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/model"
)

const recordName = "SOURCE"

// A record says what the last pull has copied. It is zero before the first one.
type record struct {
	Origin
	sums map[string]string // the checksum of each copy's base, by name

	pending     string             // the [Origin.content] of a pull that has begun to replace files
	pendingOnly Selection          // of that pull
	merges      map[string]outcome // of that pull, by name
}

func (r record) exists() bool { return r.Commit != "" }

// errUnknownKey is for a key that a later kgen may have added. Ignoring it would erase it.
var errUnknownKey = errors.New("unknown key")

// errConflict means that git has merged two pulls. Neither side's record fits the result: if the later
// revision took back a change of the earlier one, git has kept that change, without a conflict.
var errConflict = errors.New("it has a merge conflict")

var (
	keyText      = regexp.MustCompile(`^[a-z][a-z0-9-]*$`)
	checksumText = regexp.MustCompile(`^[0-9a-f]{16}$`)
)

func parseRecord(text string) (record, error) {
	if hasMarkers(text) {
		return record{}, errConflict
	}

	r := record{sums: map[string]string{}, merges: map[string]outcome{}}
	for line := range strings.SplitSeq(canonical(text), "\n") {
		if line == "" || line[0] == '#' {
			continue
		}
		if err := r.addLine(line); err != nil {
			return record{}, err
		}
	}

	pendingCommit, _, _ := strings.Cut(r.pending, " ")
	switch {
	case !commitHash.MatchString(r.Commit):
		return record{}, errors.New("it has no valid commit")
	case (r.pending != "" || r.pendingOnly != "" || len(r.merges) > 0) && !commitHash.MatchString(pendingCommit):
		return record{}, errors.New("its pending commit is invalid")
	}
	return r, cmp.Or(r.check(), r.pendingOnly.check())
}

func (r *record) addLine(line string) error {
	key, value, _ := strings.Cut(line, " ")
	if !keyText.MatchString(key) {
		return fmt.Errorf("invalid line %.40q", line)
	}

	set := func(field *string) error {
		if *field != "" {
			return fmt.Errorf("it has %q twice", key)
		}
		*field = value
		return nil
	}

	switch key {
	case "from":
		return set(&r.From)
	case "path":
		return set(&r.Path)
	case "revision":
		return set(&r.Revision)
	case "commit":
		return set(&r.Commit)
	case "only":
		return set((*string)(&r.Only))
	case "pending":
		return set(&r.pending)
	case "pending-only":
		return set((*string)(&r.pendingOnly))
	case "file":
		return r.addFile(value)
	case "merged":
		return r.addMerge(value)
	}
	return fmt.Errorf("%w %.40q", errUnknownKey, key)
}

func (r *record) addFile(value string) error {
	sum, name, _ := strings.Cut(value, " ")
	if !checksumText.MatchString(sum) || !isCopyName(name) || r.sums[name] != "" {
		return fmt.Errorf("invalid or repeated file %q", value)
	}

	r.sums[name] = sum
	return nil
}

func (r *record) addMerge(value string) error {
	sum, rest, _ := strings.Cut(value, " ")
	versions, name, _ := strings.Cut(rest, " ")
	clash, err := model.ParseVersions(versions)
	if err != nil || !checksumText.MatchString(sum) || !isCopyName(name) {
		return fmt.Errorf("invalid merge %q", value)
	}

	r.merges[name] = outcome{sum: sum, clash: clash}
	return nil
}

func (r record) format() string {
	var b strings.Builder
	b.WriteString("# Written by kgen pull. Commit this file.\n")
	fmt.Fprintf(&b, "from %s\npath %s\nrevision %s\ncommit %s\n", r.From, r.Path, r.Revision, r.Commit)
	if r.Only != "" {
		fmt.Fprintf(&b, "only %s\n", r.Only)
	}

	if r.pending != "" {
		fmt.Fprintf(&b, "pending %s\n", r.pending)
	}
	if r.pendingOnly != "" {
		fmt.Fprintf(&b, "pending-only %s\n", r.pendingOnly)
	}
	for _, name := range slices.Sorted(maps.Keys(r.merges)) {
		fmt.Fprintf(&b, "merged %s %s %s\n", r.merges[name].sum, r.merges[name].clash, name)
	}

	b.WriteString("\n")
	for _, name := range slices.Sorted(maps.Keys(r.sums)) {
		fmt.Fprintf(&b, "file %s %s\n", r.sums[name], name)
	}
	return b.String()
}
