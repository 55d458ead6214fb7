package kwire_test

import (
	"bytes"
	"errors"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kwire"
)

func TestMetadataRecord(t *testing.T) {
	m := newFake(kwire.KindMetadata, 3)
	m.Number = 0x01020304
	want := hextest.Bytes(t, "01 03 01 01020304") // frame version, type, version, body
	got, err := kwire.AppendMetadataRecord([]byte{9}, m, 1)
	if err != nil || !bytes.Equal(got, append([]byte{9}, want...)) {
		t.Errorf("got %x, %v, want 09 and %x", got, err, want)
	}

	back, version, err := kwire.DecodeMetadataRecord(makeFake(kwire.KindMetadata), want, 0)
	if err != nil || version != 1 || back.(*fake).Number != m.Number {
		t.Errorf("got %+v, version %d, %v", back, version, err)
	}

	for _, test := range []struct {
		input string
		kind  error
		text  string
	}{
		{"", kwire.ErrShortBuffer, "FrameVersion at byte 0: need 1 byte, have 0"},
		{
			"00 03 01 01020304",
			kwire.ErrUnsupportedVersion,
			"FrameVersion at byte 0: unsupported frame version 0: want 1",
		},
		{
			"02 03 01 01020304",
			kwire.ErrUnsupportedVersion,
			"FrameVersion at byte 0: unsupported frame version 2: want 1",
		},
		{"01", kwire.ErrShortBuffer, "Type at byte 1: need 1 byte, have 0"},
		{"01 80", kwire.ErrShortBuffer, "Type at byte 1: need 2 bytes, have 1"},
		{"01 80808080", kwire.ErrShortBuffer, "Type at byte 1: need 5 bytes, have 4"},
		{"01 8080808080", kwire.ErrBadVarint, "Type at byte 1: varint of more than 5 bytes"},
		{"01 03", kwire.ErrShortBuffer, "Version at byte 2: need 1 byte, have 0"},
		{"01 03 01 010203", kwire.ErrShortBuffer, "Fake v1: Number at byte 0: need 4 bytes, have 3"},
		{"01 03 01 01020304 00", kwire.ErrTrailingBytes, "Fake v1: at byte 4: 1 byte after the end of the message"},
		{"01 04 01 01020304", kwire.ErrUnknownKey, "unknown API key 4 for a fake"},
		{"01 03 02 01020304", kwire.ErrUnsupportedVersion, "Fake v2: unsupported version, Fake has versions 0-1"},
		{"01 ffff01 01 01020304", kwire.ErrUnknownKey, "unknown API key 32767 for a fake"},
		{"01 808002 01 01020304", kwire.ErrBadVarint, "Type at byte 1: invalid value 32768: the limit is 32767"},
		{"01 03 ffffffff0f 00", kwire.ErrBadVarint, "Version at byte 2: invalid value 4294967295: the limit is 32767"},
		{"01 03 8080808010 00", kwire.ErrBadVarint, "Version at byte 2: varint of more than 32 bits"},
		{"01 03 ffffffff7f 00", kwire.ErrBadVarint, "Version at byte 2: varint of more than 32 bits"},
		{"01 03 ffffffffff01 0000", kwire.ErrBadVarint, "Version at byte 2: varint of more than 5 bytes"},
	} {
		_, _, err := kwire.DecodeMetadataRecord(makeFake(kwire.KindMetadata), hextest.Bytes(t, test.input), 0)
		checkError(t, test.input, err, test.kind, test.text)
	}
}

func TestCoordinatorRecord(t *testing.T) {
	key, value := newFake(kwire.KindCoordinatorKey, 3), newFake(kwire.KindCoordinatorValue, 3)
	key.Number, value.Number = 5, 6

	b, err := kwire.AppendRecordKey(nil, key)
	if want := hextest.Bytes(t, "0003 00000005"); err != nil || !bytes.Equal(b, want) { // type, body
		t.Errorf("got %x, %v, want %x", b, err, want)
	}
	back, err := kwire.DecodeRecordKey(makeFake(kwire.KindCoordinatorKey), b, 0)
	if err != nil || back.(*fake).Number != 5 {
		t.Errorf("got %+v, %v", back, err)
	}

	b, err = kwire.AppendRecordValue(nil, value, 1)
	if want := hextest.Bytes(t, "0001 00000006"); err != nil || !bytes.Equal(b, want) { // version, body
		t.Errorf("got %x, %v, want %x", b, err, want)
	}
	back, version, err := kwire.DecodeRecordValue(makeFake(kwire.KindCoordinatorValue), 3, b, 0)
	if err != nil || version != 1 || back.(*fake).Number != 6 {
		t.Errorf("got %+v, version %d, %v", back, version, err)
	}

	// For a tombstone, the message must be nil. An empty value is an error, see
	// below.
	if m, version, err := kwire.DecodeRecordValue(makeFake(kwire.KindCoordinatorValue), 3, nil, 0); m != nil ||
		version != -1 || err != nil {
		t.Errorf("tombstone: got %+v, version %d, %v", m, version, err)
	}

	// Keys must have version 0, which may be the only version of the message.
	single := func(int16) (kwire.Message, error) {
		key := newFake(kwire.KindCoordinatorKey, 3)
		key.info.Highest = 0
		return key, nil
	}
	key.info.Highest = 0
	if b, err := kwire.AppendRecordKey(nil, key); err != nil || !bytes.Equal(b, hextest.Bytes(t, "0003 00000005")) {
		t.Errorf("a key of version 0: %x, %v", b, err)
	}
	if _, err := kwire.DecodeRecordKey(single, hextest.Bytes(t, "0003 00000005"), 0); err != nil {
		t.Errorf("a key of version 0: %v", err)
	}

	_, err = kwire.DecodeRecordKey(single, hextest.Bytes(t, "0003"), 0)
	checkError(t, "0003", err, kwire.ErrShortBuffer, "Fake v0: Number at byte 0: need 4 bytes, have 0")
	_, _, err = kwire.DecodeRecordValue(makeFake(kwire.KindCoordinatorValue), 3, hextest.Bytes(t, "0001"), 0)
	checkError(t, "0001", err, kwire.ErrShortBuffer, "Fake v1: Number at byte 0: need 4 bytes, have 0")
	for text, want := range map[string]string{
		"":   "at byte 0: need 2 bytes, have 0",
		"00": "at byte 0: need 2 bytes, have 1",
	} {
		_, _, err := kwire.DecodeRecordValue(makeFake(kwire.KindCoordinatorValue), 3, hextest.Bytes(t, text), 0)
		checkError(t, text, err, kwire.ErrShortBuffer, want)
		_, err = kwire.DecodeRecordKey(makeFake(kwire.KindCoordinatorKey), hextest.Bytes(t, text), 0)
		checkError(t, text, err, kwire.ErrShortBuffer, want)
	}

	if m, _, err := kwire.DecodeRecordValue(makeFake(kwire.KindCoordinatorValue), 4,
		hextest.Bytes(t, "0001 00000005"), 0); !errors.Is(err, kwire.ErrUnknownKey) {
		t.Errorf("value of an unknown type: got %+v, error %v", m, err)
	}
	if _, err := kwire.DecodeRecordKey(makeFake(kwire.KindCoordinatorKey),
		hextest.Bytes(t, "0004 00000005"), 0); !errors.Is(err, kwire.ErrUnknownKey) {
		t.Errorf("key of an unknown type: got error %v, want %v", err, kwire.ErrUnknownKey)
	}
}

