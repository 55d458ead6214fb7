package base

import (
	"fmt"
	"io"
	"os"
	"time"

	"github.com/kgen-go/kgen/internal/text/printable"
)

// Announce prints what kgen is doing if that takes longer than a second. Call the
// function it returns when the work is done.
func Announce(w io.Writer, work string) (done func()) {
	timer := time.NewTimer(time.Second)
	finished, stopped := make(chan struct{}), make(chan struct{})

	go func() {
		defer close(stopped)
		select {
		case <-timer.C:
			fmt.Fprintf(w, "%s: %s\n", Program, printable.Line(work))
		case <-finished:
			timer.Stop()
		}
	}()

	return func() {
		close(finished)
		<-stopped
	}
}

// IsTerminal reports whether w is a terminal.
func IsTerminal(w io.Writer) bool {
	f, isFile := w.(*os.File)
	if !isFile {
		return false
	}

	info, err := f.Stat()
	if err != nil || info.Mode()&os.ModeCharDevice == 0 {
		return false
	}

	null, err := os.Stat(os.DevNull)
	return err != nil || !os.SameFile(info, null)
}
