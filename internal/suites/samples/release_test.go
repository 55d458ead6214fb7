package samples_test

import (
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/suites/samples"
	"github.com/kgen-go/kgen/internal/testing/program"
)

// Each schema in testdata/release has some of the ways to put bytes inside an array.
func TestPrivateMessagesReleaseEarlierInputs(t *testing.T) {
	if testing.Short() {
		t.Skip("starts the go command")
	}

	schemas, err := filepath.Abs("testdata/release")
	if err != nil {
		t.Fatal(err)
	}
	module, err := program.New(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	if err := module.Add("private", schemas, model.Options{}); err != nil {
		t.Fatal(err)
	}
	binary, err := module.Build(samples.Path, "Main")
	if err != nil {
		t.Fatal(err)
	}

	for _, check := range []string{"layout", "release"} {
		t.Run(check, func(t *testing.T) {
			if out, err := exec.Command(binary, check, "1").CombinedOutput(); err != nil {
				t.Errorf("%v\n%s", err, out)
			}
		})
	}
}
