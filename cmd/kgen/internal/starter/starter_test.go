package starter

import (
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/kgen-go/kgen/internal/gotool/gomod"
)

func TestHintsUseTheToolOfAWorkspace(t *testing.T) {
	const (
		tool  = "go tool kgen"
		plain = "kgen"
	)
	for name, tt := range map[string]struct {
		uses   string // the directives of go.work and other.work
		dir    string // the working directory
		gowork string
		want   string
	}{
		"root":              {uses: "use ./plain\nuse ./pinned // ours\n", want: tool},
		"block":             {uses: "use (\r\n\t./plain\r\n\tpinned\r\n)\r\n", want: tool},
		"quoted":            {uses: `use "./my pinned"`, want: tool},
		"below_root":        {uses: "use ./pinned", dir: "docs", want: tool},
		"other_module":      {uses: "use ./plain\nuse ./pinned", dir: "plain", want: tool},
		"no_tool":           {uses: "use ./plain", want: plain},
		"comment":           {uses: "use (\n\t///../pinned\n\t// ./pinned\n)\n// use ./pinned", want: plain},
		"replacement":       {uses: "replace (\n\texample.com/pinned => ./pinned\n)", want: plain},
		"unused_module":     {uses: "use ./plain", dir: "pinned", want: tool},
		"auto":              {uses: "use ./pinned", gowork: "auto", want: tool},
		"off":               {uses: "use ./pinned", gowork: "off", want: plain},
		"off_in_module":     {uses: "use ./plain", dir: "pinned", gowork: "off", want: tool},
		"named_file":        {uses: "use ../pinned", gowork: "docs/other.work", want: tool},
		"standalone_module": {uses: "use ./alone\nuse ./pinned", dir: "alone", want: "go run ./internal/kgen/_run"},
	} {
		t.Run(name, func(t *testing.T) {
			const pinned = "module example.com/pinned\n\ntool github.com/kgen-go/kgen/cmd/kgen\n"
			root := t.TempDir()
			err := os.CopyFS(root, fstest.MapFS{
				"go.work":                          {Data: []byte("go " + gomod.MinGo + "\n\n" + tt.uses)},
				"docs/other.work":                  {Data: []byte("go " + gomod.MinGo + "\n\n" + tt.uses)},
				"pinned/go.mod":                    {Data: []byte(pinned)},
				"my pinned/go.mod":                 {Data: []byte(pinned)},
				"plain/go.mod":                     {Data: []byte("module example.com/plain\n")},
				"alone/go.mod":                     {Data: []byte("module example.com/alone\n")},
				"alone/internal/kgen/_run/main.go": {Data: []byte("package main\n")},
			})
			if err != nil {
				t.Fatal(err)
			}

			gowork := tt.gowork
			if filepath.Ext(gowork) == ".work" {
				gowork = filepath.Join(root, gowork)
			}
			t.Setenv("GOWORK", gowork)
			t.Chdir(filepath.Join(root, tt.dir))

			if got := Kgen(); got != tt.want {
				t.Errorf("got %q, want %q", got, tt.want)
			}
		})
	}
}
