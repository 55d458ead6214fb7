package gomod

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"runtime/debug"
	"strings"
)

// An Origin is where the running kgen comes from: a published version or a
// checkout. The other field is empty.
type Origin struct {
	Version  string
	Checkout string // its absolute folder
}

// FindOrigin finds out where the running kgen comes from.
func FindOrigin() (Origin, error) {
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, m := range append(info.Deps, &info.Main) {
			if m.Path != kgenModule {
				continue
			}
			// Only modules that were downloaded have a checksum.
			if m.Replace == nil && m.Sum != "" {
				return Origin{Version: m.Version}, nil
			}
		}
	}
	checkout, err := findCheckout()
	return Origin{Checkout: checkout}, err
}

// findCheckout returns the checkout that kgen was built from. The program has the
// path of its source, unless it was built with -trimpath. Then it is in the
// checkout, or called from there, or the checkout is nearby.
func findCheckout() (string, error) {
	_, source, _, _ := runtime.Caller(0)
	var places []string
	if filepath.IsAbs(source) {
		places = append(places, filepath.Dir(source))
	}
	if program, err := os.Executable(); err == nil {
		if real, err := filepath.EvalSymlinks(program); err == nil {
			program = real
		}
		places = append(places, filepath.Dir(program))
	}
	wd, err := os.Getwd()
	if err != nil {
		return "", err
	}
	places = append(places, wd)
	for _, place := range places {
		if dir, found := above(place, isCheckout); found {
			return dir, nil
		}
	}
	for _, place := range places {
		switch found := nearby(place); {
		case len(found) == 1:
			return found[0], nil
		case len(found) > 1:
			return "", fmt.Errorf("this kgen was built with -trimpath and does not know which checkout it is from (%s); call it from the folder of the checkout",
				strings.Join(found, ", "))
		}
	}
	return "", errors.New("this kgen was built with -trimpath and does not know which checkout it is from; call it from the folder of the checkout")
}

var moduleLine = regexp.MustCompile(`(?m)^module\s+"?` + regexp.QuoteMeta(kgenModule) + `"?\s*$`)

// isCheckout reports whether dir has the go.mod of kgen.
func isCheckout(dir string) bool {
	text, err := os.ReadFile(filepath.Join(dir, "go.mod"))
	return err == nil && moduleLine.Match(text)
}

// nearby returns the checkouts up to two levels below the first folder above dir
// that has any. It does not look into folders that everybody can write to, such
// as /tmp, since a checkout there may be somebody else's.
func nearby(dir string) (checkouts []string) {
	above(dir, func(folder string) bool {
		info, err := os.Stat(folder)
		if err != nil || info.Mode().Perm()&0o002 != 0 || folder == filepath.Dir(folder) {
			return false
		}
		for _, pattern := range []string{"*", filepath.Join("*", "*")} {
			found, _ := filepath.Glob(filepath.Join(escape(folder), pattern, "go.mod"))
			for _, path := range found {
				if isCheckout(filepath.Dir(path)) {
					checkouts = append(checkouts, filepath.Dir(path))
				}
			}
		}
		return len(checkouts) > 0
	})
	return checkouts
}

// escape quotes the characters of a path that mean something to filepath.Glob.
var escape = func() func(string) string {
	if runtime.GOOS == "windows" {
		return func(path string) string { return path } // Glob has no escapes there
	}
	return strings.NewReplacer(`\`, `\\`, `*`, `\*`, `?`, `\?`, `[`, `\[`).Replace
}()
