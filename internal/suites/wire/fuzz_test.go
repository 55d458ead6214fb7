package wire

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/testing/alloc"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/internal/testing/randomvalue"
	"github.com/kgen-go/kgen/kwire"
)

// committedMessage is a message of a committed package.
type committedMessage struct {
	model  *model.Message
	create func() kwire.Message
}

// committed returns every message that has a valid version, sorted by set and
// name.
func committed(t testing.TB) []committedMessage {
	t.Helper()
	var list []committedMessage
	all, err := messages.Schemas()
	if err != nil {
		t.Fatal(err)
	}

	for _, m := range all {
		list = append(list, committedMessage{m, func() kwire.Message { return messages.New(m.Name) }})
	}
	if len(list) < 200 {
		t.Fatalf("found only %d messages, want 200 or more", len(list))
	}
	return list
}

// addSeeds adds seeds to a fuzz target: bodies of all messages in their oldest
// and newest version, and the bytes of other tests. The arguments of the target
// are the index of a message, the distance of the version from the lowest one,
// and the bytes.
func addSeeds(f *testing.F, messages []committedMessage) {
	seed := func(number int, version int16, b []byte) {
		f.Add(uint16(number), uint16(version-messages[number].model.Valid.Low), b)
	}

	r := rand.New(rand.NewPCG(1, 2))
	for number, m := range messages {
		for _, version := range []int16{m.model.Valid.Low, m.model.Valid.High} {
			filled := m.create()
			randomvalue.Fill(r, filled, m.model, version)
			for _, value := range []kwire.Message{m.create(), filled} {
				b, err := value.Encode(nil, version)
				if err != nil {
					f.Fatal(err)
				}
				seed(number, version, b)
			}
		}
	}

	numbers := map[string]int{}
	for number, m := range messages {
		numbers[m.model.Name] = number
	}
	for _, a := range annotatedValues {
		seed(numbers[a.message], a.version, hextest.Bytes(f, strings.Join(a.pieces, "")))
	}
	for _, o := range oddities {
		seed(numbers[o.message], o.version, hextest.Bytes(f, o.input))
	}
}

// pickMessage returns the message and the version that the arguments of a fuzz
// target select.
func pickMessage(messages []committedMessage, number, above uint16) (m committedMessage, version int16) {
	m = messages[int(number)%len(messages)]
	valid := m.model.Valid
	return m, valid.Low + int16(int(above)%int(valid.High-valid.Low+1))
}

// Decoding any bytes as any message must not panic or allocate too much. A
// decoded message must encode to the same bytes, apart from equivalent forms.
func FuzzDecode(f *testing.F) {
	messages := committed(f)
	addSeeds(f, messages)

	var meter alloc.Meter
	f.Fuzz(func(t *testing.T, number, above uint16, b []byte) {
		msg, version := pickMessage(messages, number, above)
		create := msg.create
		for _, flags := range []kwire.DecodeFlags{0, kwire.Lenient, kwire.AliasStrings} {
			var m kwire.Message
			var err error
			n, exceeds := meter.Exceeds(alloc.Bound(len(b)), func() {
				m = create()
				err = m.DecodeWith(b, version, flags)
			})
			if exceeds {
				t.Errorf("%s v%d (flags %d): decoding %d bytes allocates %d: %x",
					msg.model.Name, version, flags, len(b), n, b)
			}
			if err == nil {
				checkAgain(t, create, m, b, version, flags)
			}
		}
	})
}

// checkAgain encodes m, which was decoded from b, and decodes the result.
func checkAgain(
	t *testing.T,
	create func() kwire.Message,
	m kwire.Message,
	b []byte,
	version int16,
	flags kwire.DecodeFlags,
) {
	t.Helper()
	where := m.Info().Name
	again, err := m.Encode(nil, version)
	if err != nil {
		// Lenient decoding accepts some unknown tagged fields that cannot be encoded.
		if flags != kwire.Lenient || !errors.Is(err, kwire.ErrTagOrder) {
			t.Fatalf("%s v%d (flags %d): %x decodes, but encoding again fails: %v", where, version, flags, b, err)
		}
		return
	}

	if n, err := m.EncodedSize(version); err != nil || n != len(again) {
		t.Errorf("%s v%d: EncodedSize returns %d, %v, want %d", where, version, n, err, len(again))
	}
	if flags != kwire.Lenient && !mayBeEquivalent(b, again) {
		t.Errorf("%s v%d (flags %d): %x decodes, but encodes to %x", where, version, flags, b, again)
	}

	back := create()
	if err := back.Decode(again, version); err != nil {
		t.Fatalf("%s v%d (flags %d): %x decodes and encodes to %x, which does not decode: %v",
			where, version, flags, b, again, err)
	}
	// Compare the encoded bytes, because NaN is not equal to itself.
	if third, err := back.Encode(nil, version); err != nil || !bytes.Equal(again, third) {
		t.Errorf("%s v%d: %x decodes, but encodes to %x, %v", where, version, again, third, err)
	}
}

// mayBeEquivalent reports whether b and again, the result of decoding b and
// encoding it again, can represent the same value. Either again is shorter,
// because b has padded varints or tagged fields with their default. Or only
// booleans differ: any byte except 0 means true, but it is encoded as 1.
func mayBeEquivalent(b, again []byte) bool {
	if len(again) != len(b) {
		return len(again) < len(b)
	}
	for i := range b {
		if b[i] != again[i] && (b[i] < 2 || again[i] != 1) {
			return false
		}
	}
	return true
}
