// Package releases has the versions of each API in each release of Kafka.
package releases

import (
	_ "embed" // for the table
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// text is a table with a line for each API: its name, its key, and the lowest
// and highest stable version in each release, or "-" if a release does not have
// it. A renamed API has a line for each name. conformance/versiontable generates
// the table from Kafka's jars.
//
//go:embed releases.txt
var text string

// Range is a range of versions that includes both ends. It is empty if Highest
// is less than Lowest.
type Range struct{ Lowest, Highest int16 }

// None is the range for releases that do not have an API.
var None = Range{0, -1}

// Empty reports whether the range contains no version.
func (r Range) Empty() bool { return r.Highest < r.Lowest }

// API has the versions of an API under one of its names.
type API struct {
	Name   string // such as "Fetch"
	Key    int16
	Ranges []Range // one for each release, in the order of Names
}

type table struct {
	names []string
	apis  []API
}

// read parses the table on the first call. A test parses the whole table, so it
// cannot fail for users.
var read = sync.OnceValue(func() table {
	t, err := parse(text)
	if err != nil {
		panic("releases.txt: " + err.Error())
	}
	return t
})

// Names returns the releases, such as "3.6", oldest first. Callers must not
// change the result.
func Names() []string { return read().names }

// APIs returns the lines of the table, sorted by name. A renamed API has a line for each
// name, so use [Lookup] to find the versions of one API. Callers must not change the result.
func APIs() []API { return read().apis }

// Lookup returns the versions of an API in each release, in the order of [Names], whatever
// the API was called there. For example, Lookup("ListOffsets", 2) includes the releases
// up to 2.7, in which key 2 was called ListOffset.
//
// It returns nil if no release has an API with both this name and this key, so that
// a private API is not mistaken for one of Kafka's.
func Lookup(name string, key int16) []Range {
	if !slices.ContainsFunc(APIs(), func(api API) bool { return api.Key == key && api.Name == name }) {
		return nil
	}

	ranges := slices.Repeat([]Range{None}, len(Names()))
	for _, api := range APIs() {
		if api.Key != key {
			continue
		}
		for i, r := range api.Ranges {
			if !r.Empty() {
				ranges[i] = r
			}
		}
	}
	return ranges
}

// First returns the oldest release in the table that has a version of an API, possibly under
// an earlier name. It returns "" if there is none, or if Kafka has no API with this name and key.
func First(name string, key, version int16) string {
	for i, r := range Lookup(name, key) {
		if r.Lowest <= version && version <= r.Highest {
			return Names()[i]
		}
	}
	return ""
}

func parse(text string) (table, error) {
	var t table
	for line := range strings.Lines(text) {
		words := strings.Fields(line)
		switch {
		case len(words) == 0 || words[0] == "#":
		case t.names == nil:
			if len(words) < 3 {
				return t, fmt.Errorf("%q: missing releases", line)
			}
			t.names = words[2:]
		case len(words) != len(t.names)+2:
			return t, fmt.Errorf("%s: got ranges for %d releases, want %d", words[0], len(words)-2, len(t.names))
		default:
			api, err := parseAPI(words)
			if err != nil {
				return t, fmt.Errorf("%s: %w", words[0], err)
			}
			t.apis = append(t.apis, api)
		}
	}
	return t, nil
}

func parseAPI(words []string) (API, error) {
	api := API{Name: words[0]}
	key, err := strconv.ParseInt(words[1], 10, 16)
	if err != nil {
		return api, err
	}
	api.Key = int16(key)

	for _, word := range words[2:] {
		r := None
		if word != "-" {
			if _, err := fmt.Sscanf(word, "%d-%d", &r.Lowest, &r.Highest); err != nil || r.Empty() {
				return api, fmt.Errorf("invalid versions %q", word)
			}
		}
		api.Ranges = append(api.Ranges, r)
	}
	return api, nil
}
