package markup

import (
	"bytes"
	"cmp"
	"fmt"

	"github.com/kgen-go/kgen/internal/inspect/datadir"
	"github.com/kgen-go/kgen/internal/inspect/layout"
)

// This file explains a file of batches: it lists the faults of the whole file, in the words of
// decode -log, and then shows a tree of the first batches. The tree's own list of faults is not
// used. It ends at the first unreadable batch, and takes a torn write for the harmless end of a
// Fetch response.

// maxFaults limits the faults that are listed for a file of batches.
const maxFaults = 100

// explainSegment explains a log segment or a metadata snapshot. topic is empty if it is unknown.
func explainSegment(out *bytes.Buffer, catalog *layout.Catalog, kind datadir.Kind, topic string, file []byte) error {
	var (
		faults    int
		end       int  // of the batches in the tree: at least one, and more up to maxShown
		isBlocked bool // the bytes at end are no batch
	)
	report := func(text string) {
		if faults++; faults <= maxFaults {
			problem(out, text)
		}
	}

	next := 0 // the end of the previous batch
	err := layout.ReadSegment(bytes.NewReader(file), &layout.SegmentReader{
		Batch: func(at int64, batch []byte) error {
			next = int(at) + len(batch)
			isShown := int(at) == end && (end == 0 || next <= maxShown)
			if isShown {
				end = next
			}
			if fault := batchFault(catalog, topic, file[:next], int(at), isShown); fault != "" {
				report(fmt.Sprintf("batch at byte %d: %s", at, fault))
			}
			return nil
		},
		Corruption: func(text string) {
			isBlocked = isBlocked || next == end
			report(text)
		},
		Zeros: func(int64) {},
	})
	if err != nil {
		return err
	}
	if faults > maxFaults {
		fmt.Fprintf(out, "<p>Only the first %d of %d faults are shown; kgen-inspect decode -log prints them all.</p>\n",
			maxFaults, faults)
	}

	tree := &layout.Tree{Bytes: file[:end], Root: catalog.Batches(file[:end], topic, layout.Options{}).Root}
	if isBlocked {
		appendUnread(tree, file[:min(len(file), end+maxShown)])
	}
	summary := fmt.Sprintf("%d bytes", len(file))
	if len(tree.Bytes) < len(bytes.TrimRight(file, "\x00")) {
		summary += fmt.Sprintf("; only the first %d are shown, and kgen-inspect decode -log prints them all", len(tree.Bytes))
	}
	Example(out, string(kind), summary, tree)
	return nil
}

// batchFault returns the first fault of the batch file[start:], or "". A fault in its records has the
// offset that the tree shows. Records are read only in a batch that is shown, because decompressing
// a whole segment would freeze the page.
func batchFault(catalog *layout.Catalog, topic string, file []byte, start int, isShown bool) string {
	_, _, checksum, err := layout.ReadBatch(file[start:])
	if fault := cmp.Or(err, checksum); fault != nil {
		return fault.Error()
	}
	if !isShown {
		return ""
	}
	if t := catalog.BatchesFrom(file, start, topic, layout.Options{FaultsOnly: true}); !t.OK() {
		return t.Problem()
	}
	return ""
}

// appendUnread extends t to data, which starts with the bytes of t.
func appendUnread(t *layout.Tree, data []byte) {
	t.Root.Children = append(t.Root.Children, &layout.Node{
		Name:     "unread",
		Offset:   len(t.Bytes),
		Length:   len(data) - len(t.Bytes),
		About:    "bytes that were not read",
		Category: layout.Unread,
	})
	t.Bytes, t.Root.Length = data, len(data)
}
