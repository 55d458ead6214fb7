package directive

// This file decides whether a make command clearly does not reach kgen, although its makefile
// mentions it. It understands only plain rules and variables. Anything else counts as
// reaching kgen, because skipping a target by mistake would let stale code pass a check.

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/gotool/ospath"
)

// avoidsKgen reports whether inv, a make command, clearly does not reach kgen.
func avoidsKgen(inv *Invocation) bool {
	dir, file, goals, understood := parseMakeCommand(inv)
	if !understood {
		return false
	}
	text, err := os.ReadFile(ospath.In(dir, file))
	if err != nil {
		return false
	}
	m, understood := parseMakefile(string(text))
	if !understood {
		return false
	}
	reached, understood := m.reach(goals, file)
	if !understood || mayReachKgen.MatchString(reached) {
		return false
	}
	scripts := &Inspection{dirs: []string{dir}, seen: map[string]bool{}}
	words := shellWords(reached)
	scripts.scan(words, MayRunKgen)
	return scripts.Evidence == OtherTool && !slices.ContainsFunc(words, scripts.isUnreadScript)
}

// mayReachKgen matches kgen, and the commands that can start it without naming it.
var mayReachKgen = regexp.MustCompile(`(?i)kgen|\bg?make\b|(\bgo|[)}]) +(-C +\S+ +)?generate\b`)

// isUnreadScript reports whether word names a script that scan has not found.
func (in *Inspection) isUnreadScript(word string) bool {
	for path := range in.seen {
		if filepath.Base(path) == filepath.Base(word) {
			return false
		}
	}
	return slices.Contains(scriptExtensions, filepath.Ext(word))
}

// harmlessMakeFlag matches the flags that do not change which recipes make can run.
var harmlessMakeFlag = regexp.MustCompile(`^(-[sBk]+|-j\d*|--(silent|quiet|always-make|keep-going|no-print-directory))$`)

// parseMakeCommand returns the directory in which make runs, its makefile and its goals.
func parseMakeCommand(inv *Invocation) (dir, file string, goals []string, understood bool) {
	dir = inv.Dir
	for i := 0; i < len(inv.Args); i++ {
		switch arg, hasValue := inv.Args[i], i+1 < len(inv.Args); {
		case arg == "-C" && hasValue:
			i++
			dir = ospath.In(dir, inv.Args[i])
		case arg == "-f" && hasValue && file == "":
			i++
			file = inv.Args[i]
		case harmlessMakeFlag.MatchString(arg):
		case strings.HasPrefix(arg, "-") || strings.Contains(arg, "="):
			return "", "", nil, false
		default:
			goals = append(goals, arg)
		}
	}
	for _, name := range taskFiles["make"] {
		if file == "" && exists(filepath.Join(dir, name)) {
			file = name
		}
	}
	return dir, file, goals, file != "" && !inv.opaque && len(inv.env) == 0 && inv.goVerb == ""
}

// A makefile holds the rules and variables in all branches of a makefile's conditionals.
type makefile struct {
	rules     []*rule
	variables map[string][]string // every assigned value
	global    []string            // text that can affect any target
	inRule    bool                // while parsing: no assignment has followed the last rule
}

type rule struct {
	targets, prerequisites string
	recipe                 []string
}

var (
	makeAssignment  = regexp.MustCompile(`^((?:export|override)\s+)*([\w.-]+)\s*(:{0,3}|[?+!])=\s*(.*)$`)
	makeConditional = regexp.MustCompile(`^(ifn?eq|ifn?def|else|endif)\b`)
	makeRuleLine    = regexp.MustCompile(`^([^:=;]+)::?([^:=;]*)(?:;(.*))?$`)
	makeDirective   = regexp.MustCompile(`^(-?include|sinclude|-?load|define|export|vpath)\s|\$[({](eval|guile)\s|^(\.RECIPEPREFIX|\.EXPORT_ALL_VARIABLES|VPATH)\b`)
	makeVariable    = regexp.MustCompile(`\$[({]([\w.-]+)[)}]`)
	computedName    = regexp.MustCompile(`\$[({][\w.-]*\$`)
	makeName        = regexp.MustCompile(`[\w.-]+`)
)

func parseMakefile(text string) (m *makefile, understood bool) {
	m = &makefile{variables: map[string][]string{}}
	text = strings.NewReplacer("\\\r\n", " ", "\\\n", " ").Replace(text)
	for line := range strings.Lines(text) {
		if strings.HasPrefix(line, "\t") && len(m.rules) > 0 {
			last := m.rules[len(m.rules)-1]
			last.recipe = append(last.recipe, line)
			if m.inRule { // otherwise the line may be indented in a conditional
				continue
			}
		}
		if !m.addLine(strings.TrimSpace(line)) {
			return nil, false
		}
	}
	return m, true
}

