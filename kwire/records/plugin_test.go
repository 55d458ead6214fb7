package records_test

import (
	"os"
	"os/exec"
	"testing"
)

// -buildmode=plugin passes -dynlink to the assembler, which some releases of the compression libraries
// do not survive. Passing it only to them needs neither cgo nor another build of the standard library.
func TestCodecsAssembleForPlugin(t *testing.T) {
	if testing.Short() {
		t.Skip("compiles the compression libraries")
	}

	cmd := exec.Command("go", "build", "-asmflags=github.com/pierrec/...=-dynlink", "-asmflags=github.com/klauspost/...=-dynlink", ".")
	cmd.Env = append(os.Environ(), "GOOS=linux", "GOARCH=amd64")

	if out, err := cmd.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}
