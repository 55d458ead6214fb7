//go:build !unix

package bench

import (
	"testing"
	"time"
)

var processStart = time.Now()

// cpuTime falls back to wall time on systems without getrusage.
func cpuTime(*testing.B) time.Duration { return time.Since(processStart) }
