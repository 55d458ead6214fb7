package report

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/codegen/gogen"
	"github.com/kgen-go/kgen/internal/codegen/gotype"
	"github.com/kgen-go/kgen/internal/compare/upgrade"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/prune"
)

// This file follows the advice on setting fields word for word, and then encodes every version.

// A fieldsUpgrade has the versions and the fields of a message before and after an upgrade.
type fieldsUpgrade struct{ oldVersions, oldFields, newVersions, newFields string }

func TestProgramThatFollowsTheAdviceEncodesEveryVersion(t *testing.T) {
	upgrades := map[string]fieldsUpgrade{
		"ignorable_field_in_a_later_struct": {
			oldVersions: "0-1",
			oldFields: `{"name": "Leader", "type": "Leader", "versions": "1+", "fields": [
				{"name": "Id", "type": "int32", "versions": "1+"}]}`,
			newVersions: "0-2",
			newFields: `{"name": "Leader", "type": "Leader", "versions": "1+", "fields": [
				{"name": "Id", "type": "int32", "versions": "1+"},
				{"name": "Rack", "type": "string", "versions": "2+", "ignorable": true}]}`,
		},
		"later_field_in_an_ignorable_array": {
			oldVersions: "0",
			newVersions: "0-2",
			newFields: `{"name": "Peers", "type": "[]Peer", "versions": "1+", "ignorable": true, "fields": [
				{"name": "Id", "type": "int32", "versions": "1+"},
				{"name": "Rack", "type": "string", "versions": "2+"}]}`,
		},
		"later_field_in_a_successor": {
			oldVersions: "0",
			oldFields:   `{"name": "Peer", "type": "int32", "versions": "0+", "ignorable": true}`,
			newVersions: "0-2",
			newFields: `{"name": "Peer", "type": "int32", "versions": "0", "ignorable": true},
				{"name": "Peers", "type": "[]Host", "versions": "1+", "ignorable": true, "fields": [
					{"name": "Port", "type": "int32", "versions": "2+", "default": "-1"}]}`,
		},
		"lost_field_with_a_default": {
			oldVersions: "0",
			oldFields:   `{"name": "ReplicaId", "type": "int32", "versions": "0+", "default": "-1"}`,
			newVersions: "0-1",
			newFields:   `{"name": "ReplicaId", "type": "int32", "versions": "0", "default": "-1"}`,
		},
		"successor_that_ends_too": {
			oldVersions: "0",
			oldFields:   `{"name": "Key", "type": "int32", "versions": "0+"}`,
			newVersions: "0-2",
			newFields: `{"name": "Key", "type": "int32", "versions": "0"},
				{"name": "LongKey", "type": "int64", "versions": "1"},
				{"name": "Name", "type": "string", "versions": "2+"}`,
		},
	}
	for seed := range uint64(300) {
		upgrades[fmt.Sprint("seed_", seed)] = randomUpgrade(seed)
	}

	for name, u := range upgrades {
		t.Run(name, func(t *testing.T) {
			from, to := pingPackage(t, u.oldVersions, u.oldFields), pingPackage(t, u.newVersions, u.newFields)

			for side, sent := range map[gogen.Side]string{gogen.ClientSide: "PingRequest", gogen.ServerSide: "PingResponse"} {
				pin := followReport(t, from, to, side, sent)
				if pin.Empty() {
					continue
				}

				pinned, err := prune.Set(to.Set, prune.Selection{Versions: map[string]model.Versions{"Ping": pin}})
				if err != nil {
					t.Fatal(err)
				}
				if again := followReport(t, from, upgrade.Declared(pinned), side, sent); !again.Empty() {
					t.Errorf("with -versions Ping=%s, fields are still lost", pin)
				}
			}
		})
	}
}

func pingPackage(t *testing.T, versions, fields string) *upgrade.Package {
	t.Helper()
	return packageOf(t, request("Ping", 901, versions, `"fields": [`+fields+`]`), response("Ping", 901, versions, fields))
}

// followReport upgrades a program that sends the named message. It returns the versions that the report offers to pin.
func followReport(t *testing.T, from, to *upgrade.Package, side gogen.Side, sent string) model.Versions {
	t.Helper()
	r := reader{t: t, program: programFor(message(from, sent)), message: message(to, sent), pin: model.None}
	if err := r.encode(message(from, sent)); err != nil {
		t.Fatalf("the program fails before the upgrade: %v", err)
	}

	var summary []string
	for _, s := range reportOn(from, to, Options{Side: side}).Sections {
		summary = append(summary, linesOf(s)...)
		for _, p := range s.Paragraphs {
			for _, item := range p.Items {
				r.follow(p.Text.String(), item.String())
			}
		}
	}

	if err := r.encode(r.message); err != nil {
		t.Errorf("%v\nafter following this:\n%s", err, strings.Join(summary, "\n"))
	}
	return r.pin
}

