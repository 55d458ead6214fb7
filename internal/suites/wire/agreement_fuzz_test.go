package wire

import (
	"bytes"
	"testing"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/testing/values"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/schemas"
)

// Generated code and package layout share no code that reads messages. For any
// bytes, both must return an error, or both the same value. Lenient decoding
// must accept everything that strict decoding accepts, with the same result.
func FuzzAgreement(f *testing.F) {
	messages := committed(f)
	addSeeds(f, messages)
	catalog, err := layout.Load(schemas.FS())
	if err != nil {
		f.Fatal(err)
	}

	f.Fuzz(func(t *testing.T, number, above uint16, b []byte) {
		msg, version := pickMessage(messages, number, above)
		m := msg.create()
		err := m.Decode(b, version)

		schema := catalog.Message(msg.model.Name)
		d, layoutErr := catalog.Decode(b, schema, version, layout.BodyOnly, layout.Options{Values: true, NoTree: true})
		if layoutErr != nil {
			t.Fatal(layoutErr)
		}

		accepted := d.Fault == nil && d.Leftover == 0
		if accepted != (err == nil) {
			t.Fatalf("%s v%d: %x: generated code returns error %v, but package layout %v with %d bytes left over",
				schema.Name, version, b, err, d.Fault, d.Leftover)
		}
		if err != nil {
			return
		}

		for _, difference := range values.Compare(m, d.Body) {
			t.Errorf("%s v%d: %x: %s", schema.Name, version, b, difference)
		}

		lenient := msg.create()
		if err := lenient.DecodeWith(b, version, kwire.Lenient); err != nil {
			t.Fatalf("%s v%d: %x: strict decoding accepts it, but lenient decoding returns %v",
				schema.Name, version, b, err)
		}
		if strict, same := encoded(t, m, version), encoded(t, lenient, version); !bytes.Equal(strict, same) {
			t.Errorf("%s v%d: %x encodes to %x after strict decoding, but to %x after lenient decoding",
				schema.Name, version, b, strict, same)
		}
	})
}

func encoded(t *testing.T, m kwire.Message, version int16) []byte {
	b, err := m.Encode(nil, version)
	if err != nil {
		t.Fatal(err)
	}
	return b
}
