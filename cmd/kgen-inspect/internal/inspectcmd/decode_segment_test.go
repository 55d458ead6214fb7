package inspectcmd

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/internal/inspect/datadir"
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/kwire/records"
)

// Only the last offset of compressed messages with magic 1 is known.
func TestBatchLine(t *testing.T) {
	got := batchLine(128, &records.Batch{
		BaseOffset: 7,
		Magic:      1,
		Count:      -1,
		Attributes: 1,
		ProducerID: records.NoProducerID,
	})
	if want := "batch at 128: offsets up to 7, magic 1, 26 bytes, gzip"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

// Lines show 100 bytes of a key, value or header, and trees show 64.
func TestLongTextIsCutBetweenCharacters(t *testing.T) {
	const two, three, four = "\u00e9", "\u6ce8", "\U0001f600" // by their size in UTF-8
	repeat := strings.Repeat
	tests := []struct{ name, data, line, tree string }{
		{"at a boundary", repeat(two, 60), `"` + repeat(two, 50) + `"`, `"` + repeat(two, 32) + `"`},
		{"after one byte", repeat(three, 60), `"` + repeat(three, 33) + `"`, `"` + repeat(three, 21) + `"`},
		{"after three bytes", "a" + repeat(four, 60), `"a` + repeat(four, 24) + `"`, `"a` + repeat(four, 15) + `"`},
		{"binary", repeat("\x00", 99) + three, "0x" + repeat("00", 99) + "e6", repeat("00", 64)},
		{"invalid at the cut", repeat("a", 99) + "\xe6aa", "0x" + repeat("61", 99) + "e6", repeat("61", 64)},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			data := []byte(test.data)
			record := records.Record{Key: data, Value: data, Headers: []records.Header{{Key: "h", Value: data}}}
			batch, err := records.Build(nil, record)
			if err != nil {
				t.Fatal(err)
			}

			for verbose, want := range map[bool]string{false: test.line, true: test.tree} {
				var got strings.Builder
				opts := &decodeOptions{printOptions: printOptions{verbose: verbose}}
				in := &source{kind: datadir.Segment, Reader: bytes.NewReader(batch)}

				err := decodeFile(opts, &layout.Catalog{}, base.Stdio{Out: &got, Err: &got}, in)

				if err != nil || strings.Count(got.String(), want+"...") != 3 {
					t.Errorf("-v=%v: got error %v and\n%swant %s... three times", verbose, err, &got, want)
				}
			}
		})
	}
}

func TestRenamedProducerSnapshot(t *testing.T) {
	const entrySize = 46
	catalog := builtIn(t)
	path := filepath.Join(t.TempDir(), "renamed")

	for entries := range 4 {
		body := binary.BigEndian.AppendUint32(nil, uint32(entries))
		body = append(body, make([]byte, entries*entrySize)...)
		header := binary.BigEndian.AppendUint32([]byte{0, 1}, crc32.Checksum(body, crc32.MakeTable(crc32.Castagnoli)))
		if err := os.WriteFile(path, append(header, body...), 0o644); err != nil {
			t.Fatal(err)
		}

		for how, opts := range map[string]*decodeOptions{"argument": {file: path, in: "auto"}, "-log": {log: path}} {
			var got strings.Builder
			std := base.Stdio{Out: &got, Err: io.Discard}
			in, err := opts.open(std)
			if err != nil {
				t.Fatal(err)
			}

			err = decodeFile(opts, catalog, std, in)
			in.Close()

			if err != nil || strings.Count(got.String(), "ProducerId ") != entries {
				t.Errorf("%s: got error %v and\n%swant %d entries", how, err, &got, entries)
			}
		}
	}
}
