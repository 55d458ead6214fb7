package directive

// This file finds the text of a makefile that make may use for its goals, the targets
// on its command line. It follows prerequisites from rule to rule. In
//
//	FROM = upstream
//	gen: fetch
//		kgen
//	fetch:
//		cp -r $(FROM) schemas
//	publish:
//		git push
//
// the goal gen reaches "kgen" and "cp -r upstream schemas", but not "git push".

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// computedName matches a variable whose name depends on another, as in $(GEN_$(OS)) or $(call GEN_$(OS)).
var computedName = regexp.MustCompile(`\$[({]((call|value)\s+)?[\w.-]*\$`)

// reach returns the text that make may use for the goals: the lines in common, the rules that
// the goals lead to, and the variables of both. file is the name of the makefile.
// If understood is false, make may use other text too.
func (m *makefile) reach(goals []string, file string, common []string) (text string, understood bool) {
	if len(goals) == 0 {
		goals = m.defaultGoals(file)
	}
	w := newRuleWalk(m.rules, file)

	// A goal without a rule is left to an implicit rule, or is the value of a flag, as in -j 4.
	lacksRule := func(goal string) bool { return w.unvisited[filepath.Clean(goal)] == nil }
	if slices.ContainsFunc(goals, lacksRule) {
		return "", false
	}

	rules, understood := w.run(goals)
	text = strings.Join(common, "\n") + "\n" + rules
	text = strings.Join(m.withVariables(text), "\n")
	return m.expand(text, nil), understood && !computedName.MatchString(text)
}

// defaultGoals returns the goals that make may choose if its command line has none: any value of
// .DEFAULT_GOAL, and the first ordinary target. If that target is in a conditional, the next may be first too.
func (m *makefile) defaultGoals(file string) []string {
	goals := slices.Clone(m.variables[".DEFAULT_GOAL"])
	for _, r := range m.rules {
		for _, target := range targetNames(r.targets) {
			if servesAnyGoal(target, file) {
				continue
			}
			goals = append(goals, target)
			if r.depth <= 0 {
				return goals
			}
		}
	}
	return goals
}

// targetNames splits a list of targets. It cleans them, because ./gen and gen are the same target.
func targetNames(list string) []string {
	names := strings.Fields(list)
	for i, name := range names {
		names[i] = filepath.Clean(name)
	}
	return names
}

// servesAnyGoal reports whether make may use the rule for target although no prerequisite spells its name.
func servesAnyGoal(target, file string) bool {
	isMakefile := strings.EqualFold(target, filepath.Clean(file))       // make first remakes the makefile
	isSpecial := target[0] == '.' && !strings.ContainsAny(target, `/\`) // such as .DEFAULT
	isPattern := strings.Contains(target, "%")
	return isMakefile || isSpecial || isPattern || isComputed(target)
}

// isComputed reports whether names has a wildcard, a function or a variable that could not be expanded.
func isComputed(names string) bool { return strings.ContainsAny(names, "$*?[") }

// A ruleWalk is a breadth-first search through the rules of a makefile.
type ruleWalk struct {
	unvisited map[string][]*rule // by target; visit moves an entry to the queue
	queue     []*rule            // the rules reached so far; one with several targets may repeat
}

// anyGoal is the key in ruleWalk.unvisited for all targets that satisfy servesAnyGoal.
// Their rules start out in the queue, and the entry is never removed.
const anyGoal = ""

func newRuleWalk(rules []*rule, file string) *ruleWalk {
	byTarget := map[string][]*rule{}
	for _, r := range rules {
		for _, target := range targetNames(r.targets) {
			if target == ".PHONY" { // its prerequisites are only declared, not made
				continue
			}
			if servesAnyGoal(target, file) {
				target = anyGoal
			}
			byTarget[target] = append(byTarget[target], r)
		}
	}
	return &ruleWalk{unvisited: byTarget, queue: slices.Clone(byTarget[anyGoal])}
}

// run returns the text of the rules that the goals lead to. It stops at a name that it cannot follow.
func (w *ruleWalk) run(goals []string) (text string, understood bool) {
	var b strings.Builder
	done := map[*rule]bool{}

	understood = w.visit(strings.Join(goals, " "))
	for i := 0; i < len(w.queue) && understood; i++ { // the queue grows
		r := w.queue[i]
		if done[r] {
			continue
		}
		done[r] = true

		understood = w.visit(r.prerequisites) && !w.mayMatchUnvisited(r.prerequisites)
		b.WriteString(r.targets + " " + r.prerequisites + "\n")
		b.WriteString(strings.Join(r.recipe, ""))
	}
	return b.String(), understood
}

// visit queues the rules for a list of targets. It reports whether all their names are literal.
func (w *ruleWalk) visit(targets string) (understood bool) {
	for _, target := range targetNames(targets) {
		w.queue = append(w.queue, w.unvisited[target]...)
		delete(w.unvisited, target)
	}
	return !isComputed(targets)
}

// mayMatchUnvisited reports whether a prerequisite such as %.go may stand for an unvisited
// target such as wire.go, whose rule the walk would miss.
func (w *ruleWalk) mayMatchUnvisited(prerequisites string) bool {
	for _, pattern := range strings.Fields(prerequisites) {
		_, suffix, isPattern := strings.Cut(pattern, "%")
		if !isPattern {
			continue
		}
		for target := range w.unvisited {
			if strings.HasSuffix(target, suffix) {
				return true
			}
		}
	}
	return false
}
