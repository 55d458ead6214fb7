package overlap

import (
	"runtime"
	"runtime/debug"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// goroutineID returns the number in "goroutine 7 [running]".
func goroutineID() string { return strings.Fields(string(debug.Stack()))[1] }

func TestSpareReaderTakesTheNextTurnUnlessItHasWaitedTooLong(t *testing.T) {
	for name, test := range map[string]struct {
		pause      time.Duration // before each turn starts the next
		goroutines int
	}{
		"busy": {spareTime / 10, 3}, // that of Run, and two that alternate
		"idle": {spareTime + 2, 8},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var r Readers
				turns, goroutines := 0, map[string]bool{}

				r.Run(func() {
					goroutines[goroutineID()] = true
					time.Sleep(test.pause)
					if turns++; turns < 8 {
						r.Next()
					}
					time.Sleep(time.Nanosecond) // so that the turns overlap
				})

				// The bubble would report a goroutine that outlives Run.
				if turns != 8 || len(goroutines) != test.goroutines {
					t.Errorf("%d goroutines took %d turns, want %d and 8", len(goroutines), turns, test.goroutines)
				}
			})
		})
	}
}

func TestRunWaitsForATurnThatEndsItsGoroutine(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var r Readers
		turns := 0

		r.Run(func() {
			if turns++; turns == 1 {
				r.Next()
				return
			}
			time.Sleep(time.Hour)
			turns++
			runtime.Goexit() // as t.Fatal does in a handler
		})

		if turns != 3 {
			t.Errorf("Run has returned before the second turn")
		}
	})
}
