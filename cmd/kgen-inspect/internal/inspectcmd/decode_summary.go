package inspectcmd

import (
	"cmp"
	"fmt"
	"path/filepath"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/internal/inspect/datadir"
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/inspect/site"
	"github.com/kgen-go/kgen/internal/inspect/summary"
)

// summarize prints tables for a capture or a log segment.
func summarize(opts *decodeOptions, catalog *layout.Catalog, std base.Stdio, in *source) error {
	if base.IsTerminal(std.Err) {
		defer base.Announce(std.Err, "reading "+in.name)()
	}

	var err error
	s := summary.New(catalog, func(text string) { fmt.Fprintln(std.Err, text) })
	s.WholeOnly = opts.format == base.FormatJSON
	if in.kind == datadir.Capture {
		err = readCapture(in, catalog, s, std.Err)
	} else {
		err = layout.ReadSegment(in, &layout.SegmentReader{
			Batch: func(at int64, batch []byte) error {
				s.Records(fmt.Sprintf("batch at byte %d", at), batch)
				return nil
			},
			Corruption: s.Remark,
			Zeros:      func(int64) {},
		})
	}
	if err != nil {
		return err
	}

	r := s.Report()
	switch opts.format {
	case base.FormatHTML:
		err = site.Summary(std.Out, filepath.Base(in.name), r)
	case base.FormatJSON:
		err = printIndented(std.Out, r)
	default:
		err = r.WriteText(std.Out)
	}
	return cmp.Or(err, errIfFound(r.Notes > 0))
}
