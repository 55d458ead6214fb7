package compare

// This file decides whether a list of removed versions approves all incompatible differences.
// If Ping goes from 0-2 to 2, and Watch from 0-1 to none, the list "Ping 0-1" gets this objection:
//
//	if no peer or stored data needs these versions, add these lines to removed.txt:
//	Watch 0-1

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/text/printable"
)

// Objections returns what keeps the list from approving the differences between two sets, or nothing.
// The lines that the list lacks come last, in one objection. Even if diffs cover only some messages,
// to must be the whole set, because every line is checked against it.
// The past has from and its earlier states, the latest first. It is read only if a version returns.
func (r *Removals) Objections(from, to *model.Set, diffs []Difference, past iter.Seq[Commit]) []string {
	a := newApproval(r, from, to)

	objections := append(a.untrueLines(), a.objectionsToRestoring(diffs, past)...)
	var missing []string
	for _, d := range diffs {
		if objection := a.objectionTo(d); objection != "" {
			objections = append(objections, objection)
		} else if line := a.missingLine(d); line != "" {
			missing = append(missing, line)
		}
	}

	// A request and its response have the same objections, and lack the same line.
	objections, missing = withoutRepeats(objections), withoutRepeats(missing)
	if len(missing) > 0 {
		objections = append(objections, fmt.Sprintf("if no peer or stored data needs these versions, add these lines to %s:\n%s",
			r.path, strings.Join(missing, "\n")))
	}
	return objections
}

// An approval applies a list to two sets.
type approval struct {
	*Removals
	linesOf     map[string][]removal      // by listed name, with the oldest versions first
	old, new    map[string]*model.Message // by name
	oldVersions setVersions
	newVersions setVersions
}

func newApproval(r *Removals, from, to *model.Set) *approval {
	byOldestVersion := func(a, b removal) int { return cmp.Compare(a.versions.Low, b.versions.Low) }
	linesOf := map[string][]removal{}
	for _, line := range slices.SortedStableFunc(slices.Values(r.lines), byOldestVersion) {
		linesOf[line.name] = append(linesOf[line.name], line)
	}

	return &approval{
		Removals:    r,
		linesOf:     linesOf,
		old:         messagesByName(from),
		new:         messagesByName(to),
		oldVersions: versionsOf(from),
		newVersions: versionsOf(to),
	}
}

func messagesByName(set *model.Set) map[string]*model.Message {
	messages := map[string]*model.Message{}
	for _, m := range set.Messages {
		messages[m.Name] = m
	}
	return messages
}

// listedName returns the name under which a list has a message of the new set. That is "Ping"
// for PingRequest and PingResponse, or "PingRequest" if a stored message is named Ping.
func (a *approval) listedName(m *model.Message) string {
	api := m.APIName()
	isTaken := api != m.Name && a.new[api] != nil
	if isTaken || api == "" { // a schema can be named just Request
		return api + "Request"
	}
	return api
}

// untrueLines returns an objection to each line that is not true of the new set. So no line can approve
// a removal in advance, and a version cannot return unnoticed after nothing has protected its encoding.
func (a *approval) untrueLines() []string {
	valid := map[string]model.Versions{} // by listed name
	for _, m := range a.new {
		name, versions := a.listedName(m), m.Valid
		if ofPartner, found := valid[name]; found {
			versions = versions.Hull(ofPartner)
		}
		valid[name] = versions
	}

	var objections []string
	for _, line := range a.lines {
		versions, found := valid[line.name]
		if !found {
			objections = append(objections, a.at(line, "the schemas have no API or stored message %.60q; "+
				"correct the name, or delete the line if its schemas are gone for good", line.name))
		} else if returned := versions.Intersect(line.versions); !returned.Empty() {
			objections = append(objections, a.at(line, "%s has %s, which this line lists as removed; "+
				"start at a later version, because old peers or stored data may have other bytes, "+
				"or else take that off the list", line.name, returned.Phrase()))
		}
	}
	return objections
}

// at returns an objection to a line.
func (a *approval) at(line removal, format string, args ...any) string {
	return fmt.Sprintf("%s:%d: %s", a.path, line.number, printable.Line(fmt.Sprintf(format, args...)))
}

