package compare

// This file decides whether a list of removed versions approves all incompatible differences.
// If Ping goes from 0-2 to 2, and Watch from 0-1 to none, the list "Ping 0-1" gets this objection:
//
//	if no peer or stored data needs these versions, add these lines to removed.txt:
//	Watch 0-1

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/text/printable"
)

// Removals is a file that lists the versions that a set no longer has.
type Removals struct {
	path  string // printable
	lines []removal
}

// A removal is a line such as "Produce 0-2".
type removal struct {
	position string
	name     string // see listedName
	versions model.Versions
}

// ReadRemovals reads a list. One that does not exist is empty, and so approves nothing.
func ReadRemovals(path string) (*Removals, error) {
	text, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	r := &Removals{path: printable.Line(path)}
	if text, _, err = transform.Bytes(unicode.BOMOverride(transform.Nop), text); err != nil {
		return nil, fmt.Errorf("%s: %w", r.path, err)
	}

	for i, line := range strings.Split(string(text), "\n") {
		line, _, _ = strings.Cut(line, "#")
		line, _, _ = strings.Cut(line, "//")
		words := strings.Fields(line)
		if len(words) == 0 {
			continue
		}

		position := fmt.Sprintf("%s:%d", r.path, i+1)
		versions, err := model.ParseVersions(strings.Join(words[1:], " "))
		if err != nil || versions.Empty() {
			return nil, fmt.Errorf(`%s: want a name and the versions that it has lost, as in "Ping 0-2", not %.60q`,
				position, strings.TrimSpace(line))
		}
		r.lines = append(r.lines, removal{position, words[0], versions})
	}
	return r, nil
}

// Objections returns what keeps the list from approving the differences between two sets, or nothing.
// The lines that the list lacks come last, in one objection. The set to must have all listed messages.
func (r *Removals) Objections(from, to *model.Set, diffs []Difference) []string {
	objections := r.untruths(to)

	var missing []string
	oldVersions := versionsOf(from)
	for _, d := range diffs {
		if d.Kind != ValidVersions || d.Class != Drops {
			if d.Class.AtLeast(Drops) || r.reservesKeyOf(d, to) {
				objections = append(objections, refusal(d, d.Kind))
			}
			continue
		}

		old, current := named(from, d.OldMessage), named(to, d.Message)
		needed := oldVersions.used(old).Intersect(oldVersions.stable(old))
		switch {
		case current.Valid.ContainsAll(needed): // a stable version has become unstable
			objections = append(objections, refusal(d, LatestUnstable))
		case !current.Valid.Empty() && current.Valid.High < needed.High:
			objections = append(objections, refusal(d, ValidVersions))
		default:
			name := listedName(current, to)
			if versions := r.unlisted(name, needed, current.Valid); !versions.Empty() {
				missing = append(missing, printable.Line(name+" "+versions.String()))
			}
		}
	}

	// A request and its response have the same objection, and lack the same line.
	slices.Sort(missing)
	objections, missing = slices.Compact(objections), slices.Compact(missing)
	if len(missing) > 0 {
		objections = append(objections, fmt.Sprintf("if no peer or stored data needs these versions, add these lines to %s:\n%s",
			r.path, strings.Join(missing, "\n")))
	}
	return objections
}

// unlisted returns the range of the needed versions that are neither kept nor listed.
func (r *Removals) unlisted(name string, needed, kept model.Versions) model.Versions {
	versions := model.None
	for v := int(needed.Low); v <= int(needed.High); v++ {
		version := model.Versions{Low: int16(v), High: int16(v)}
		lists := func(line removal) bool { return line.name == name && line.versions.ContainsAll(version) }
		if !kept.ContainsAll(version) && !slices.ContainsFunc(r.lines, lists) {
			versions = versions.Hull(version)
		}
	}
	return versions
}

// reservesKeyOf reports whether d frees the key of a listed message. If the sets share no stable version,
// that has only the class Source, but another message would get what old peers send under that key.
func (r *Removals) reservesKeyOf(d Difference, to *model.Set) bool {
	freesKey := d.Field == "" && (d.Kind == APIKey || d.Kind == Type) && d.Class == Source
	lists := func(line removal) bool { return line.name == listedName(named(to, d.Message), to) }
	return freesKey && slices.ContainsFunc(r.lines, lists)
}

// untruths returns an objection to each line that is not true of set. So no line can approve a removal
// in advance, and a version cannot return unnoticed after nothing has protected its encoding.
func (r *Removals) untruths(set *model.Set) []string {
	messages := map[string][]*model.Message{}
	for _, m := range set.Messages {
		name := listedName(m, set)
		messages[name] = append(messages[name], m)
	}

	var objections []string
	for _, line := range r.lines {
		if len(messages[line.name]) == 0 {
			objections = append(objections, fmt.Sprintf("%s: the schemas have no API or stored message %q; "+
				"correct the name, or delete the line if its schemas are gone for good", line.position, line.name))
		}
		for _, m := range messages[line.name] {
			if valid := m.Valid.Intersect(line.versions); !valid.Empty() {
				objections = append(objections, fmt.Sprintf("%s: %s has %s, which old peers or stored data may have with other bytes; "+
					"start at a later version, or take that off the list after comparing with a commit that had it", line.position, m.Name, valid.Phrase()))
				break
			}
		}
	}
	return objections
}

// listedName returns "Ping" for PingRequest and PingResponse, or "PingRequest" if a stored message is named Ping.
func listedName(m *model.Message, set *model.Set) string {
	if api := m.APIName(); api != m.Name && named(set, api) != nil {
		return api + "Request"
	}
	return m.APIName()
}

// named returns the message of set with the given name, or nil.
func named(set *model.Set, name string) *model.Message {
	if i := slices.IndexFunc(set.Messages, func(m *model.Message) bool { return m.Name == name }); i >= 0 {
		return set.Messages[i]
	}
	return nil
}

// refusal says what to do in place of d, which no line can approve because of a difference of the given kind.
func refusal(d Difference, cause Kind) string {
	remedy := cmp.Or(map[Kind]string{
		MessageRemoved: "keep the schemas, and set their validVersions to none, so that nothing else takes the name or the key",
		ValidVersions:  "keep the highest version, or the next one would reuse its number; to undo it, retire its fields in a new version",
		LatestUnstable: "remove latestVersionUnstable",
		APIKey:         "keep the key",
	}[cause], "undo that change, and see the report")

	subject := d.Subject()
	if d.Field == "" {
		subject = d.API
	}
	return printable.Line(fmt.Sprintf("cannot approve %s: %s; %s", subject, d.Text(), remedy))
}
