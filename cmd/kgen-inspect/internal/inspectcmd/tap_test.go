package inspectcmd

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/internal/inspect/layout"
)

func TestTapReportsWriteError(t *testing.T) {
	if _, err := os.Stat("/dev/full"); err != nil || runtime.GOOS != "linux" {
		t.Skip("needs /dev/full")
	}
	broker, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer broker.Close()

	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	opts := &tapOptions{listen: "127.0.0.1:0", to: broker.Addr().String(), write: "/dev/full"}

	err = opts.forward(ctx, &layout.Catalog{}, &tapPrinter{}, base.Stdio{Err: io.Discard})
	if !errors.Is(err, syscall.ENOSPC) {
		t.Errorf("forward returned %v, want ENOSPC", err)
	}
}

// previousCapture is longer than any capture of these tests.
var previousCapture = strings.Repeat("previous", 1000)

// tapOverPreviousCapture returns the options of a tap whose -write file exists, and its broker.
func tapOverPreviousCapture(t *testing.T) (*tapOptions, net.Listener) {
	t.Helper()
	broker, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { broker.Close() })

	path := filepath.Join(t.TempDir(), "calls.pcapng")
	if err := os.WriteFile(path, []byte(previousCapture), 0o644); err != nil {
		t.Fatal(err)
	}
	return &tapOptions{listen: "127.0.0.1:0", to: broker.Addr().String(), write: path}, broker
}

func TestTapReplacesCaptureOnlyIfItStarts(t *testing.T) {
	tests := []struct {
		name      string
		change    func(*tapOptions)
		wantStart bool
	}{
		{"busy port", func(opts *tapOptions) { opts.listen = opts.to }, false},
		{"invalid -listen", func(opts *tapOptions) { opts.listen = "no port" }, false},
		{"invalid -to", func(opts *tapOptions) { opts.to = "no port" }, false},
		{"no traffic", func(*tapOptions) {}, true},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			opts, _ := tapOverPreviousCapture(t)
			test.change(opts)
			ctx, cancel := context.WithCancel(t.Context())
			cancel()

			err := opts.forward(ctx, &layout.Catalog{}, &tapPrinter{}, base.Stdio{Err: io.Discard})

			if started := err == nil; started != test.wantStart {
				t.Fatalf("forward returned %v, want success: %v", err, test.wantStart)
			}
			const sectionHeaderSize = 28
			switch got, err := os.ReadFile(opts.write); {
			case err != nil:
				t.Fatal(err)
			case test.wantStart && len(got) != sectionHeaderSize:
				t.Errorf("the file has %d bytes, want only a section header", len(got))
			case !test.wantStart && string(got) != previousCapture:
				t.Errorf("the file starts with %.40q, want the previous capture", got)
			}
		})
	}
}

// onWrite is a writer that passes its data to a function.
type onWrite func(text string)

func (f onWrite) Write(data []byte) (int, error) {
	f(string(data))
	return len(data), nil
}

// Printing may be the last thing that tap does, for example if its terminal has closed.
func TestTapRecordsCallBeforePrintingIt(t *testing.T) {
	catalog := builtIn(t)
	opts, broker := tapOverPreviousCapture(t)
	go func() {
		if conn, err := broker.Accept(); err == nil {
			defer conn.Close()
			io.CopyN(io.Discard, conn, int64(len(heartbeatFrame)))
			io.WriteString(conn, heartbeatResponseFrame)
		}
	}()

	// The first line of the log has the tap's address. The first call stops the tap.
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	log := make(chan string, 10)
	var printed string
	var recorded []byte
	std := base.Stdio{
		Err: onWrite(func(line string) { log <- line }),
		Out: onWrite(func(line string) {
			printed = line
			recorded, _ = os.ReadFile(opts.write)
			cancel()
		}),
	}
	p := &tapPrinter{capturePrinter: capturePrinter{catalog: catalog, std: std, linesOnly: true}}
	done := make(chan error, 1)
	go func() { done <- opts.forward(ctx, catalog, p, std) }()

	select {
	case err := <-done:
		t.Fatalf("the tap did not start: %v", err)
	case line := <-log:
		client, err := net.Dial("tcp", strings.Fields(line)[0])
		if err != nil {
			t.Fatal(err)
		}
		defer client.Close()
		io.WriteString(client, heartbeatFrame)
	}
	if err := <-done; err != nil {
		t.Fatal(err)
	}

	var got strings.Builder
	err := printCapture(&decodeOptions{}, catalog, base.Stdio{Out: &got, Err: &got}, bytes.NewReader(recorded))
	if want := "#1 Heartbeat v0, 26 bytes, answered"; err != nil || !strings.Contains(got.String(), want) {
		t.Errorf("when tap printed %q, the capture had %q (error %v), want %q", printed, &got, err, want)
	}
}

// A Heartbeat v0 call with correlation ID 1.
const (
	heartbeatFrame = "\x00\x00\x00\x16\x00\x0c\x00\x00\x00\x00\x00\x01\x00\x02me" + // size and header
		"\x00\x01g\x00\x00\x00\x07\x00\x01m" // group, generation and member
	heartbeatResponseFrame = "\x00\x00\x00\x06\x00\x00\x00\x01\x00\x00"
)

func TestCaptureIsPrivate(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("Windows has no permission bits")
	}

	for name, isNew := range map[string]bool{"new": true, "replaced": false} {
		t.Run(name, func(t *testing.T) {
			opts, _ := tapOverPreviousCapture(t)
			if isNew {
				opts.write += ".new"
			}
			ctx, cancel := context.WithCancel(t.Context())
			cancel()

			if err := opts.forward(ctx, &layout.Catalog{}, &tapPrinter{}, base.Stdio{Err: io.Discard}); err != nil {
				t.Fatal(err)
			}

			info, err := os.Stat(opts.write)
			if err != nil {
				t.Fatal(err)
			}
			if got := info.Mode().Perm(); got != 0o600 {
				t.Errorf("the capture has mode %o, want 600", got)
			}
		})
	}
}
