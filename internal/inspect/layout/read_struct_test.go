package layout_test

import (
	"bytes"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/internal/testing/hextest"
)

// tagged has two tagged fields of one byte. Version 0 has only the first.
const tagged = `{"type": "data", "name": "Test", "validVersions": "0-1", "flexibleVersions": "0+", "fields": [
	{"name": "A", "type": "int8", "versions": "0+", "taggedVersions": "0+", "tag": 0, "about": "A."},
	{"name": "B", "type": "int8", "versions": "1+", "taggedVersions": "1+", "tag": 1, "about": "A."}
]}`

// TestTags decodes valid and invalid tagged fields. The bytes are the number of
// fields, then the number, size and value of each.
func TestTags(t *testing.T) {
	catalog := own(t, map[string]string{"kafka/Test.json": tagged})
	for _, test := range []struct {
		digits string
		at     int
		want   string
	}{
		{"00", 0, ""},
		{"01 00 01 05", 0, ""},
		{"02 00 01 05 feffffff07 01 aa", 0, ""},
		{"01 ffffffff07 00", 1, "tag 2147483647 exceeds the maximum of 2147483646"},
		{"02 00 01 05 00 01 05", 4, "tag 0 follows tag 0; tags must increase"},
		{"02 0c 00 0b 00", 3, "tag 11 follows tag 12; tags must increase"},
		// Only the first fault is reported.
		{"66 05 00 04 00" + strings.Repeat("0000", 100), 3, "tag 4 follows tag 5; tags must increase"},
		{"01 05 03 aabb", 2, "tagged field size 3 exceeds the 2 bytes remaining"},
		{"01 01 01 05", 1, "tag 1 (B) is not valid in version 0, only in 1"},
		{"01 00 02 05 00", 3, "1 byte of trailing data in tagged field"},
		{"02 00 00 05 00", 3, "want 1 byte, have 0"}, // the next bytes do not belong to the field
		{"02 05 00", 0, "tagged field count 2 is too large for the 2 bytes remaining"},
		{"02 05 00 06", 0, "tagged field count 2 is too large for the 3 bytes remaining"},
		{"", 0, "want 1 byte, have 0"},
	} {
		src := hextest.Bytes(t, test.digits)
		d, err := catalog.Decode(src, find(t, catalog, "Test"), 0, layout.BodyOnly, layout.Options{Values: true})
		if err != nil {
			t.Fatal(err)
		}
		checkNodes(t.Errorf, d.Root, len(src))

		f := &layout.Fault{}
		got := ""
		if d.Fault != nil {
			f, got = d.Fault, d.Fault.String()
		}
		if got != test.want || f.Offset != test.at || (d.Fault == nil && d.Leftover > 0) {
			t.Errorf("%s: found at %d: %q, want at %d: %q", test.digits, f.Offset, got, test.at, test.want)
		}
		if n := named(d.Root, "tagged_fields")[0]; n.Fault != nil && n.Value != "" {
			t.Errorf("%s: the tree shows an invalid number of fields: %s", test.digits, n.Value)
		}

		quick, err := catalog.Decode(src, find(t, catalog, "Test"), 0, layout.BodyOnly, layout.Options{NoTree: true})
		if err != nil || !cmp.Equal(quick.Fault, d.Fault, cmp.AllowUnexported(layout.Fault{})) {
			t.Errorf("%s: without a tree, found the fault %v, error %v", test.digits, quick.Fault, err)
		}

		if d.Fault != nil {
			continue
		}
		if back, err := value.Append(nil, d.Message, d.Body, 0); err != nil || !bytes.Equal(back, src) {
			t.Errorf("%s: the values encode to %x, error %v", test.digits, back, err)
		}
	}
}

// TestTagCategories: the value of a tagged field must have the category of the
// body.
func TestTagCategories(t *testing.T) {
	catalog := own(t, map[string]string{"kafka/Test.json": tagged})
	d, err := catalog.Decode([]byte{1, 0, 1, 5}, find(t, catalog, "Test"), 0, layout.BodyOnly, layout.Options{})
	if err != nil {
		t.Fatal(err)
	}
	want := []layout.Category{layout.TaggedFields, layout.TaggedFields, layout.TaggedFields, layout.Body}
	if diff := cmp.Diff(want, d.Paint()); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
}

// TestValues: Decode must return values only if Options.Values is set. Encoding
// them must restore the bytes.
func TestValues(t *testing.T) {
	catalog := own(t, map[string]string{"kafka/Test.json": kinds})
	m := find(t, catalog, "Test")
	for _, test := range []struct {
		version int16
		digits  string
	}{
		{0, "01" + numbers[2:] + "0001 61 00000001 ff 00000001 ee 00000002 05 fb"},
		{0, "01" + numbers[2:] + "ffff ffffffff ffffffff ffffffff"},
		{1, "01" + numbers[2:] + "01 01 01 01 00"},
		{1, "01" + numbers[2:] + "00 00 00 00 00"},
	} {
		src := hextest.Bytes(t, test.digits)
		for _, opts := range []layout.Options{{Values: true}, {Values: true, NoTree: true}, {}} {
			d, err := catalog.Decode(src, m, test.version, layout.BodyOnly, opts)
			if err != nil {
				t.Fatal(err)
			}

			if !opts.Values {
				if d.Body != nil {
					t.Errorf("%s: found unexpected values: %v", test.digits, d.Body)
				}
				continue
			}
			if back, err := value.Append(nil, m, d.Body, test.version); err != nil || !bytes.Equal(back, src) {
				t.Errorf("%s: the values encode to %x, error %v", test.digits, back, err)
			}
		}
	}
}

// TestOneMore: a single element must not be replaced by "...".
func TestOneMore(t *testing.T) {
	catalog := embedded(t)
	for count, want := range map[int]int{101: 0, 102: 1} {
		// DeleteTopicsRequest v1 with empty names.
		src := append([]byte{0, 0, 0, byte(count)}, make([]byte, 2*count+4)...)
		d, err := catalog.Decode(src, find(t, catalog, "DeleteTopicsRequest"), 1, layout.BodyOnly, layout.Options{})
		if err != nil || !d.OK() {
			t.Fatal(err, d.Fault)
		}
		if got := len(named(d.Root, "...")); got != want {
			t.Errorf("%d elements: found %d nodes for hidden ones, want %d", count, got, want)
		}
	}
}
