//go:build !race

package frames

// IsRaceBuild reports whether the program runs under the race detector.
const IsRaceBuild = false
