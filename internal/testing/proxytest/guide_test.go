package proxytest

import "testing"

// TestGuide runs the tests in testdata/guide on the code in docs/proxy.md.
func TestGuide(t *testing.T) {
	if testing.Short() {
		t.Skip("runs the go command")
	}
	Go(t, "../../..", "guide", "test", "-vet=off", "-count=1")
}
