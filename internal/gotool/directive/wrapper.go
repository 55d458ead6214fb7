package directive

// This file recognizes make targets that may start a wrapper: a program of the user's that runs kgen
// out of sight. A check tries such targets as a last resort, if a generated package has no other directive.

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
//
// A plain "bin/wiregen" is not among them, because avoidsKgen deals with that.
func (t *Target) MayWrapKgen() bool {
	scripts := append(t.scan(t.goalText).shellScripts, recipesAsScript(t.goalText))

	// Search goalText too, because "go tool" may be in the value of a variable.
	return goTool.MatchString(t.goalText) || slices.ContainsFunc(scripts, t.startsWrapper)
}

// recipesAsScript returns the recipe lines in text, roughly as make would pass them to the shell.
func recipesAsScript(text string) string {
	var script strings.Builder
	for line := range strings.Lines(text) {
		if strings.HasPrefix(line, "\t") {
			command := strings.TrimLeft(line, " \t@+-") // these prefixes are for make
			script.WriteString(recipeToShell.Replace(command))
		}
	}
	return script.String()
}

var recipeToShell = strings.NewReplacer(
	"$$", "$", // $$x is a shell variable
	"${", "{", // make's own ${X} must not look like one
	"$<", "./prerequisite", // any path will do
)

// commandSeparators are the characters that end a shell command.
const commandSeparators = "\n;&|"

// shellWordPart matches one piece of a word. Spaces and separators inside a piece do not end the word.
const shellWordPart = `"[^"\n]*"` + // "a b"
	`|'[^'\n]*'` + // 'a b'
	"|`[^`\n]*`" + // `a b`
	`|\$\([^()\n]*\)` + // $(a b)
	`|[<>]&` + // as in 2>&1
	`|[^\s;&|]` // an ordinary character

var (
	shellToken = regexp.MustCompile(`(?:` + shellWordPart + `)+|[` + commandSeparators + `]`)
	joinLines  = strings.NewReplacer("\\\n", " ", "\\\r\n", " ")

	goTool          = regexp.MustCompile(goProgram + `[ \t]+` + goChdir + `tool\s`)
	shellAssignment = regexp.MustCompile(`^\w+=`)
	shellVariable   = regexp.MustCompile(`^\$[\w{@]`) // $x, ${x} or $@
	plainName       = regexp.MustCompile(`^\w[\w.-]*$`)

	// A program can follow one of the commandPrefixes, as in "do env X=1 bin/wiregen".
	commandPrefixes = strings.Fields("! do elif else env exec export if then time until while")
	shellBuiltins   = strings.Fields("break case cd command continue declare done esac eval exit fi for function " +
		"hash local popd pushd read readonly return set shift source trap type ulimit umask unset wait")
)

// startsWrapper reports whether a shell script starts a program in one of the ways of MayWrapKgen.
// It finds the program of each command by classifying the tokens:
//
//	cd       wire      ;          env     A='x y'     ../bin/gen  -v
//	program  argument  separator  prefix  assignment  program     argument
func (t *Target) startsWrapper(script string) bool {
	script = joinLines.Replace(script)

	var (
		setsPath        = t.setsPath // once set, it holds for the rest of the script
		inArguments     bool         // the current command has had its program
		afterAssignment bool         // the current command has had an assignment
	)
	for _, token := range shellToken.FindAllString(script, -1) {
		word := strings.Trim(token, `(){"'`) // without grouping and quotes
		isSeparator := strings.Contains(commandSeparators, token)

		switch {
		case isSeparator:
			inArguments, afterAssignment = false, false
		case inArguments || word == "" || slices.Contains(commandPrefixes, word):
			// The word is not a program.
		case shellAssignment.MatchString(word):
			afterAssignment = true
			setsPath = setsPath || strings.HasPrefix(word, "PATH=")
		case t.mayBeWrapper(word, afterAssignment, setsPath):
			return true
		default: // an ordinary program
			inArguments = true
		}
	}

	return goTool.MatchString(script)
}

// mayBeWrapper reports whether the program of a command is started by a path after an
// assignment, through a shell variable, or from a changed PATH.
func (t *Target) mayBeWrapper(program string, afterAssignment, setsPath bool) bool {
	byPath := afterAssignment && strings.Contains(program, "/")
	byVariable := shellVariable.MatchString(program)
	return byPath || byVariable || (setsPath && t.needsChangedPath(program))
}

// needsChangedPath reports whether word names a program that is not installed on the user's PATH.
// A program in the repository does not count as installed: under "make check", kgen
// itself has the makefile's PATH.
func (t *Target) needsChangedPath(word string) bool {
	if !plainName.MatchString(word) || slices.Contains(shellBuiltins, word) {
		return false
	}

	path, err := exec.LookPath(word)
	if err != nil {
		return true
	}
	repository := gomod.RepositoryRoot(ospath.Real(t.dir))
	return ospath.Contains(repository, ospath.Real(path))
}
