package directive

import (
	"os"
	"path/filepath"
	"testing"
)

const ownPath = "PATH := bin:$(PATH)\n"

var wrapperTests = []struct {
	makefile string
	want     bool
}{
	{"all:\n\tLC_ALL=C bin/gen\n", true},
	{"all:\n\t@cd a && A=1 B='x y' C=$$(go env GOOS) ../bin/gen -v\n", true},
	{"all:\n\t(env A=1 \\\n\t\t\"$(CURDIR)/gen\")\n", true},
	{"all: bin/gen\n\tA=1 $<\nbin/gen:\n", true},
	{"all:\n\tgo tool gen\n", true},
	{"GO = go\nGO += -C tools\nall:\n\t$(GO) tool gen\n", true},
	{"all:\n\tfor s in bin/*; do $$s; done\n", true},
	{"all:\n\tif true; then \"$${GEN}\" -v; fi\n", true},
	{ownPath + "all:\n\tgen\n", true},
	{"all:\n\tPATH=bin:$$PATH gen\n", true},
	{"all:\n\tsh tool.sh\n", true},

	{"all:\n\tgen\n", false},
	{"all:\n\tGOBIN=$$(pwd)/bin FLAGS=\"-I a/b\" go install ./cmd/a 2>&1\n", false},
	{"all:\n\techo 'a; $$b' $$c A=1 d/e\n", false},
	{"ifdef X\nGEN = a\nendif\nall:\n\t${GEN} && $(GEN)\n", false},
	{"DIR = $$HOME/bin\nall:\n\tls $(DIR)\n", false},
	{ownPath + "all:\n\tset -e; for a in b; do cd $$a; installed; done\n", false},
	{ownPath + "all:\n\tinstalled docs.py\n", false},
	{"all:\n\tinstalled\nother:\n\tgo tool gen\n", false},
}

func TestMayWrapKgen(t *testing.T) {
	bin := t.TempDir()
	for _, name := range []string{"installed", "installed.exe"} {
		if err := os.WriteFile(filepath.Join(bin, name), nil, 0o755); err != nil {
			t.Fatal(err)
		}
	}
	t.Setenv("PATH", bin)

	for _, test := range wrapperTests {
		writeTree(t, map[string]string{
			"go.mod":      "",
			"Makefile":    test.makefile,
			"tool.sh":     "$GEN\n",
			"docs.py":     "import os\n",
			"wire/doc.go": "",
		})

		if got := inWire("make -C .. all").Inspect().Target.MayWrapKgen(); got != test.want {
			t.Errorf("MayWrapKgen(%q) = %v, want %v", test.makefile, got, test.want)
		}
	}
}

// No line of a script hides a later command that starts a shell variable.
func FuzzStartsWrapper(f *testing.F) {
	for _, test := range wrapperTests {
		f.Add(test.makefile)
	}

	f.Fuzz(func(t *testing.T, script string) {
		if !new(Target).startsWrapper(script + " \n$GEN\n") {
			t.Errorf("missed $GEN after %q", script)
		}
	})
}
