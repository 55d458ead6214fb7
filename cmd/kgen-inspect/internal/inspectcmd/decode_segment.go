package inspectcmd

import (
	"cmp"
	"fmt"
	"io"
	"path/filepath"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/internal/inspect/datadir"
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/internal/text/phrase"
	"github.com/kgen-go/kgen/internal/text/printable"
	"github.com/kgen-go/kgen/kwire/records"
)

// decodeFile prints a file from a broker's data directory.
func decodeFile(opts *decodeOptions, catalog *layout.Catalog, std base.Stdio, in *source) error {
	buffered, flush := bufferOutput(std)
	p := &segmentPrinter{
		opts:    opts,
		catalog: catalog,
		std:     buffered,
		palette: palette(opts.color, std.Out),
		topic:   opts.topic,
	}

	err := p.file(in)
	return cmp.Or(err, flush(), errIfFound(p.found))
}

// file prints a file of any kind. Only batches are streamed.
func (p *segmentPrinter) file(in *source) error {
	if in.kind == datadir.Segment || in.kind == datadir.MetadataSnapshot {
		return p.segment(in.kind, in.name, in)
	}

	data, err := io.ReadAll(in)
	if err != nil {
		return err
	}
	if in.kind == datadir.ProducerState {
		return p.producerState(data)
	}
	printEntry := func(text string) { fmt.Fprintln(p.std.Out, text) } // of an index or a checkpoint
	datadir.Lines(in.kind, in.name, data, printEntry, p.report)
	return nil
}

// segment prints a file of batches.
func (p *segmentPrinter) segment(kind datadir.Kind, name string, r io.Reader) error {
	if kind == datadir.MetadataSnapshot && p.topic == "" {
		p.topic = layout.MetadataTopic
	}
	if absolute, err := filepath.Abs(name); err == nil && p.topic == "" {
		p.topic, _ = layout.InternalTopic(filepath.Base(filepath.Dir(absolute)))
	}

	return layout.ReadSegment(r, &layout.SegmentReader{
		Batch:      p.batch,
		Corruption: p.report,
		Zeros: func(at int64) {
			fmt.Fprintf(p.std.Out, "zeros from byte %d to the end, preallocated\n", at)
		},
	})
}

// producerState prints a producer state snapshot as a tree.
func (p *segmentPrinter) producerState(data []byte) error {
	t, err := p.catalog.Versioned(data, "ProducerSnapshot", layout.Options{Full: p.opts.full})
	if err != nil {
		return err
	}
	if !t.OK() {
		p.report(t.Problem())
	}
	return t.WriteText(p.std.Out, p.palette)
}

// A segmentPrinter prints a line for each batch and for each of its records or, with
// -v, the trees of the batches.
type segmentPrinter struct {
	opts    *decodeOptions
	catalog *layout.Catalog
	std     base.Stdio
	palette layout.Palette
	topic   string // empty if unknown
	found   bool   // something was corrupt
}

func (p *segmentPrinter) report(text string) {
	p.found = true
	fmt.Fprintln(p.std.Err, text)
}

// batch prints the batch that begins at byte at.
func (p *segmentPrinter) batch(at int64, batch []byte) error {
	if p.opts.verbose {
		t := p.catalog.Batches(batch, p.topic, layout.Options{Full: p.opts.full})
		if !t.OK() {
			p.report(fmt.Sprintf("batch at byte %d: %s", at, t.Problem()))
		}
		fmt.Fprintf(p.std.Out, "at byte %d\n", at)
		return t.WriteText(p.std.Out, p.palette)
	}

	b, _, checksum, err := layout.ReadBatch(batch)
	if err == nil {
		if checksum != nil {
			p.report(fmt.Sprintf("batch at byte %d: %v", at, checksum))
		}
		fmt.Fprintln(p.std.Out, batchLine(at, &b))
		for rec, problem := range b.Records() {
			if problem != nil {
				err = problem
				break
			}
			p.record(&rec)
		}
	}

	if err != nil {
		p.report(fmt.Sprintf("batch at byte %d: %v", at, err))
	}
	return nil
}

