//go:build unix

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// The scripts must work in the shells themselves. Bash and zsh get the lines as keys,
// with a tab at the end. The function kgen-inspect then prints the completed line to $OUT.
// Fish prints its candidates for the last word.
func TestCompletionScripts(t *testing.T) {
	lines := []string{
		"layout DeleteRecordsReq",
		"docs -schemas embedded:raf",
		"layout -kind=coordinator-k",
		"docs -out complete_t",
		"docs -out=complete_t",
	}
	want := "layout DeleteRecordsRequest\n" +
		"docs -schemas embedded:raft\n" +
		"layout -kind=coordinator-key\n" +
		"docs -out complete_test.go\n" +
		"docs -out=complete_test.go\n"

	function := `kgen-inspect() { if [ "$1" = __complete ]; then command kgen-inspect "$@"; else echo "$*" >>"$OUT"; fi; }`
	keys := "kgen-inspect " + strings.Join(lines, "\t\nkgen-inspect ") + "\t\nexit\n"

	tests := map[string]struct {
		args  []string
		stdin string
	}{
		"bash": {[]string{"--norc", "-i"}, `eval "$(kgen-inspect completion bash)"` + "\n" + function + "\n" + keys},
		"zsh": {[]string{"-f", "-c", `
			zmodload zsh/zpty
			zpty shell zsh -f -i
			zpty -w shell 'autoload -Uz compinit; compinit -u -D; source <(kgen-inspect completion zsh); ` + function + `; PS1=REA""DY'
			zpty -r shell text "*READY*"
			zpty -w -n shell "$(cat)"$'\n'
			while zpty -r shell text; do :; done`}, keys},
		"fish": {[]string{"--no-config", "-c", `
			kgen-inspect completion fish | source
			while read line
				echo (string replace -r '\S+$' '' -- $line)(complete -C "kgen-inspect $line" | string replace -r '\t.*' '') >>$OUT
			end`}, strings.Join(lines, "\n") + "\n"},
	}

	for shell, test := range tests {
		t.Run(shell, func(t *testing.T) {
			if _, err := exec.LookPath(shell); err != nil {
				t.Skipf("needs %s", shell)
			}

			output := filepath.Join(t.TempDir(), "output")
			cmd := exec.Command(shell, test.args...)
			cmd.Env = append(os.Environ(), "OUT="+output, "HISTFILE=") // or bash would add to the user's history
			cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true}       // an interactive shell would take over the terminal
			cmd.Stdin = strings.NewReader(test.stdin)
			log, err := cmd.CombinedOutput()
			if err != nil {
				t.Error(err)
			}

			got, err := os.ReadFile(output)
			if err != nil {
				t.Error(err)
			}
			if d := cmp.Diff(want, string(got)); d != "" {
				t.Errorf("-want +got:\n%s\n%s", d, log)
			}
		})
	}
}
