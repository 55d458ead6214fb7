package replica

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/gotool/directive"
	"github.com/kgen-go/kgen/internal/gotool/ospath"
	"github.com/kgen-go/kgen/internal/gotool/sandbox"
)

func TestFailureNamesMissingLinkOnWindows(t *testing.T) {
	t.Setenv("PATH", "") // every directive fails
	for _, test := range []struct {
		name, argument string
		wantNote       bool
	}{
		{"outside the repository", "../outside/schemas", runtime.GOOS == "windows"},
		{"inside the repository", "../app", false},
		{"missing in the original too", "../outside/missing", false},
	} {
		t.Run(test.name, func(t *testing.T) {
			dir := ospath.Real(t.TempDir())
			schemas := filepath.Join(dir, "outside", "schemas")
			r := &Replica{sandbox: sandbox.Dir(ospath.Real(t.TempDir())), root: filepath.Join(dir, "app")}
			err := errors.Join(
				os.MkdirAll(schemas, 0o755),
				os.MkdirAll(r.root, 0o755),
				os.MkdirAll(r.sandbox.Mirror(r.root), 0o755),
				// A file in place of its directory prevents the link even for an administrator.
				os.WriteFile(r.sandbox.Mirror(filepath.Dir(schemas)), nil, 0o644),
			)
			if err != nil {
				t.Fatal(err)
			}
			d := &directive.Directive{File: filepath.Join(r.root, "doc.go"), Words: []string{"generate", test.argument}}

			_, err = r.Run(t.Context(), d)

			if err == nil || !strings.HasPrefix(err.Error(), "the directive fails") {
				t.Fatalf("Run() = %v, want the failure of the directive", err)
			}
			_, note, hasNote := strings.Cut(err.Error(), "\nthe copy lacks ")
			if hasNote != test.wantNote {
				t.Errorf("Run() = %v, want a note about the link: %t", err, test.wantNote)
			}
			if hasNote && !strings.HasPrefix(note, schemas+", because kgen cannot create a symbolic link") {
				t.Errorf("Run() = %v, want the note to name %s and the cause", err, schemas)
			}
		})
	}
}
