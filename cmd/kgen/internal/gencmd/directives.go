package gencmd

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/gotool/directive"
)

// checkDirectives rejects, under go generate, a second directive that writes to
// folder out: each run would remove the files of the other. It reads the package
// of the directive that runs and the one in out.
func checkDirectives(out string) error {
	if os.Getenv("GOFILE") == "" {
		return nil
	}
	dirs := []string{"."}
	if !isSameFolder(out, ".") {
		dirs = append(dirs, out)
	}
	var places []string
	for _, dir := range dirs {
		directives, _ := directive.ReadFolder(dir) // go generate reports invalid ones
		for _, d := range directives {
			if opts, err := generatesBy(&d); err == nil && opts != nil && isSameFolder(opts.out, out) {
				places = append(places, d.Place())
			}
		}
	}
	return sameOutput(places)
}

// sameOutput returns the error for directives that generate into one folder.
func sameOutput(places []string) error {
	if len(places) < 2 {
		return nil
	}
	return fmt.Errorf("%s generate into the same folder, where each would remove the files of the other: "+
		"write one directive, whose -schemas and -only name what all of them do", strings.Join(places, " and "))
}

// kgenName matches the name of kgen in a command.
var kgenName = regexp.MustCompile(`(^|[^A-Za-z0-9_-])kgen($|[^A-Za-z0-9_-])`)

// namesKgen reports whether a command names kgen anywhere, as in
// sh -c "cd .. && go tool kgen".
func namesKgen(d *directive.Directive) bool {
	return slices.ContainsFunc(d.Words, kgenName.MatchString)
}

// plainArguments returns the arguments of kgen in a directive that runs nothing
// else: "kgen", a path to it, "go tool kgen" or "go run PATH/kgen". These can be
// checked without running them.
func plainArguments(d *directive.Directive) (arguments []string, plain bool) {
	words := d.Words
	if isKgen(words[0]) {
		return words[1:], true
	}
	// "go -C DIR" would change the folder that paths start from.
	if programName(words[0]) != "go" || len(words) < 3 || words[1] != "tool" && words[1] != "run" {
		return nil, false
	}
	tool := slices.IndexFunc(words, isKgen)
	if tool < 0 {
		return nil, false
	}
	return words[tool+1:], true
}

// isKgen reports whether word is the name of kgen, or the path of the program or
// its package.
func isKgen(word string) bool { return programName(word) == "kgen" }

func programName(word string) string {
	word, _, _ = strings.Cut(filepath.ToSlash(word), "@")
	return strings.TrimSuffix(path.Base(word), ".exe")
}

// generatesBy returns the options of a directive that runs kgen in a plain way,
// with paths from the working directory. They are nil for a directive that does
// not generate, such as "kgen version".
func generatesBy(d *directive.Directive) (*generateOptions, error) {
	args, plain := plainArguments(d)
	if !plain {
		return nil, nil
	}
	if len(args) > 0 && !strings.HasPrefix(args[0], "-") {
		if args[0] != "generate" {
			return nil, nil
		}
		args = args[1:]
	}
	dir := filepath.Dir(d.File)
	opts, err := optionsFrom(dir, args)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", d.Place(), err)
	}
	if opts.help || opts.check || opts.diff || opts.update {
		return nil, nil
	}
	if isSameFolder(opts.out, dir) {
		opts.fallback = packageOf(d)
	}
	return opts, nil
}

// packageOf returns the package that a directive belongs to. A directive in an
// external test belongs to the package under test.
func packageOf(d *directive.Directive) string {
	name := d.Package
	if strings.HasSuffix(d.File, "_test.go") {
		name = strings.TrimSuffix(name, "_test")
	}
	if notPackageName(name) != "" {
		return ""
	}
	return name
}
