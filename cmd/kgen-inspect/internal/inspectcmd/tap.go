package inspectcmd

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"sync"
	"syscall"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/cmd/internal/load"
	"github.com/kgen-go/kgen/internal/inspect/capture"
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/inspect/tap"
)

var TapCommand = base.Command{
	Usage: "tap -to ADDRESS [flags]",
	Short: "forward clients to brokers and print the calls",
	Long: `Tap is a proxy that prints each request and its response, which together are a call.
Point it at a plaintext listener of any broker, and point your client at tap. The output
is that of "kgen-inspect decode -pcap", so it hides secrets unless you pass -show-secrets.

	kgen-inspect tap -listen :19092 -to broker:9092
	kgen-inspect tap -to localhost:9092 -only Fetch,Produce -v
	kgen-inspect tap -to localhost:9092 -write session.pcapng

Tap opens a port for every broker and rewrites the broker addresses in responses, so
that clients reach the whole cluster through it. Everything else is forwarded unchanged.
Do not make a broker advertise tap's address, or tap forwards to itself, prints calls
several times, and keeps opening ports.

If tap may have left a broker's address in a response, it warns that clients may bypass
it. The causes include TLS, a malformed response, a duplicate correlation ID, and a
version that needs newer -schemas.

The -write flag replaces an existing file, but only once tap is listening. The capture
has the exact bytes, secrets included, so only its owner can read it. On Windows, it has
the permissions of its directory.

Printing never blocks forwarding. If the output falls too far behind, tap skips calls and
reports the number of bytes skipped; see docs/reference/limits.md.
`,
	Options: func() base.Options { return &tapOptions{} },
}

// tapOptions are the options of tap.
type tapOptions struct {
	schemas    load.ReadOptions
	print      printOptions
	listen, to string
	only       base.List
	write      string
}

func (opts *tapOptions) AddFlags(flags *flag.FlagSet) {
	catalogFlags(flags, &opts.schemas)
	flags.StringVar(&opts.listen, "listen", "localhost:19092",
		"listen for clients on `ADDRESS`; further brokers get the next port numbers")
	flags.StringVar(&opts.to, "to", "", "forward to the broker at `ADDRESS`")
	flags.Var(&opts.only, "only", "print only the APIs in the comma-separated `LIST`; all calls are still forwarded")
	flags.StringVar(&opts.write, "write", "", "record all traffic in the pcapng `FILE`")
	flags.BoolVar(&opts.print.verbose, "v", false, "print the fields of each message")
	base.ChoiceFlag(flags, &opts.print.format, "format", base.FormatText,
		"output format", base.FormatText, base.FormatJSON)
	opts.print.AddFlags(flags)
}

func (opts *tapOptions) Complete(args []string) error {
	if err := base.NoArguments(args); err != nil {
		return err
	}
	if opts.to == "" {
		return errors.New("-to is missing")
	}
	return nil
}

// Run forwards until kgen is interrupted.
func (opts *tapOptions) Run(std base.Stdio) error {
	catalog, err := loadForDecoding(opts.schemas, std)
	if err != nil {
		return err
	}

	var apis []string
	for _, name := range opts.only {
		messages, err := findMessages(catalog, name)
		if err != nil {
			return err
		}
		apis = append(apis, messages[0].APIName())
	}

	p := &tapPrinter{apis: apis, capturePrinter: capturePrinter{
		opts:      &opts.print,
		catalog:   catalog,
		std:       std,
		palette:   palette(opts.print.color, std.Out),
		linesOnly: !opts.print.verbose && opts.print.format == base.FormatText,
	}}

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	return opts.forward(ctx, catalog, p, std)
}

// forward runs the tap until ctx is canceled, and writes the capture of -write.
func (opts *tapOptions) forward(ctx context.Context, catalog *layout.Catalog, p *tapPrinter, std base.Stdio) error {
	calls := tap.NewCalls(catalog, p)
	if opts.write == "" {
		t, err := opts.start(catalog, calls, std)
		if err != nil {
			return err
		}
		<-ctx.Done()
		t.Close()
		return calls.Err()
	}

	f, err := openCaptureFile(opts.write)
	if err != nil {
		return err
	}

	// A call is recorded before it is printed, because kgen may be killed at any time.
	packets := tap.NewPacketWriter(f)
	t, err := opts.start(catalog, tap.All{packets, calls}, std)
	if err != nil {
		return errors.Join(err, f.Close())
	}

	if f.truncate() == nil { // otherwise Flush returns the error
		<-ctx.Done()
	}
	t.Close()
	return errors.Join(calls.Err(), packets.Flush(), f.Close())
}

// start starts a tap that reports traffic to w.
func (opts *tapOptions) start(catalog *layout.Catalog, w tap.Watcher, std base.Stdio) (*tap.Tap, error) {
	var mu sync.Mutex
	return tap.Start(catalog, opts.listen, opts.to, w, func(text string) {
		mu.Lock()
		defer mu.Unlock()
		fmt.Fprintln(std.Err, text)
	})
}

// A captureFile is the file of -write. It keeps its previous content until the first call
// of truncate or Write, so that a tap that cannot start destroys nothing.
type captureFile struct {
	file     *os.File
	truncate func() error // later calls only repeat the result of the first
}

// private is the mode of a capture, which may contain passwords.
const private = 0o600

func openCaptureFile(name string) (*captureFile, error) {
	file, err := os.OpenFile(name, os.O_RDWR|os.O_CREATE, private)
	if err != nil {
		return nil, err
	}

	truncate := sync.OnceValue(func() error {
		info, err := file.Stat()
		if err != nil || !info.Mode().IsRegular() {
			return err // a pipe or a device needs nothing
		}
		if isShared := info.Mode().Perm()&^private != 0; isShared {
			if err := file.Chmod(private); err != nil {
				return fmt.Errorf("cannot keep others from reading the capture: %w", err)
			}
		}
		return file.Truncate(0)
	})
	return &captureFile{file: file, truncate: truncate}, nil
}

func (f *captureFile) Write(data []byte) (int, error) {
	if err := f.truncate(); err != nil {
		return 0, err
	}
	return f.file.Write(data)
}

func (f *captureFile) Close() error { return f.file.Close() }

// A tapPrinter prints the calls of some APIs, or of all if apis is empty.
type tapPrinter struct {
	capturePrinter
	apis []string
}

// Call implements capture.Handler.
func (p *tapPrinter) Call(c *capture.Call) error {
	if len(p.apis) > 0 && (c.Message == nil || !slices.Contains(p.apis, c.Message.APIName())) {
		return nil
	}
	return p.capturePrinter.Call(c)
}
