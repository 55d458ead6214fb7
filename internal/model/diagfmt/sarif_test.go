package diagfmt

import (
	"runtime"
	"testing"
)

func TestFileURI(t *testing.T) {
	tests := map[string]string{"a b/#1.json": "a%20b/%231.json", "k.jar!m/A.json": "k.jar!m/A.json"}
	if runtime.GOOS == "windows" {
		tests[`C:\src\a.go`] = "file:///C:/src/a.go"
	} else {
		tests["/src/a.go"] = "file:///src/a.go"
	}

	for path, want := range tests {
		if got := fileURI(path); got != want {
			t.Errorf("fileURI(%q) = %q, want %q", path, got, want)
		}
	}
}
