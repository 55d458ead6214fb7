package main

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/codegen/gogen"
	"github.com/kgen-go/kgen/internal/compare"
	"github.com/kgen-go/kgen/internal/compare/report"
	"github.com/kgen-go/kgen/internal/compare/upgrade"
	"github.com/kgen-go/kgen/internal/model"
)

// A result compares what kgen says about an upgrade with what the upgrade changes.
type result struct {
	uses           int
	errors         []string // names that no longer compile
	missedErrors   []string // those that the report does not mention
	differences             // what changes without a compile error
	missedBytes    []string // changed bytes without a finding
	missedMeaning  []string // fields that are treated differently, without a finding
	findings       int      // of the classes wire, drops and source
	falseAlarms    []string // those without a change
	advice, needed upgrade.Level
}

// missed and wrong findings fail a test.
func (r result) problems() []string {
	problems := slices.Concat(r.missedErrors, r.missedBytes, r.missedMeaning, r.falseAlarms)
	if r.advice != r.needed {
		problems = append(problems, fmt.Sprintf("advice %s, but the upgrade needs %s", r.advice, r.needed))
	}
	return problems
}

// try upgrades a program from one package to another.
func (c *checker) try(from, to *generated) (result, error) {
	p := programFor(from.types)
	if own, err := c.errors(p, from.types); err != nil || len(own) > 0 {
		return result{}, fmt.Errorf("the program does not compile with the old package: %v %w", own, err)
	}
	errors, err := c.errors(p, to.types)
	if err != nil {
		return result{}, err
	}
	findings := upgrade.Compare(from.read, to.read)
	var text strings.Builder
	if err := report.New("", from.read, to.read, findings).Write(&text, report.Text); err != nil {
		return result{}, err
	}
	r := result{errors: errors, differences: differencesOf(from.set, to.set)}
	for _, name := range p.uses {
		if name != "" {
			r.uses++
		}
	}
	for _, name := range errors {
		if !isForetold(name, text.String(), from.set) {
			r.missedErrors = append(r.missedErrors, name)
		}
	}
	r.score(findings)
	r.advice, _ = upgrade.Advise(findings)
	r.needed, err = c.needed(r, from, to)
	if err != nil {
		return result{}, err
	}
	return r, nil
}

// needed returns the part of a module's version that an upgrade must increase.
func (c *checker) needed(r result, from, to *generated) (upgrade.Level, error) {
	if len(r.errors)+len(r.bytes)+len(r.lost)+len(r.meaning) > 0 {
		return upgrade.Major, nil
	}
	added, err := c.errors(programFor(to.types), from.types)
	if err != nil {
		return "", err
	}
	if len(added)+len(r.added) > 0 {
		return upgrade.Minor, nil
	}
	return upgrade.Patch, nil
}

// goNames matches Go names such as FetchRequest.Topics.
var goNames = regexp.MustCompile(`[A-Za-z]\w*(\.\w+)*`)

// isForetold reports whether a report mentions a name. The types of a message that is
// gone or renamed, and its API key, are foretold by the name of the message.
func isForetold(name, text string, set *model.Set) bool {
	thing, isEquality := strings.CutSuffix(name, equality)
	for line := range strings.Lines(text) {
		if !isEquality || strings.Contains(line, equality) {
			if slices.Contains(goNames.FindAllString(line, -1), thing) {
				return true
			}
		}
	}
	return slices.ContainsFunc(set.Messages, func(m *model.Message) bool {
		message := gogen.StructName(m.Name, "")
		isPart := (strings.HasPrefix(thing, message) && thing != message) || (m.Type == model.Request && thing == "Key"+m.APIName())
		return isPart && !strings.Contains(thing, ".") && regexp.MustCompile(`\b`+message+`(,? \w+)*: gone|renamed, was `+message+`\b`).MatchString(text)
	})
}

// score compares findings with the changes.
func (r *result) score(findings []compare.Finding) {
	for _, version := range r.bytes {
		message, number, _ := strings.Cut(version, " ")
		if !slices.ContainsFunc(findings, func(f compare.Finding) bool {
			return f.Message == message && !f.Versions.Empty() && slices.Contains(numbers(f), number)
		}) {
			r.missedBytes = append(r.missedBytes, version)
		}
	}
	for _, name := range r.meaning {
		if !slices.ContainsFunc(findings, func(f compare.Finding) bool { return f.Class.AtLeast(compare.Source) && nameOf(f) == name }) {
			r.missedMeaning = append(r.missedMeaning, name)
		}
	}
	var renamed []string // the new names of fields
	for _, f := range findings {
		if f.Kind == compare.Name && f.Field != "" {
			renamed = append(renamed, nameOf(f))
		}
	}
	for _, f := range findings {
		if !f.Class.AtLeast(compare.Source) {
			continue
		}
		r.findings++
		if !r.isTrue(f, renamed) {
			r.falseAlarms = append(r.falseAlarms, f.String())
		}
	}
}

// numbers returns the versions whose bytes a finding is about.
func numbers(f compare.Finding) []string {
	var list []string
	for v := f.Versions.Low; v <= f.Versions.High; v++ {
		list = append(list, fmt.Sprint(v))
	}
	return list
}

// nameOf returns the Go name that a finding is about.
func nameOf(f compare.Finding) string {
	name := gogen.StructName(f.Message, f.Struct)
	if f.Field == "" || f.Kind == upgrade.GoComparable {
		return name
	}
	field := f.Field[strings.LastIndexByte(f.Field, '.')+1:]
	if f.Kind != upgrade.GoRemoved && f.Kind != upgrade.GoType {
		field = gogen.FieldName(field)
	}
	return name + "." + field
}

// isTrue reports whether there is a change that a finding can be about.
func (r *result) isTrue(f compare.Finding, renamed []string) bool {
	of := func(list []string) bool { // versions of the message
		return slices.ContainsFunc(list, func(version string) bool { return strings.HasPrefix(version, f.OldMessage+" ") })
	}
	if !f.Versions.Empty() {
		return of(r.bytes)
	}
	if f.Kind == compare.ValidVersions || f.Kind == compare.MessageRemoved {
		return of(r.lost)
	}
	name := nameOf(f)
	if slices.Contains(r.meaning, name) || slices.Contains(renamed, name) {
		return true
	}
	fails := func(name string) bool { return slices.Contains(r.errors, name) }
	if fails(name) || fails(name+equality) || (f.OldMessage != "" && fails(gogen.StructName(f.OldMessage, f.OldStruct))) {
		return true
	}
	if f.Kind == compare.Name || f.Kind == compare.StructName {
		return fails(oldNameOf(f))
	}
	// Another map key changes the method that finds elements.
	return strings.Contains(f.Text(), "map key") && slices.ContainsFunc(r.errors, func(name string) bool {
		return strings.HasPrefix(name, f.OldMessage) && strings.Contains(name, ".Find")
	})
}

// oldNameOf returns the old Go name for a finding about a new name.
func oldNameOf(f compare.Finding) string {
	switch {
	case f.Kind == compare.StructName:
		return gogen.StructName(f.OldMessage, f.Old.Value)
	case f.Field == "":
		return gogen.StructName(f.Old.Value, "")
	}
	return gogen.StructName(f.OldMessage, f.OldStruct) + "." + gogen.FieldName(f.Old.Value)
}
