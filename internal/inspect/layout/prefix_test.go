package layout_test

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/testvector"
)

// TestPrefixOfVectors reads the bodies that Kafka wrote, with and without the prefix with which it stores them.
func TestPrefixOfVectors(t *testing.T) {
	stored, err := testvector.All()
	if err != nil {
		t.Fatal(err)
	}
	catalog := embedded(t)

	for _, v := range stored {
		m := catalog.Message(v.Message)
		if m == nil {
			continue
		}
		isRecord := m.Type == model.CoordinatorKey || m.Type == model.CoordinatorValue
		if !isRecord && !strings.HasPrefix(m.Name, "ConsumerProtocol") {
			continue
		}

		t.Run(fmt.Sprintf("%s/v%d/%s%d", m.Name, v.Version, v.Kind, v.N), func(t *testing.T) {
			body := []byte(v.Hex)
			if r := catalog.Readings(m, body); r != nil && r.PreferPrefixed {
				t.Errorf("Readings(%x) = %+v, want a plain body", body, r)
			}

			number := v.Version
			if m.Type == model.CoordinatorKey {
				number = m.APIKey
			}
			src := append(binary.BigEndian.AppendUint16(nil, uint16(number)), body...)
			if r := catalog.Readings(m, src); r == nil || !r.PreferPrefixed || r.Version != v.Version {
				t.Fatalf("Readings(%x) = %+v, want the prefix of version %d", src, r, v.Version)
			}
			checkPrefixRoundTrip(t, catalog, m, v.Version, src)
		})
	}
}

func checkPrefixRoundTrip(t *testing.T, catalog *layout.Catalog, m *model.Message, version int16, src []byte) {
	t.Helper()
	d, err := catalog.Decode(src, m, version, layout.WithPrefix, layout.Options{Values: true})
	if err != nil || !d.OK() {
		t.Fatalf("Decode(%x) = %+v, %v", src, d, err)
	}

	text, err := d.Envelope()
	if err != nil {
		t.Fatalf("Envelope: %v", err)
	}
	if again, err := catalog.Open(text); err != nil || !bytes.Equal(again, src) {
		t.Errorf("Open(%s) = %x, %v, want %x", text, again, err, src)
	}
}

// FuzzReadings checks that a valid plain body is never given up for a malformed reading, and that
// the nodes of a reading with a prefix cover all bytes.
func FuzzReadings(f *testing.F) {
	catalog := embedded(f)
	names := []string{
		"ConsumerGroupMetadataValue",
		"GroupMetadataKey",
		"OffsetCommitValue",
		"ConsumerProtocolSubscription",
	}
	f.Add([]byte("\x00\x00\x00\x00\x01\x2c\x00"), uint8(0))
	f.Add([]byte("\x00\x02\x00\x01g"), uint8(1))
	f.Add([]byte("\x00\x03\x00"), uint8(2))

	f.Fuzz(func(t *testing.T, src []byte, which uint8) {
		m := find(t, catalog, names[int(which)%len(names)])
		r := catalog.Readings(m, src)
		if r == nil || !r.PreferPrefixed {
			return
		}

		d, err := catalog.Decode(src, m, r.Version, layout.WithPrefix, layout.Options{})
		if err != nil {
			t.Fatal(err)
		}
		checkNodes(t.Errorf, d.Root, len(src))
		if !d.OK() && len(r.PlainVersions) > 0 {
			t.Errorf("Readings = %+v, but with the prefix: %s", r, d.Problem())
		}
	})
}
