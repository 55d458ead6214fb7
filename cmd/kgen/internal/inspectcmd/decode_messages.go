package inspectcmd

import (
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/kgen-go/kgen/cmd/kgen/internal/base"
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model"
)

// A decoder decodes the messages of one input.
type decoder struct {
	opts    *decodeOptions
	catalog *layout.Catalog
	printer *printer
	// requests contains the requests without a response so far, by correlation id.
	requests map[int32]request
}

// A request has the API key and the version that a response does not contain.
type request struct{ key, version int16 }

// all decodes one message, or one frame after another.
func (d *decoder) all(src []byte) error {
	parts := d.opts.parts()
	at := 0
	for {
		next := src[at:]
		if parts == layout.WholeFrame {
			next = next[:layout.FrameSize(next)]
		}
		decoded, err := d.next(next, parts)
		if err != nil && at > 0 {
			err = fmt.Errorf("frame at byte %d: %w", at, err)
		}
		if err != nil {
			return err
		}
		if err := d.printer.print(d.catalog, decoded); err != nil {
			return err
		}
		if !decoded.OK() {
			d.advise(decoded.Message, next)
		}
		if at += len(next); at == len(src) {
			return d.printer.result()
		}
	}
}

// next decodes a message.
func (d *decoder) next(src []byte, parts layout.Parts) (*layout.Decoded, error) {
	if response := d.response(src); response != nil {
		return response, nil
	}
	m, version, err := d.identify(src, parts)
	if err != nil {
		return nil, err
	}
	decoded, err := d.catalog.Decode(src, m, version, parts, d.opts.decodeOptions())
	if err == nil && d.opts.message == "" && len(src) >= 12 {
		if d.requests == nil {
			d.requests = map[int32]request{}
		}
		d.requests[int32(binary.BigEndian.Uint32(src[8:]))] = request{m.APIKey, version}
	}
	return decoded, err
}

// response decodes a frame that responds to an earlier request of the input, as in the
// stream of a connection. It returns nil for anything else.
func (d *decoder) response(frame []byte) *layout.Decoded {
	if len(frame) < 8 {
		return nil
	}
	id := int32(binary.BigEndian.Uint32(frame[4:]))
	r, found := d.requests[id]
	if !found {
		return nil
	}
	m, version := d.catalog.ResponseTo(r.key, r.version, frame)
	if m == nil {
		return nil
	}
	decoded, err := d.catalog.Decode(frame, m, version, layout.WholeFrame, d.opts.decodeOptions())
	if err != nil || !decoded.OK() {
		return nil
	}
	delete(d.requests, id)
	return decoded
}

// parts returns what the input has besides the bodies.
func (opts *decodeOptions) parts() layout.Parts {
	switch {
	case opts.header:
		return layout.WithHeader
	case opts.frame || opts.message == "":
		return layout.WholeFrame
	}
	return layout.BodyOnly
}

// identify returns the message that src begins with, and its version.
func (d *decoder) identify(src []byte, parts layout.Parts) (*model.Message, int16, error) {
	if d.opts.message == "" {
		m, version, err := d.catalog.Identify(src, parts)
		if err != nil {
			err = fmt.Errorf("not a request that kgen knows: %w; %s", err, d.adviseName(src))
		}
		return m, version, err
	}
	m, err := findMessage(d.catalog, d.opts.message)
	switch {
	case err != nil:
		return nil, 0, err
	case d.opts.version.Given:
		return m, d.opts.version.Version, nil
	}
	version, err := d.catalog.VersionOf(m, src, parts)
	if errors.Is(err, layout.ErrNoVersion) {
		if flags := d.fittingFlags(m, src); flags != "" {
			return m, 0, fmt.Errorf("%w; they are valid with %s", err, flags)
		}
		err = base.Usagef("%w; pass -version (%s)", err, m.Valid)
	}
	return m, version, err
}

// A printer prints messages and remembers whether one was damaged.
type printer struct {
	opts    *printOptions
	palette layout.Palette
	std     base.Stdio
	printed int
	found   bool
}

// result returns errFound if a message was damaged.
func (p *printer) result() error {
	if p.found {
		return base.ErrFound
	}
	return nil
}

// report prints a problem of a message.
func (p *printer) report(d *layout.Decoded, problem string) {
	p.found = true
	fmt.Fprintf(p.std.Err, "%s v%d: %s\n", d.Message.Name, d.Version, problem)
}

// print prints a message, and its problem on standard error too.
func (p *printer) print(catalog *layout.Catalog, d *layout.Decoded) error {
	err := p.message(catalog, d)
	p.printed++
	if !d.OK() {
		p.report(d, d.Problem())
	}
	return err
}

// notReversible is the problem of a message that JSON does not keep completely.
const notReversible = "the bytes are not written the way Kafka does it; encoding the JSON returns different bytes"

func (p *printer) message(catalog *layout.Catalog, d *layout.Decoded) error {
	if p.opts.format == base.FormatJSON {
		if d.Fault != nil {
			return nil // the value is incomplete
		}
		text, err := d.Envelope()
		if err != nil {
			return err
		}
		if !catalog.Reversible(d) {
			p.report(d, notReversible)
		}
		_, err = fmt.Fprintf(p.std.Out, "%s\n", text)
		return err
	}
	if p.printed > 0 {
		fmt.Fprintln(p.std.Out)
	}
	return d.WriteText(p.std.Out, p.palette)
}
