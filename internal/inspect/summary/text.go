package summary

import (
	"bytes"
	"fmt"
	"io"
	"text/tabwriter"
	"time"
)

// WriteText writes the report as tables for a terminal.
func (r *Report) WriteText(w io.Writer) error {
	var b bytes.Buffer
	if r.First != nil {
		fmt.Fprintf(&b, "from %s, for %v\n",
			r.First.UTC().Format("2006-01-02 15:04:05.000 UTC"), r.Last.Sub(*r.First).Round(time.Millisecond))
	}

	for _, table := range r.Tables() {
		if b.Len() > 0 {
			b.WriteByte('\n')
		}

		t := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
		for _, column := range table.Columns {
			fmt.Fprintf(t, "%s\t", column.Name)
		}
		fmt.Fprintln(t)
		for _, row := range table.Rows {
			for _, cell := range row {
				fmt.Fprintf(t, "%v\t", cell)
			}
			fmt.Fprintln(t)
		}
		if err := t.Flush(); err != nil {
			return err
		}
	}

	for line := range bytes.Lines(b.Bytes()) {
		if _, err := fmt.Fprintf(w, "%s\n", bytes.TrimRight(line, " \n")); err != nil {
			return err
		}
	}
	return nil
}
