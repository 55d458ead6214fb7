package directive

import (
	"os/exec"
	"regexp"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/gotool/gomod"
	"github.com/kgen-go/kgen/internal/gotool/ospath"
)

// MayWrapKgen reports whether the target starts a program that could run kgen without naming it.
// There are four ways to start one, in a recipe or in a shell script that a recipe starts:
//
//	LC_ALL=C bin/wiregen              by a path after an assignment
//	go tool wiregen                   through go tool
//	for s in bin/*; do $$s; done      through a shell variable
//	wiregen                           from a PATH that the makefile sets
func (t *Target) MayWrapKgen() bool {
	var recipes strings.Builder
	for line := range strings.Lines(t.goalText) {
		if strings.HasPrefix(line, "\t") {
			recipes.WriteString(recipeToShell.Replace(strings.TrimLeft(line, " \t@+-")))
		}
	}
	scripts := append(t.inspect(t.goalText).shellScripts, recipes.String())
	return goTool.MatchString(t.goalText) || slices.ContainsFunc(scripts, t.startsWrapper)
}

var (
	// recipeToShell turns $$x into a shell variable, and keeps make's own ${X} from looking like one.
	recipeToShell = strings.NewReplacer("$$", "$", "${", "{", "$<", "./prerequisite")

	goTool          = regexp.MustCompile(`(\bgo[\d.]*|[)}])"?[ \t]+(-C[\s=]+\S+\s+)?tool\s`)
	shellToken      = regexp.MustCompile("(?:\"[^\"\n]*\"|'[^'\n]*'|`[^`\n]*`|\\$\\([^()\n]*\\)|[<>]&|[^\\s;&|])+|[\n;&|]")
	shellAssignment = regexp.MustCompile(`^\w+=`)
	shellVariable   = regexp.MustCompile(`^\$[\w{@]`)
	plainName       = regexp.MustCompile(`^\w[\w.-]*$`)

	// A program can follow one of the commandPrefixes, as in "do env X=1 bin/wiregen".
	commandPrefixes = strings.Fields("! do elif else env exec export if then time until while")
	shellBuiltins   = strings.Fields("break case cd command continue declare done esac eval exit fi for function " +
		"hash local popd pushd read readonly return set shift source trap type ulimit umask unset wait")
)

// startsWrapper reports whether a shell script starts a program in one of the ways of MayWrapKgen.
func (t *Target) startsWrapper(script string) bool {
	script = strings.NewReplacer("\\\n", " ", "\\\r\n", " ").Replace(script)
	setsPath, atProgram, afterAssignment := t.setsPath, true, false
	for _, token := range shellToken.FindAllString(script, -1) {
		word := strings.Trim(token, `(){"'`)
		switch {
		case strings.Contains("\n;&|", token):
			atProgram, afterAssignment = true, false
		case !atProgram || word == "" || slices.Contains(commandPrefixes, word):
		case shellAssignment.MatchString(word):
			afterAssignment = true
			setsPath = setsPath || strings.HasPrefix(word, "PATH=")
		case afterAssignment && strings.Contains(word, "/"), shellVariable.MatchString(word), setsPath && t.needsOwnPath(word):
			return true
		default:
			atProgram = false
		}
	}
	return goTool.MatchString(script)
}

// needsOwnPath reports whether word names a program that is not installed on the user's PATH.
// A program in the repository does not count as installed: under "make check", kgen
// itself has the makefile's PATH.
func (t *Target) needsOwnPath(word string) bool {
	if !plainName.MatchString(word) || slices.Contains(shellBuiltins, word) {
		return false
	}
	path, err := exec.LookPath(word)
	return err != nil || ospath.Contains(gomod.RepositoryRoot(ospath.Real(t.dir)), ospath.Real(path))
}
