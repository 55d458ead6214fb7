package layout_test

import (
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/testing/hextest"
)

// TestVersioned decodes a producer state snapshot: a version, a checksum and
// entries.
func TestVersioned(t *testing.T) {
	const one = "00000001 0000000000000005 0001 00000002 0000000000000009 00000000 " +
		"00000000000003e8 ffffffff ffffffffffffffff"
	for _, test := range []struct {
		digits, want string // the last is a line of the tree
		ok           bool
	}{
		{"0001 1f5214ae" + one, "version int16 = 1 [0x0000, 2B] version of the message", true},
		{"0001 1f52", "^ at 0x0002: want 4 bytes, have 2", false},
		{"0001 1f5214af" + one,
			"[0x0002, 4B] CRC-32C checksum of the bytes that follow it, from ProducerEntries to the end.\n" +
				"        ^ at 0x0002: checksum mismatch: stored 525472943, computed 525472942", false},
		{"0001 1f5214ae" + one + "00", "unread = 00 [0x0038, 1B] bytes after the end of the message", false},
		{"0001 1f5214ae 00000001 00", "^ at 0x000a: want 8 bytes, have 1", false},
	} {
		tree, err := embedded(t).Versioned(hextest.Bytes(t, test.digits), "ProducerSnapshot", layout.Options{})
		if err != nil {
			t.Fatal(err)
		}
		checkNodes(t.Errorf, tree.Root, len(tree.Bytes))

		var text strings.Builder
		if err := tree.WriteText(&text, layout.Palette{}); err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(text.String(), test.want+"\n") || tree.OK() != test.ok {
			t.Errorf("OK returned %v; want %q in\n%s", tree.OK(), test.want, text.String())
		}
	}

	// Other messages have no checksum.
	if tree, err := embedded(t).Versioned(hextest.Bytes(t, "0000 00000000 ffffffff"),
		"ConsumerProtocolSubscription", layout.Options{}); err != nil || !tree.OK() {
		t.Errorf("subscription: found %v, error %v", tree, err)
	}

	for _, test := range []struct {
		src        []byte
		name, want string
	}{
		{[]byte{0, 1}, "None", "unknown message None"},
		{nil, "ProducerSnapshot", "ProducerSnapshot: it is empty"},
		{[]byte{0}, "ProducerSnapshot", "ProducerSnapshot: 1 byte is too short for a version"},
		{[]byte{0, 2}, "ProducerSnapshot", "ProducerSnapshot: unknown version 2 of ProducerSnapshot (known: 1)"},
	} {
		if _, err := embedded(t).Versioned(test.src, test.name, layout.Options{}); err == nil ||
			err.Error() != test.want {
			t.Errorf("%x: found the error %v, want %s", test.src, err, test.want)
		}
	}
}
