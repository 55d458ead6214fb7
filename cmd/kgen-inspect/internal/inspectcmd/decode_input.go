package inspectcmd

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/internal/inspect/datadir"
	"github.com/kgen-go/kgen/internal/inspect/input"
	"github.com/kgen-go/kgen/internal/text/printable"
)

// maxInput limits input that is read into memory rather than streamed. For a binary request of
// this size that is mostly one bytes field, the peak resident size on Linux is 1.0 GiB from a file,
// 2.6 GiB from standard input, and 6 GiB with -format json. Many small fields or text cost more.
// These figures are from "/usr/bin/time -f %M kgen-inspect decode" with a SaslAuthenticate request.
const maxInput = 1 << 30

var errInputTooLarge = fmt.Errorf("the input is larger than %d bytes", maxInput)

// readInput reads the file called path, or standard input if path is "-".
func readInput(path string, std base.Stdio) ([]byte, error) {
	if path == "-" {
		return readAll(std.In)
	}

	if info, err := os.Stat(path); err == nil && info.Mode().IsRegular() {
		if info.Size() > maxInput {
			return nil, errInputTooLarge
		}
		return os.ReadFile(path) // allocates once
	}
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return readAll(f)
}

// readText is like readInput for text, which it returns in UTF-8.
func readText(path string, std base.Stdio) ([]byte, error) {
	text, err := readInput(path, std)
	if err != nil {
		return nil, err
	}
	text, _, err = transform.Bytes(unicode.BOMOverride(transform.Nop), text)
	return text, err
}

func readAll(r io.Reader) ([]byte, error) {
	data, err := io.ReadAll(io.LimitReader(r, maxInput+1))
	if len(data) > maxInput {
		return nil, errInputTooLarge
	}
	return data, err
}

// A source is the input of decode.
type source struct {
	name string
	kind datadir.Kind // Unknown for messages
	data []byte       // the whole input, or nil if it is streamed
	io.Reader
	io.Closer
}

// open opens the input and recognizes its kind.
func (opts *decodeOptions) open(std base.Stdio) (*source, error) {
	if opts.pcap != "" || opts.log != "" {
		return opts.openStream()
	}
	text, err := readInput(opts.file, std)
	if errors.Is(err, errInputTooLarge) {
		return nil, fmt.Errorf("%w; -pcap and -log read files of any size", err)
	}
	if err != nil {
		return nil, err
	}

	in := &source{name: opts.file, data: text, Reader: bytes.NewReader(text), Closer: io.NopCloser(nil)}
	if opts.message == "" {
		in.kind = opts.recognize(text)
	}
	if in.kind != datadir.Unknown {
		name := opts.file
		if name == "-" {
			name = "standard input"
		}
		fmt.Fprintf(std.Err, "%s: %s\n", printable.Line(name), in.kind)
	}
	return in, nil
}

// recognize returns the kind of file as which decode reads data without -message.
func (opts *decodeOptions) recognize(data []byte) datadir.Kind {
	if opts.in != string(input.Auto) && opts.in != string(input.Raw) {
		return datadir.Unknown
	}
	return datadir.Recognize(strings.TrimPrefix(opts.file, "-"), data)
}

// openStream opens the file named by -pcap or -log, which need not fit in
// memory.
func (opts *decodeOptions) openStream() (*source, error) {
	name := cmp.Or(opts.pcap, opts.log)
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}

	b := bufio.NewReader(f)
	in := &source{name: name, kind: datadir.Capture, Reader: b, Closer: f}
	if opts.pcap != "" {
		return in, nil
	}

	head, err := b.Peek(datadir.HeadSize)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, errors.Join(err, f.Close())
	}
	in.kind = logKind(f, head)
	if in.kind == datadir.Capture {
		return nil, errors.Join(fmt.Errorf("%s is a packet capture; use -pcap", printable.Line(name)), f.Close())
	}
	return in, nil
}

// logKind returns the kind of the file named by -log, which begins with head. A file
// that is not recognized is taken for a corrupt segment.
func logKind(f *os.File, head []byte) datadir.Kind {
	if kind := datadir.Recognize(f.Name(), head); kind != datadir.Unknown {
		return kind
	}

	// Recognize needs all the bytes of a renamed snapshot.
	if info, err := f.Stat(); err == nil && datadir.LooksLikeProducerState(head, info.Size()) {
		return datadir.ProducerState
	}
	return datadir.Segment
}

// checkKind rejects flags that do not apply to this kind of input.
func (opts *decodeOptions) checkKind(kind datadir.Kind) error {
	hasBatches := kind == datadir.Segment || kind == datadir.MetadataSnapshot
	isBrokerFile := kind != datadir.Unknown && kind != datadir.Capture
	switch {
	case opts.summary && kind != datadir.Capture && !hasBatches:
		return errors.New("-summary is for packet captures and log segments")
	case opts.verbose && kind == datadir.Unknown:
		return errors.New("-v is for packet captures and broker files")
	case opts.topic != "" && !hasBatches:
		return errors.New("-topic is for log segments")
	case isBrokerFile && !opts.summary && opts.format != base.FormatText:
		return fmt.Errorf("%s files can only be printed as text", kind)
	}
	return nil
}
