package cmdline

import (
	"os/exec"
	"runtime"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestForShell(t *testing.T) {
	tests := map[string]struct{ word, want string }{
		"path":               {"../größe/a_b-1.jar", "../größe/a_b-1.jar"},
		"list":               {"Fetch=4+,main:schemas", "Fetch=4+,main:schemas"},
		"empty":              {"", `""`},
		"space":              {"my schemas", `"my schemas"`},
		"pattern":            {"Fetch*.json", `"Fetch*.json"`},
		"leading equals":     {"=ls", `"=ls"`},
		"exclamation mark":   {"fork.zip!protocol", "'fork.zip!protocol'"},
		"control characters": {"a\x1b[m\n", `$'a\x1b[m\x0a'`},
		"text direction":     {"\u202e", `$'\xe2\x80\xae'`},
		"invalid UTF-8":      {"\x9b", `$'\x9b'`},
		"both quotes":        {`it's "a"`, `'it'\''s "a"'`},
	}

	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			if got := ForShell(test.word); got != test.want {
				t.Errorf("ForShell(%q) = %s, want %s", test.word, got, test.want)
			}
		})
	}
}

func TestShellsSplitTheLine(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("for Unix")
	}
	words := []string{"", "{a,b}", "[a]", "it's!x", "a\x1bb", "\tit's!x\\n$HOME", "größe\u200c"}
	for c := ' '; c <= '~'; c++ {
		words = append(words, string(c), string(c)+"ls", "shell"+string(c)+"go")
	}

	for shell, flag := range map[string]string{"bash": "--norc", "zsh": "-f"} {
		t.Run(shell, func(t *testing.T) {
			if _, err := exec.LookPath(shell); err != nil {
				t.Skipf("needs %s", shell)
			}

			out, err := exec.Command(shell, flag, "-c", `printf '%s\n' `+ForShell(words...)).Output()
			if err != nil {
				t.Fatal(err)
			}

			got := strings.Split(strings.TrimSuffix(string(out), "\n"), "\n")
			if diff := cmp.Diff(words, got); diff != "" {
				t.Errorf("-want +got:\n%s", diff)
			}
		})
	}
}