// batchLine returns the line for a batch.
func batchLine(at int64, b *records.Batch) string {
	offsets := fmt.Sprintf("%d-%d", b.BaseOffset, b.LastOffset())
	if b.Count < 0 { // only the last offset of compressed messages is known
		offsets = fmt.Sprintf("up to %d", b.LastOffset())
	}

	phrases := []string{
		fmt.Sprintf("batch at %d: offsets %s, magic %d, %s", at, offsets, b.Magic, phrase.Count(b.Size(), "byte")),
	}
	if b.Count >= 0 {
		phrases = append(phrases, phrase.Count(int(b.Count), "record"))
	}
	if b.Attributes.Codec() != records.None {
		phrases = append(phrases, b.Attributes.Codec().String())
	}
	if b.ProducerID != records.NoProducerID {
		phrases = append(phrases,
			fmt.Sprintf("producer %d epoch %d from sequence %d", b.ProducerID, b.ProducerEpoch, b.BaseSequence))
	}
	if b.Attributes.IsTransactional() {
		phrases = append(phrases, "transactional")
	}
	if b.Attributes.IsControl() {
		phrases = append(phrases, "control")
	}
	return strings.Join(phrases, ", ")
}

// record prints a record on one line, decoding the keys and values of internal
// topics.
func (p *segmentPrinter) record(rec *records.Record) {
	k, v := p.catalog.RecordContents(p.topic, rec.Attributes.IsControl(), rec.Key, rec.Value)
	when := "no time"
	if rec.Timestamp != records.NoTimestamp {
		when = time.UnixMilli(rec.Timestamp).UTC().Format("2006-01-02T15:04:05.000Z")
	}

	fmt.Fprintf(p.std.Out, "  #%d %s key %s value %s",
		rec.Offset, when, p.content(rec, rec.Key, k), p.content(rec, rec.Value, v))
	for _, h := range rec.Headers {
		fmt.Fprintf(p.std.Out, " %s=%s", printable.Line(h.Key), p.plain(h.Value))
	}
	fmt.Fprintln(p.std.Out)
}

// content returns the text for a key or value.
func (p *segmentPrinter) content(rec *records.Record, data []byte, content *layout.Content) string {
	switch {
	case content == nil || data == nil:
		return p.plain(data)
	case content.Message == nil:
		return fmt.Sprintf("%s (not decoded: %s)", p.plain(data), content.Why)
	}

	d, err := p.catalog.Decode(content.Body(data), content.Message, content.Version,
		layout.BodyOnly, layout.Options{Values: true})
	if err != nil || !d.OK() {
		reason := fmt.Sprint(err)
		if err == nil {
			reason = d.Problem()
		}
		p.report(fmt.Sprintf("record %d: %s v%d: %s", rec.Offset, content.Message.Name, content.Version, reason))
		return p.plain(data)
	}

	text, err := value.JSON(content.Message, d.Body, content.Version)
	if err != nil {
		p.report(fmt.Sprintf("record %d: %v", rec.Offset, err))
		return p.plain(data)
	}
	return fmt.Sprintf("%s v%d %s", content.Message.Name, content.Version, escapeControls(text))
}

// maxPlain is the number of bytes of a key or value on a line, unless -full is set.
const maxPlain = 100

// plain returns data as quoted text if it is printable, and as hexadecimal digits
// otherwise.
func (p *segmentPrinter) plain(data []byte) string {
	if data == nil {
		return "null"
	}

	shown, more := data, ""
	if len(data) > maxPlain && !p.opts.full {
		shown, more = data[:maxPlain], fmt.Sprintf("... (%d bytes)", len(data))
	}

	text := layout.TruncateText(data, len(shown))
	if utf8.ValidString(text) && strings.IndexFunc(text, unicode.IsControl) < 0 {
		return strconv.Quote(text) + more
	}
	return fmt.Sprintf("0x%x%s", shown, more)
}