// addLine adds a line that is not part of a recipe, and reports whether it understands it.
func (m *makefile) addLine(line string) bool {
	if match := makeAssignment.FindStringSubmatch(line); match != nil {
		modifier, name, operator, value := match[1], match[2], match[3], match[4]
		m.variables[name] = append(m.variables[name], value)
		m.inRule = false
		runsAtOnce := operator == "!" || (operator != "" && strings.Contains(value, "shell"))
		if modifier != "" || runsAtOnce || name == "SHELL" || name[0] == '.' {
			m.global = append(m.global, value)
		}
		return !makeDirective.MatchString(name + " " + value)
	}
	code, _, _ := strings.Cut(line, "#")
	match := makeRuleLine.FindStringSubmatch(code)
	switch {
	case code == "":
	case makeConditional.MatchString(code):
		m.global = append(m.global, code)
	case match == nil || makeDirective.MatchString(code):
		return false
	default:
		_, recipe, _ := strings.Cut(line, ";")
		m.inRule = true
		m.rules = append(m.rules, &rule{match[1], match[2], []string{recipe + "\n"}})
	}
	return true
}

// expand replaces the variables that have exactly one value. It leaves deeply nested ones.
func (m *makefile) expand(text string) string {
	const maxNesting = 4
	for range maxNesting {
		budget := maxScriptSize - len(text)
		text = makeVariable.ReplaceAllStringFunc(text, func(reference string) string {
			values := m.variables[strings.Trim(reference, "$(){}")]
			if len(values) != 1 || len(values[0]) > budget {
				return reference
			}
			budget -= len(values[0])
			return values[0]
		})
	}
	return text
}

// reach returns the text of the recipes and variables that make may use for the goals.
func (m *makefile) reach(goals []string, file string) (text string, understood bool) {
	const anyTarget = "" // stands for the targets that every goal may need, such as patterns and computed names
	byTarget := map[string][]*rule{}
	for _, r := range m.rules {
		for _, target := range strings.Fields(m.expand(r.targets)) {
			target = filepath.Clean(target)
			isSpecial := target[0] == '.' && !strings.ContainsAny(target, `/\`)
			switch {
			case target == ".PHONY":
				continue
			case strings.EqualFold(target, filepath.Clean(file)): // make first remakes the makefile
				target = anyTarget
			case isSpecial || strings.ContainsAny(target, "%$*?["):
				target = anyTarget
			case len(goals) == 0:
				goals = append([]string{target}, m.variables[".DEFAULT_GOAL"]...)
			}
			byTarget[target] = append(byTarget[target], r)
		}
	}

	var reached strings.Builder
	reached.WriteString(strings.Join(m.global, "\n") + "\n")
	seen := map[*rule]bool{}
	queue := slices.Clone(byTarget[anyTarget])
	visit := func(targets string) bool {
		for _, target := range strings.Fields(targets) {
			queue = append(queue, byTarget[filepath.Clean(target)]...)
			delete(byTarget, filepath.Clean(target))
		}
		return !strings.ContainsAny(targets, "$*?[")
	}
	understood = visit(strings.Join(goals, " "))
	for i := 0; i < len(queue) && understood; i++ {
		if r := queue[i]; !seen[r] {
			seen[r] = true
			prerequisites := m.expand(r.prerequisites)
			understood = visit(prerequisites) && !mayMatch(prerequisites, byTarget)
			reached.WriteString(r.targets + " " + prerequisites + "\n" + strings.Join(r.recipe, ""))
		}
	}
	text = m.withVariables(reached.String())
	return m.expand(text), understood && !computedName.MatchString(text)
}

// mayMatch reports whether a prerequisite with % may stand for one of the targets.
func mayMatch(prerequisites string, byTarget map[string][]*rule) bool {
	for _, pattern := range strings.Fields(prerequisites) {
		_, suffix, isPattern := strings.Cut(pattern, "%")
		if !isPattern {
			continue
		}
		for target := range byTarget {
			if strings.HasSuffix(target, suffix) {
				return true
			}
		}
	}
	return false
}

// withVariables appends the values of all variables whose names occur in text, directly or through others.
func (m *makefile) withVariables(text string) string {
	parts := []string{text}
	seen := map[string]bool{}
	for i := 0; i < len(parts); i++ {
		for _, name := range makeName.FindAllString(parts[i], -1) {
			if !seen[name] {
				seen[name] = true
				parts = append(parts, m.variables[name]...)
			}
		}
	}
	return strings.Join(parts, "\n")
}
