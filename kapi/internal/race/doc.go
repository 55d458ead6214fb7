// Package race tells whether the race detector is on. It imports nothing.
package race