// TestRecordKinds: each function must refuse messages of a different kind.
func TestRecordKinds(t *testing.T) {
	other := newFake(kwire.KindRequest, 3)
	frames := map[string]func(kwire.Message) ([]byte, error){
		"metadata": func(m kwire.Message) ([]byte, error) { return kwire.AppendMetadataRecord([]byte{9}, m, 1) },
		"key":      func(m kwire.Message) ([]byte, error) { return kwire.AppendRecordKey([]byte{9}, m) },
		"value":    func(m kwire.Message) ([]byte, error) { return kwire.AppendRecordValue([]byte{9}, m, 1) },
	}

	var pointer *fake
	for name, frame := range frames {
		want := map[string]string{"metadata": "metadata", "key": "coordinator-key", "value": "coordinator-value"}[name]
		for _, test := range []struct {
			m    kwire.Message
			kind error
			text string
		}{
			{nil, kwire.ErrNullNotAllowed, "the message is nil, want kind " + want},
			{pointer, kwire.ErrNullNotAllowed, "the message is nil, want kind " + want},
			{other, kwire.ErrWrongKind, "Fake has kind request, want " + want},
			{vectored{other, nil}, kwire.ErrWrongKind, "Fake has kind request, want " + want}, // not a pointer
		} {
			b, err := frame(test.m)
			checkError(t, name, err, test.kind, test.text)
			if !bytes.Equal(b, []byte{9}) {
				t.Errorf("%s: got %x", name, b)
			}
		}
	}

	m := newFake(kwire.KindMetadata, 3)
	m.Number = -1
	if b, err := kwire.AppendMetadataRecord([]byte{9}, m, 1); !errors.Is(err, kwire.ErrFieldNotInVersion) ||
		!bytes.Equal(b, []byte{9}) {
		t.Errorf("got %x, %v", b, err)
	}
}

// TestRecordFlags: the flags must apply to the message. Lenient decoding
// accepts bytes after its end.
func TestRecordFlags(t *testing.T) {
	type decode func(flags kwire.DecodeFlags) (kwire.Message, error)
	for name, decode := range map[string]decode{
		"metadata": func(flags kwire.DecodeFlags) (kwire.Message, error) {
			m, _, err := kwire.DecodeMetadataRecord(makeFake(kwire.KindMetadata),
				hextest.Bytes(t, "01 03 01 00000005 ff"), flags)
			return m, err
		},
		"key": func(flags kwire.DecodeFlags) (kwire.Message, error) {
			return kwire.DecodeRecordKey(makeFake(kwire.KindCoordinatorKey),
				hextest.Bytes(t, "0003 00000005 ff"), flags)
		},
		"value": func(flags kwire.DecodeFlags) (kwire.Message, error) {
			m, _, err := kwire.DecodeRecordValue(makeFake(kwire.KindCoordinatorValue), 3,
				hextest.Bytes(t, "0001 00000005 ff"), flags)
			return m, err
		},
	} {
		if _, err := decode(0); !errors.Is(err, kwire.ErrTrailingBytes) {
			t.Errorf("%s: got error %v, want %v", name, err, kwire.ErrTrailingBytes)
		}
		if m, err := decode(kwire.Lenient); err != nil || m.(*fake).Number != 5 {
			t.Errorf("%s, lenient: got %+v, %v", name, m, err)
		}
	}

	// Kafka ignores the bits of a varint after the first 32.
	if _, version, err := kwire.DecodeMetadataRecord(makeFake(kwire.KindMetadata),
		hextest.Bytes(t, "01 03 8180808070 00000005"), kwire.Lenient); err != nil || version != 1 {
		t.Errorf("got version %d, %v", version, err)
	}
	if _, _, err := kwire.DecodeMetadataRecord(makeFake(kwire.KindMetadata),
		hextest.Bytes(t, "01 03 8180808070 00000005"), 0); !errors.Is(err, kwire.ErrBadVarint) {
		t.Errorf("got error %v, want %v", err, kwire.ErrBadVarint)
	}
}
