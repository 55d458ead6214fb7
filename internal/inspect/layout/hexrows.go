package layout

import (
	"bufio"
	"fmt"
	"io"
)

// RowLength is the number of bytes in a row.
const RowLength = 16

// WriteHex writes the bytes in rows of 16, colored by category.
func (t *Tree) WriteHex(w io.Writer, p Palette) error {
	b := bufio.NewWriter(w)
	painted := t.Paint()
	b.WriteString("     ")
	for i := range min(RowLength, len(t.Bytes)) {
		fmt.Fprintf(b, "  %X", i)
	}

	b.WriteByte('\n')
	for start := 0; start < len(t.Bytes); start += RowLength {
		fmt.Fprintf(b, "%04x ", start)
		for i := start; i < min(start+RowLength, len(t.Bytes)); i++ {
			b.WriteByte(' ')
			b.WriteString(p.Paint(painted[i], fmt.Sprintf("%02x", t.Bytes[i])))
		}
		b.WriteByte('\n')
	}
	return b.Flush()
}
