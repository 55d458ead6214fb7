package report

import (
	"cmp"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/compare"
	"github.com/kgen-go/kgen/internal/compare/upgrade"
)

// This file makes sure that the summary explains every failure and every major bump.
//
// The sections have wording of their own only for common changes. For example, they report
// removed versions by their request, so none of them notices if only a response loses one.
// Such a difference is unmentioned, and [Report.Sections] adds a generic line for it:
//
//	PingResponse: version 0 removed

// unmentioned returns, by class, the differences that need a line in the summary but have none.
func (r *Report) unmentioned() map[compare.Class][]compare.Difference {
	byClass := map[compare.Class][]compare.Difference{}
	for _, v := range r.Verdicts {
		mentioned := r.mentionedKinds(v.Differences)
		for _, d := range v.Differences {
			if r.needsLine(d.Class) && !mentioned[kindAndClass{d.Kind, d.Class}] {
				byClass[d.Class] = append(byClass[d.Class], d)
			}
		}
	}
	return byClass
}

// needsLine reports whether a difference of this class fails the command or calls for a major bump.
func (r *Report) needsLine(class compare.Class) bool {
	return r.Fails(class) || class.AtLeast(compare.Source)
}

// A kindAndClass groups the differences of an API that one line covers, such as the
// removal of a version from both the request and the response.
type kindAndClass struct {
	kind  compare.Kind
	class compare.Class
}

// mentionedKinds returns the groups among the differences of one API that need a line and have one.
func (r *Report) mentionedKinds(diffs []compare.Difference) map[kindAndClass]bool {
	mentioned := map[kindAndClass]bool{}
	for _, d := range diffs {
		group := kindAndClass{d.Kind, d.Class}
		if r.needsLine(d.Class) && !mentioned[group] {
			mentioned[group] = r.mentions(d) || showsInFindMethod(d, diffs)
		}
	}
	return mentioned
}

// mentions reports whether a section has wording for d. It writes the sections for d alone,
// so that their conditions need not be repeated here.
func (r *Report) mentions(d compare.Difference) bool {
	alone := compare.Verdicts([]compare.Difference{d})
	lines := slices.Concat(r.peers(alone), r.broken(alone), r.meaning(alone), r.news(alone))
	return len(lines) > 0
}

// showsInFindMethod reports whether d changes the map keys of a struct, and the summary already
// lists the result. Map keys are the parameters of a generated method such as FindTopic.
func showsInFindMethod(d compare.Difference, all []compare.Difference) bool {
	addsKey := d.NewField != nil && d.NewField.MapKey
	changesKeys := d.Kind == compare.MapKey || addsKey
	return changesKeys && d.Class == compare.Source && slices.ContainsFunc(all, breaksFindMethod)
}

// breaksFindMethod reports whether d changes or removes a Find method.
func breaksFindMethod(d compare.Difference) bool {
	breaksCalls := d.Kind == upgrade.GoType || d.Kind == upgrade.GoRemoved
	return breaksCalls && strings.HasPrefix(lastName(d.Field), "Find")
}

// explained returns the generic lines for breaking differences: one for each explanation,
// such as "PingResponse, PongResponse: version 0 removed".
func (r *Report) explained(diffs []compare.Difference) []string {
	var all listing
	for _, d := range diffs {
		all.add(r.Explain(d), cmp.Or(goName(d), d.Subject()))
	}
	return all.effects()
}

// byKind returns the generic lines for harmless differences, which may be too many to
// explain: one for each kind, such as "Entity type: PingResponse.Name".
func byKind(diffs []compare.Difference) []string {
	var all listing
	for _, d := range diffs {
		kind := strings.ReplaceAll(string(d.Kind), "-", " ")
		all.add(strings.ToUpper(kind[:1])+kind[1:], d.Subject())
	}
	return all.lines()
}
