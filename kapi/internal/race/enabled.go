//go:build race

package race

// Enabled reports whether the program runs under the race detector.
const Enabled = true
