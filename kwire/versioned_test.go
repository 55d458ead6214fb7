package kwire_test

import (
	"errors"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// These are parts of a ConsumerProtocolSubscription.
const (
	topicsAndUserData = "\x00\x00\x00\x01" + "\x00\x01t" + "\xff\xff\xff\xff"  // since version 0
	laterFields       = "\x00\x00\x00\x00" + "\x00\x00\x00\x07" + "\x00\x02r1" // partitions, generation, rack
)

func TestAppendVersioned(t *testing.T) {
	m := kafka.NewConsumerProtocolSubscription()
	m.Topics = []string{"t"}
	got, err := kwire.AppendVersioned([]byte("x"), m, 0)
	if want := "x\x00\x00" + topicsAndUserData; err != nil || string(got) != want {
		t.Errorf("AppendVersioned = %q, %v, want %q", got, err, want)
	}

	got, err = kwire.AppendVersioned([]byte("x"), m, 99)
	if string(got) != "x" || !errors.Is(err, kwire.ErrUnsupportedVersion) {
		t.Errorf("AppendVersioned in version 99 = %q, %v, want dst and ErrUnsupportedVersion", got, err)
	}
}

func TestDecodeVersioned(t *testing.T) {
	for _, tt := range []struct {
		name, data string
		version    int16
		rack       string
		err        error
	}{
		{name: "oldest", data: "\x00\x00" + topicsAndUserData},
		{name: "highest", data: "\x00\x03" + topicsAndUserData + laterFields, version: 3, rack: "r1"},
		{name: "newer", data: "\x00\x63" + topicsAndUserData + laterFields + "more", version: 3, rack: "r1"},
		{name: "negative", data: "\xff\xff" + topicsAndUserData, err: kwire.ErrUnsupportedVersion},
		{name: "truncated prefix", data: "\x00", err: kwire.ErrShortBuffer},
		{name: "truncated message", data: "\x00\x03" + topicsAndUserData, err: kwire.ErrShortBuffer},
	} {
		var m kafka.ConsumerProtocolSubscription
		version, err := kwire.DecodeVersioned([]byte(tt.data), &m)
		if !errors.Is(err, tt.err) {
			t.Errorf("%s: got error %v, want %v", tt.name, err, tt.err)
		}
		if err == nil &&
			(version != tt.version || !slices.Equal(m.Topics, []string{"t"}) || m.RackId.Value != tt.rack) {
			t.Errorf("%s: got %+v in version %d, want topic t and rack %q in version %d",
				tt.name, m, version, tt.rack, tt.version)
		}
	}
}

func FuzzDecodeVersioned(f *testing.F) {
	f.Add([]byte("\x00\x63" + topicsAndUserData + laterFields))
	f.Fuzz(func(t *testing.T, data []byte) {
		var m kafka.ConsumerProtocolSubscription
		version, err := kwire.DecodeVersioned(data, &m)
		if err != nil {
			return
		}
		if _, err := kwire.AppendVersioned(nil, &m, version); err != nil {
			t.Errorf("cannot encode what was decoded from %x: %v", data, err)
		}
	})
}
