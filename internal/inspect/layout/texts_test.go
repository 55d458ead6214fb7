package layout_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"flag"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kwire/records"
)

var update = flag.Bool("update", false, "write the expected texts; check them with git diff")

// TestTexts compares the text of valid and invalid inputs with testdata/texts.
// For short inputs, the text begins with the bytes.
func TestTexts(t *testing.T) {
	catalog := embedded(t)
	batches := func(src []byte, opts layout.Options) *layout.Tree { return catalog.Batches(src, "orders", opts) }
	decode := func(name string, version int16, parts layout.Parts, digits string) *layout.Tree {
		d, err := catalog.Decode(hextest.Bytes(t, digits), find(t, catalog, name), version, parts, layout.Options{})
		if err != nil {
			t.Fatal(err)
		}
		return &d.Tree
	}

	build := func(o records.BuilderOptions, recs ...records.Record) []byte {
		b, err := records.NewBuilder(nil, &o)
		if err != nil {
			t.Fatal(err)
		}
		for _, rec := range recs {
			if err := b.Append(rec); err != nil {
				t.Fatal(err)
			}
		}
		batch, err := b.Finish()
		if err != nil {
			t.Fatal(err)
		}
		return batch
	}

	messages := func(magic int8, recs ...records.Record) []byte {
		set, err := records.AppendMessages(nil, magic, records.None, 0, recs)
		if err != nil {
			t.Fatal(err)
		}
		return set
	}

	rec := records.Record{
		Timestamp: 1000,
		Key:       []byte("k"),
		Value:     []byte("a value"),
		Headers:   []records.Header{{Key: "h", Value: []byte{1, 2}}, {Key: "null"}},
	}
	long := records.Record{Timestamp: 990, Value: bytes.Repeat([]byte("0123456789"), 20)}
	plain := build(records.BuilderOptions{
		BaseOffset:    7,
		Producer:      &records.Producer{ID: 5, Epoch: 1, BaseSequence: 9},
		Transactional: true,
	}, rec, long)

	corrupt := bytes.Clone(plain)
	corrupt[len(corrupt)-1] ^= 1
	miscounted := bytes.Clone(plain)
	miscounted[60] = 3
	negative := bytes.Clone(plain)
	negative[57] = 0xff

	for name, tree := range map[string]*layout.Tree{
		"batch":         batches(plain, layout.Options{}),
		"batch-in-full": batches(plain, layout.Options{Full: true}),
		"two-batches": batches(append(bytes.Clone(plain), build(records.BuilderOptions{BaseOffset: 9}, rec)...),
			layout.Options{}),
		"corrupt":        batches(corrupt, layout.Options{}),
		"miscounted":     batches(miscounted, layout.Options{}),
		"negative-count": batches(negative, layout.Options{}),
		"cut-in-header":  batches(plain[:40], layout.Options{}),
		"cut-in-record":  batches(plain[:80], layout.Options{}),
		"cut-in-length":  batches(plain[:10], layout.Options{}),
		// Snappy in Java's framing; gzip around messages of magic 0 and 1.
		"snappy": batches(hextest.Bytes(t, "000000000000000300000063000000000269a3f445000200000001000000000000000a000000000000000bffffffffffffffffffffffffffff0000000282534e415050590000000001000000010000000b092016000000026108736e0000000f0d3061700012000202026204707900"), layout.Options{}),
		"messages-0": batches(messages(0, records.Record{Offset: 3, Key: []byte("k")}, records.Record{Offset: 4, Value: []byte("v")}),
			layout.Options{}),
		"messages-1": batches(messages(1, records.Record{Offset: 3, Timestamp: 77, Value: []byte{}}),
			layout.Options{}),
		"gzip-in-0": batches(hextest.Bytes(t, "000000000000002a00000053b1fe59100001ffffffff000000451f8b08000000000000ff636000030d20166a9b5ee403e631651b80c83203882483264836fcb9671e54d6102c6b0895d502c9fe6763f284ca1a81658d00ca8718145a000000"), layout.Options{}),
		"request": decode("MetadataRequest", 9, layout.WholeFrame,
			"0000001d 0003 0009 00000007 0002 6d65 00 02 03 6162 00 01 00 00 00"+"0000000000000000"),
		"short-frame": decode("MetadataRequest", 9, layout.WholeFrame,
			"0000001c 0003 0009 00000007 ffff 00 00 01 00 00 00"),
		"unknown-tag": decode("MetadataRequest", 9, layout.BodyOnly, "01 01 00 00 01 07 02 aabb"),
		"nothing":     decode("MetadataRequest", 9, layout.BodyOnly, ""),
		"long-string": decode("MetadataRequest", 9, layout.BodyOnly,
			"02 818002"+strings.Repeat("61", 32768)+"00 00 00 00 00"),
	} {
		var got bytes.Buffer
		palette := layout.Palette{Colored: name == "request" || name == "corrupt" || name == "messages-1"}
		if len(tree.Bytes) <= 64 {
			if err := tree.WriteHex(&got, palette); err != nil {
				t.Fatal(err)
			}
		}
		if err := tree.WriteText(&got, palette); err != nil {
			t.Fatal(err)
		}
		expectText(t, name+".txt", got.Bytes())
	}
}

// expectText compares text with a file in testdata/texts.
func expectText(t *testing.T, name string, got []byte) {
	t.Helper()
	path := filepath.Join("testdata", "texts", name)
	if *update {
		if err := os.WriteFile(path, got, 0o644); err != nil {
			t.Fatal(err)
		}
	}

	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(string(want), string(got)); diff != "" {
		t.Errorf("%s (-want +got):\n%s", name, diff)
	}
}

