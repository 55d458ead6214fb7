package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/rogpeppe/go-internal/txtar"

	"github.com/kgen-go/kgen/cmd/internal/clitest"
)

func TestMain(m *testing.M) { clitest.Main(m, main) }

// TestScript runs the cases in testdata/script. They use the commands of testscript and these.
func TestScript(t *testing.T) {
	testscript.Run(t, testscript.Params{
		Dir: filepath.Join("testdata", "script"),
		Cmds: map[string]func(*testscript.TestScript, bool, []string){
			"exits":   clitest.Exits,
			"filesof": filesOf,
			"pcap":    writeCapture,
		},
		Condition: clitest.Condition,
		Setup: func(env *testscript.Env) error {
			root, err := filepath.Abs(filepath.Join("..", ".."))
			env.Setenv("KGEN", root)
			env.Setenv("GORACE", os.Getenv("GORACE"))
			return err
		},
	})
}

// filesOf extracts the files of one of kgen's scripts, so that both tools get the same schemas:
//
//	filesof forks
func filesOf(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 1 {
		ts.Fatalf("usage: filesof script")
	}
	archive, err := txtar.ParseFile(filepath.Join("..", "kgen", "testdata", "script", args[0]+".txtar"))
	ts.Check(err)
	ts.Check(txtar.Write(archive, ts.MkAbs(".")))
}
