package layout_test

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/testing/hextest"
)

// TestFrames: a frame size that does not match the content must be reported.
func TestFrames(t *testing.T) {
	// HeartbeatRequest v0: key, version, correlation ID, client ID; group, generation, member.
	const content = "000c 0000 00000007 ffff  0001 67 00000001 0001 6d"
	for _, test := range []struct {
		digits, want string // the fault
		leftover     int
	}{
		{"00000014" + content, "", 0},
		{"00000014" + content + "0102", "", 2},
		{"00000013" + content, "want 1 byte, have 0", 1}, // bytes after the frame do not belong to it
		{"00000015" + content, "truncated frame: want 25 bytes, have 24", 0},
		{"fffffff0" + content, "invalid frame size -16", 20},
		{"00000000", "want 2 bytes, have 0", 0},
		{"0000", "want 4 bytes, have 2", 2},
		{"00000014 000c 0000 0000", "want 4 bytes, have 2", 2}, // only the first fault is reported
	} {
		catalog := embedded(t)
		src := slices.Clip(hextest.Bytes(t, test.digits))
		d, err := catalog.Decode(src, find(t, catalog, "HeartbeatRequest"), 0, layout.WholeFrame, layout.Options{})
		if err != nil {
			t.Fatal(err)
		}

		got := ""
		if d.Fault != nil {
			got = d.Fault.String()
		}
		if got != test.want || d.Leftover != test.leftover {
			t.Errorf("%s: found the fault %q and %d bytes left over, want %q and %d",
				test.digits, got, d.Leftover, test.want, test.leftover)
		}
		checkNodes(t.Errorf, d.Root, len(src))
	}
}

// TestUnknownKey: an unknown API key in a header must not be an error.
func TestUnknownKey(t *testing.T) {
	d := decodeValues(t, layout.WithHeader, "7fff 0009 00000007 ffff 00"+metadataBody)
	if got := named(d.Root, "request_api_key")[0].Value; got != "32767" {
		t.Errorf("the API key is shown as %s, want 32767", got)
	}
}

// TestNoTree: with NoTree, there must be values but no nodes.
func TestNoTree(t *testing.T) {
	catalog := embedded(t)
	d, err := catalog.Decode(hextest.Bytes(t, metadataHeader+metadataBody),
		find(t, catalog, "MetadataRequest"), 9, layout.WithHeader,
		layout.Options{NoTree: true, Values: true})
	if err != nil || !d.OK() {
		t.Fatal(err, d.Fault)
	}

	if len(d.Root.Children) > 0 {
		t.Errorf("unexpected node %v", d.Root.Children[0].Heading())
	}
	want := `{"message":"MetadataRequest","version":9,"parts":"header","header":` + metadataHeaderJSON +
		`,"body":` + metadataBodyJSON + `}`
	if text, err := d.Envelope(); err != nil || string(text) != want {
		t.Errorf("found the values %s, error %v", text, err)
	}
}

// TestCategories: each type of message must have the right category for its
// body.
func TestCategories(t *testing.T) {
	catalog := embedded(t)
	for name, want := range map[string]layout.Category{
		"HeartbeatRequest":    layout.RequestBody,
		"HeartbeatResponse":   layout.ResponseBody,
		"RequestHeader":       layout.RPCHeader,
		"LeaderChangeMessage": layout.Body,
	} {
		d, err := catalog.Instance(find(t, catalog, name), 1, layout.BodyOnly, nil, layout.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if got := d.Categories()[0]; got != want {
			t.Errorf("%s: %s, want %s", name, got, want)
		}
	}
}

func TestOK(t *testing.T) {
	fault := &layout.Fault{}
	for _, test := range []struct {
		tree layout.Tree
		want bool
	}{
		{layout.Tree{}, true},
		{layout.Tree{Fault: fault}, false},
		{layout.Tree{Leftover: 1}, false},
		{layout.Tree{RecordFaults: []*layout.Fault{fault}}, false},
	} {
		if got := test.tree.OK(); got != test.want {
			t.Errorf("%+v: found %v, want %v", test.tree, got, test.want)
		}
	}
}

// TestPaint: nodes within compressed records must not affect the categories of
// bytes.
func TestPaint(t *testing.T) {
	inside := &layout.Node{Offset: 0, Length: 1, Category: layout.TaggedFields}
	packed := &layout.Node{
		Offset:   1,
		Length:   2,
		Category: layout.Record,
		Inner:    []byte{7},
		Children: []*layout.Node{inside},
	}
	tree := layout.Tree{
		Bytes: make([]byte, 3),
		Root:  &layout.Node{Length: 3, Category: layout.RecordBatch, Children: []*layout.Node{packed}},
	}
	if d := cmp.Diff([]layout.Category{layout.RecordBatch, layout.Record, layout.Record}, tree.Paint()); d != "" {
		t.Errorf("-want +got:\n%s", d)
	}
}

func TestFaultAsJSON(t *testing.T) {
	n := &layout.Node{Name: "size", Length: 4, Fault: &layout.Fault{Offset: 2, Want: "a size", Have: "none"}}
	got, err := json.Marshal(n)
	const want = `{"name":"size","offset":0,"length":4,"category":"message",` +
		`"fault":{"offset":2,"want":"a size","have":"none"}}`
	if d := cmp.Diff(want, string(got)); err != nil || d != "" {
		t.Errorf("%v (-want +got):\n%s", err, d)
	}
}