// TestWholePages compares pages with testdata/texts, as text and as JSON.
func TestWholePages(t *testing.T) {
	catalog := embedded(t)
	for name, version := range map[string]int16{"DeleteRecords": 2, "LeaderChangeMessage": 0} {
		page, err := catalog.Page(name, catalog.Messages(name), version, nil, layout.Options{})
		if err != nil {
			t.Fatal(err)
		}

		var text bytes.Buffer
		if err := page.WriteText(&text, layout.Palette{Colored: true}); err != nil {
			t.Fatal(err)
		}
		expectText(t, "page-"+name+".txt", text.Bytes())

		encoded, err := json.MarshalIndent(page, "", " ")
		if err != nil {
			t.Fatal(err)
		}
		expectText(t, "page-"+name+".json", append(encoded, '\n'))
	}
}

// TestPlainPage: without colors there must be no legend, and without a source
// no schema.
func TestPlainPage(t *testing.T) {
	catalog := own(t, map[string]string{"kafka/Plain.json": plainSchema})
	page, err := catalog.Page("Plain", catalog.Messages("Plain"), 0, nil, layout.Options{})
	if err != nil {
		t.Fatal(err)
	}
	catalog.Sets[0].Files = nil

	const want = `Plain

Encoded at           v0
Flexible versions    none
Message versions     0
Message size         1 byte

Message: Plain v0, 1 byte

       0
0000  00

Plain message v0 [0x0000, 1B]
+-- Plain struct [0x0000, 1B] message body, version 0
    +-- Flag bool = false [0x0000, 1B] A flag.
`

	var text bytes.Buffer
	err = page.WriteText(&text, layout.Palette{})
	if diff := cmp.Diff(want, text.String()); err != nil || diff != "" {
		t.Errorf("%v (-want +got):\n%s", err, diff)
	}

	if encoded, err := json.Marshal(page); err != nil || !strings.Contains(string(encoded), `"schema":""`) {
		t.Errorf("as JSON: found %s, error %v", encoded, err)
	}
}

// TestFacts: a page must show deprecated and unstable versions.
func TestFacts(t *testing.T) {
	catalog := own(t, map[string]string{
		"kafka/PingRequest.json": strings.Replace(requestSchema, `"fields"`,
			`"deprecatedVersions": "0-1", "latestVersionUnstable": true, "fields"`, 1),
		"kafka/RequestHeader.json": newHeader,
	})
	page, err := catalog.Page("PingRequest", catalog.Messages("PingRequest"), 2, nil, layout.Options{})
	if err != nil {
		t.Fatal(err)
	}

	want := []layout.Fact{
		{"API key", "1"},
		{"Encoded at", "v2"},
		{"Flexible versions", "2+"},
		{"Headers", "request v2"},
		{"Request versions", "0-2 (2 is unstable)"},
		{"Listeners", "broker"},
		{"Deprecated versions", "0-1"},
		{"Request size", "6 bytes"},
	}
	if diff := cmp.Diff(want, page.Facts()); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
}

// TestFactsOfRecord: the API key of a metadata record must be shown as its
// type.
func TestFactsOfRecord(t *testing.T) {
	catalog := embedded(t)
	page, err := catalog.Page("TopicRecord", catalog.Messages("TopicRecord"), 0, nil, layout.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if got, want := page.Facts()[0], (layout.Fact{Name: "Record type", Value: "2"}); got != want {
		t.Errorf("got %v, want %v", got, want)
	}
}

// narrow is a writer that accepts only a number of bytes.
type narrow int

var errFull = errors.New("full")

func (n *narrow) Write(p []byte) (int, error) {
	if len(p) > int(*n) {
		return 0, errFull
	}
	*n -= narrow(len(p))
	return len(p), nil
}

// TestFull: every function must return the error of the writer, wherever it
// occurs.
func TestFull(t *testing.T) {
	catalog := embedded(t)
	page, err := catalog.Page("DeleteRecords", catalog.Messages("DeleteRecords"), 2, nil, layout.Options{})
	if err != nil {
		t.Fatal(err)
	}

	for name, write := range map[string]func(w io.Writer) error{
		"page":  func(w io.Writer) error { return page.WriteText(w, layout.Palette{}) },
		"tree":  func(w io.Writer) error { return page.Examples[0].WriteText(w, layout.Palette{}) },
		"bytes": func(w io.Writer) error { return page.Examples[0].WriteHex(w, layout.Palette{}) },
	} {
		var whole bytes.Buffer
		if err := write(&whole); err != nil {
			t.Fatal(err)
		}

		for missing := 1; missing <= whole.Len(); missing += 500 {
			limit := narrow(whole.Len() - missing)
			if err := write(&limit); err != errFull {
				t.Errorf("%s: the writer accepts %d bytes too few: found the error %v", name, missing, err)
			}
		}
	}
}

// TestLongAbout: a description of more than 80 bytes must be truncated after a
// word.
func TestLongAbout(t *testing.T) {
	long := strings.Repeat("a", 76)
	for about, want := range map[string]string{
		long + " bbb":   long + " bbb",
		long + " bbbb":  long + "...",
		long + "a bbbb": long + "a bbbb", // no room for the dots
	} {
		tree := layout.Tree{Root: &layout.Node{Name: "n", About: about}}
		var text strings.Builder
		if err := tree.WriteText(&text, layout.Palette{}); err != nil || text.String() != "n [0x0000, 0B] "+want+"\n" {
			t.Errorf("%s: found %s, error %v", about, text.String(), err)
		}
	}
}
