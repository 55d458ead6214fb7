package report

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/codegen/gogen"
	"github.com/kgen-go/kgen/internal/compare"
	"github.com/kgen-go/kgen/internal/compare/upgrade"
	"github.com/kgen-go/kgen/internal/text/printable"
)

// A Group has the differences in an API, or those that several APIs have in
// common.
type Group struct {
	Name    string
	Class   compare.Class // the most severe one
	Details []Detail
}

// A Detail is a difference. Several messages can have the same one.
type Detail struct {
	Class   compare.Class
	Subject string // such as "FetchRequest.Topics"
	Text    string
	Place   string
}

// common is the name of the group for differences that several APIs have in common.
const common = "Several APIs"

// Groups returns all differences, the most severe first. Each one is listed once.
func (r *Report) Groups() []Group {
	shared := r.sharedTexts()
	var groups []Group
	last := Group{Name: common}
	for _, v := range r.Verdicts {
		g := Group{Name: v.Name, Class: v.Class}
		for _, f := range v.Findings {
			if isImplied(f, v.Findings) {
				continue
			}
			d := Detail{f.Class, f.Subject(), r.describe(f), r.place(f)}
			if f.Partner != "" {
				d.Subject += " and " + f.Partner
			}
			if text := r.sharedText(f); shared[text] > 1 {
				if last.Class == "" || f.Class.AtLeast(last.Class) {
					last.Class = f.Class
				}
				last.add(Detail{d.Class, v.Name, text, ""})
				continue
			}
			if f.Field == "" || f.Class == compare.Words {
				g.add(d)
			} else {
				g.Details = append(g.Details, d)
			}
		}
		if len(g.Details) > 0 {
			groups = append(groups, g)
		}
	}
	if len(last.Details) > 0 {
		groups = append(groups, last)
	}
	for i := range groups {
		groups[i].escape()
	}
	return groups
}

// escape replaces control characters, which schemas and file names can contain.
func (g *Group) escape() {
	g.Name = printable.Line(g.Name)
	for i, d := range g.Details {
		g.Details[i] = Detail{d.Class, printable.Line(d.Subject), printable.Line(d.Text), printable.Line(d.Place)}
	}
}

// isImplied reports whether another finding makes f redundant in a human-readable report.
func isImplied(f compare.Finding, all []compare.Finding) bool {
	switch {
	case f.Kind == upgrade.GoAdded:
		return lastName(f.Field) == "UnknownTags" // it follows from the flexible versions
	case f.Kind == compare.Ignorable && f.Class == compare.Added:
		return slices.ContainsFunc(all, func(o compare.Finding) bool {
			return o.Lost != nil && o.Message == f.Message && o.Field == f.Field
		})
	}
	return false
}

// place returns the position of a difference. It returns an empty string for additions to
// files that are not written yet.
func (r *Report) place(f compare.Finding) string {
	switch {
	case !r.Planned:
		return f.Place().String()
	case f.Old == nil:
		return ""
	}
	return strings.TrimPrefix(f.Old.String(), upgrade.Former)
}

// sharedTexts returns the number of APIs for each sharedText.
func (r *Report) sharedTexts() map[string]int {
	apis := map[string]int{}
	for _, v := range r.Verdicts {
		texts := map[string]bool{}
		for _, f := range v.Findings {
			texts[r.sharedText(f)] = true
		}
		for text := range texts {
			apis[text]++
		}
	}
	delete(apis, "")
	return apis
}

// sharedText describes a difference that many APIs can have in common: a change of a
// message without effect on bytes and code, or a method or constructor that a newer
// kgen generates. It returns an empty string for other differences.
func (r *Report) sharedText(f compare.Finding) string {
	switch {
	case f.Class == compare.Words && f.Field == "":
		return r.describe(f)
	case f.Kind != upgrade.GoAdded:
	case f.Field != "":
		return "new in Go: " + lastName(f.Field) + strings.TrimPrefix(f.New.Value, "func")
	case f.API != upgrade.WholePackage:
		return "new in Go: constructors of structs"
	}
	return ""
}

// add adds a difference. If another message has the same one, it only adds the
// subject.
func (g *Group) add(d Detail) {
	i := slices.IndexFunc(g.Details, func(o Detail) bool { return o.Class == d.Class && o.Text == d.Text })
	if i < 0 {
		g.Details = append(g.Details, d)
		return
	}
	if known := &g.Details[i]; !slices.Contains(strings.Split(known.Subject, ", "), d.Subject) {
		known.Subject += ", " + d.Subject
	}
}

// affectedGo returns the Go name of a field in the old code, with its types if they
// differ. It returns an empty string if the subject of the finding is that name, or if
// nothing changes for Go code.
func (r *Report) affectedGo(f compare.Finding) string {
	if f.Field == "" || !f.Class.AtLeast(compare.Source) {
		return ""
	}
	name := goName(f)
	if f.Kind == compare.FieldRemoved || f.Kind == compare.Name {
		name = oldGoName(f)
	}
	if was, is, differ := r.typesDiffer(f); differ {
		return fmt.Sprintf("%s is %s, was %s", name, is, was)
	}
	if f.Kind == compare.StructName {
		return gogen.StructName(f.Message, f.New.Value) + ", was " + gogen.StructName(f.OldMessage, f.Old.Value)
	}
	if name == f.Subject() {
		return ""
	}
	return name
}

// describe explains a finding, with its effect on bytes and Go code.
func (r *Report) describe(f compare.Finding) string {
	text := r.Explain(f)
	if where := f.Where(); where != "" {
		text += ", changes the bytes of " + where
	}
	if name := r.affectedGo(f); name != "" {
		text += "; in Go: " + name
	}
	if len(f.Others) > 0 {
		text += "; also " + strings.Join(f.Others, ", ")
	}
	return text
}
