//go:build !linux

package limits

// capMemory does nothing, because only Linux applies such a limit to Go's heap. The tests still check the peak.
func capMemory(uint64) error { return nil }