// A reader edits a program as the text of a report says.
type reader struct {
	program
	t       *testing.T
	message *model.Message
	pin     model.Versions
}

var (
	lostItem    = regexp.MustCompile(`^(\w+)\.(\w+) \(only in versions? ([\d-]+)(?:; must be (.+) in the others)?\)$`)
	newItem     = regexp.MustCompile(`^(\S+) \(\S+, versions? ([\d+-]+)(?:, default (.+))?\)$`)
	literalItem = regexp.MustCompile(`^(\w+)\{(.+)\}$`)
	reusedItem  = regexp.MustCompile(`^(\w+)\.(\w+) is now a different field .*; the old one is renamed to (\w+) `)
	renamedItem = regexp.MustCompile(`^(\w+)\.(\w+) to (\w+)$`)
	successors  = regexp.MustCompile(`, and set (.+) (too|only in later ones):$`)
)

// follow does what a paragraph says about one of its items. It fails the test for advice that it does not understand.
func (r *reader) follow(advice, item string) {
	says := func(words string) bool { return strings.Contains(advice, words) }

	switch {
	case strings.HasPrefix(item, "-versions Ping="):
		r.pin = r.versions(strings.TrimPrefix(item, "-versions Ping="))
	case !strings.HasPrefix(item, r.message.Name):
		// The program only decodes that message.
	case says("set them only in the versions shown"), says("keep setting them"):
		r.followLoss(advice, item)
	case says("set them in the versions shown, and keep their defaults in the others"):
		m := r.match(newItem, item)
		r.set(m[1], r.versions(m[2]))
		r.rule(m[1]).literal = m[3]
	case says("add these values to your struct literals"):
		m := r.match(literalItem, item)
		for pair := range strings.SplitSeq(m[2], ", ") {
			field, expr, _ := strings.Cut(pair, ": ")
			r.rule(m[1] + "." + field).literal = expr
		}
	case says(reusedName):
		m := r.match(reusedItem, item)
		r.rename(m[1], m[2], m[3])
	case says(renamed):
		m := r.match(renamedItem, item)
		r.rename(m[1], m[2], m[3])
	case says(reusedType), says("No longer comparable"), says(migrateJSON):
		// These set no field.
	default:
		r.t.Fatalf("cannot follow %q for %s", advice, item)
	}
}

func (r *reader) rename(owner, from, to string) {
	r.program[owner+"."+to] = r.program[owner+"."+from]
	delete(r.program, owner+"."+from)
}

func (r *reader) followLoss(advice, item string) {
	m := r.match(lostItem, item)
	owner, shown, lost := m[1], r.versions(m[3]), r.rule(m[1]+"."+m[2])
	if !strings.Contains(advice, "keep setting them") {
		lost.setIn, lost.literal = shown, m[4]
	}

	if m := successors.FindStringSubmatch(advice); m != nil {
		versions := model.Versions{Low: shown.High + 1, High: model.MaxVersion}
		if m[2] == "too" {
			versions.Low = shown.Low
		}
		for name := range strings.SplitSeq(m[1], " or ") {
			r.set(owner+"."+name, versions)
		}
	}
}

// set makes the program assign a new field. If the field has a struct, the program also sets all fields
// in it, unless the report says otherwise.
func (r *reader) set(name string, versions model.Versions) {
	how := r.rule(name)
	how.setIn, how.advised = versions, true

	for _, d := range gotype.Declarations(r.message) {
		if d.Name != name || d.Field.Type.Inner() == nil {
			continue
		}
		inner := d.Field.Type.Inner()
		for _, f := range inner.Fields {
			if how := r.rule(gotype.StructName(r.message.Name, inner.Name) + "." + gotype.FieldName(f.Name)); !how.advised {
				how.setIn = model.Versions{Low: 0, High: model.MaxVersion}
			}
		}
	}
}

func (r *reader) match(pattern *regexp.Regexp, item string) []string {
	m := pattern.FindStringSubmatch(item)
	if m == nil {
		r.t.Fatalf("item %q does not match %s", item, pattern)
	}
	return m
}

func (r *reader) versions(text string) model.Versions {
	versions, err := model.ParseVersions(text)
	if err != nil {
		r.t.Fatal(err)
	}
	return versions
}
