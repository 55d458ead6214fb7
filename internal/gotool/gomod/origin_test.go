package gomod

import (
	"path/filepath"
	"strings"
	"testing"
)

func TestMissingCheckoutIsExplained(t *testing.T) {
	for name, test := range map[string]struct{ source, want string }{
		"deleted clone": {filepath.Join(t.TempDir(), "kgen", "main.go"), "moved or deleted"},
		"trimmed path":  {KgenModule + "/main.go", "-trimpath"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())

			checkout, err := findCheckout(test.source)

			if err == nil {
				t.Skipf("the temporary directory is near the checkout %s", checkout)
			}
			if !strings.Contains(err.Error(), test.want) {
				t.Errorf("got error %q, want one with %q", err, test.want)
			}
		})
	}
}