// objectionTo returns "" if d is compatible, or if a line can approve it.
func (a *approval) objectionTo(d Difference) string {
	switch {
	case removesStableVersions(d):
		return a.objectionToRemoval(d)
	case d.Class.AtLeast(Drops) || a.freesListedKey(d):
		return refusal(d, remedyFor(d))
	case a.takesListedName(d):
		return a.at(a.linesOf[d.Message][0], "%[1]s is now the name of a stored message; list the API as %[1]sRequest", d.Message)
	}
	return ""
}

func removesStableVersions(d Difference) bool { return d.Kind == ValidVersions && d.Class == Drops }

// objectionToRemoval returns "" if d removes the oldest versions, or all.
func (a *approval) objectionToRemoval(d Difference) string {
	needed, kept := a.needed(d), a.new[d.Message].Valid
	switch {
	case kept.ContainsAll(needed): // a stable version has become unstable
		return refusal(d, keepStable)
	case !kept.Empty() && kept.High < needed.High:
		return refusal(d, "keep the highest version, or the next one would reuse its number; to undo it, retire its fields in a new version")
	}
	return ""
}

// needed returns the versions of d's message that old peers may send.
func (a *approval) needed(d Difference) model.Versions {
	old := a.old[d.OldMessage]
	return a.oldVersions.used(old).Intersect(a.oldVersions.stable(old))
}

// missingLine returns the line that would approve d, or "" if d needs none, or the list has it.
func (a *approval) missingLine(d Difference) string {
	if !removesStableVersions(d) {
		return ""
	}

	m, needed := a.new[d.Message], a.needed(d)
	low, high := int(needed.Low), int(needed.High)
	if !m.Valid.Empty() {
		high = min(high, int(m.Valid.Low)-1)
	}

	name := a.listedName(m)
	for _, line := range a.linesOf[name] {
		if int(line.versions.Low) <= low {
			low = max(low, int(line.versions.High)+1)
		}
	}

	if low > high {
		return ""
	}
	return printable.Line(name + " " + model.Versions{Low: int16(low), High: int16(high)}.String())
}

// freesListedKey reports whether d gives up the key of a listed message. If the sets share no stable version,
// that has only the class Source, but another message would get what old peers send under that key.
func (a *approval) freesListedKey(d Difference) bool {
	changesKey := d.Field == "" && (d.Kind == APIKey || d.Kind == Type) && d.Class == Source
	return changesKey && a.old[d.OldMessage].HasAPIKey && len(a.linesOf[a.listedName(a.new[d.Message])]) > 0
}

// takesListedName reports whether d adds a stored message with the name of a listed API,
// whose lines would then stop protecting the API.
func (a *approval) takesListedName(d Difference) bool {
	return d.Kind == MessageAdded && a.new[d.Message+"Request"] != nil && len(a.linesOf[d.Message]) > 0
}

const keepStable = "remove latestVersionUnstable, because peers do not use an unstable version"

// remedyFor says what to do in place of a difference of a kind that no line approves.
func remedyFor(d Difference) string {
	switch {
	case d.Kind == MessageRemoved:
		return "keep the schemas, and set their validVersions to none, so that nothing else takes the name or the key"
	case d.Kind == LatestUnstable:
		return keepStable
	case d.Kind == APIKey:
		return "keep the key, so that nothing else gets what old peers send under it"
	case d.Kind == Type && d.Field == "":
		return "keep the type, and add another message"
	case d.Kind == TagRemoved:
		return "keep the field and its tag, under any name"
	case d.Kind == Default:
		return "keep the default, and add another field in a new version"
	case d.HidesFailure():
		return "old clients would skip its error code and take a failure for a success, so make the change in a new version"
	}
	return "leave the existing versions as they were, and make the change in a new version"
}

// refusal returns the objection to a difference that no line can approve.
func refusal(d Difference, remedy string) string {
	subject := d.Subject()
	if d.Field == "" {
		subject = d.API
	}
	return printable.Line(fmt.Sprintf("cannot approve %s: %s; %s", subject, d.Text(), remedy))
}

// withoutRepeats keeps the first of equal texts.
func withoutRepeats(texts []string) []string {
	seen := map[string]bool{}
	return slices.DeleteFunc(texts, func(text string) bool {
		isRepeat := seen[text]
		seen[text] = true
		return isRepeat
	})
}
