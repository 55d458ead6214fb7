package messages_test

import (
	"errors"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

// Unknown keys must be an error, also those of APIs 4 to 7, which Kafka 4.0 has removed.
func TestFramesOfUnknownKeys(t *testing.T) {
	keys := kafka.Keys()
	known := map[kafka.Key]bool{}
	for _, key := range keys {
		known[key] = true
	}

	for key := kafka.Key(-2); key < keys[len(keys)-1]+3; key++ {
		want := kwire.ErrUnknownKey
		switch {
		case key >= 4 && key <= 7:
			want = kwire.ErrUnsupportedVersion
		case known[key]:
			want = nil
		}

		frame, err := kapi.RequestFrame([]byte{byte(key >> 8), byte(key), 0, 0})
		if !errors.Is(err, want) || err == nil && frame.Message.Info().APIKey != int16(key) {
			t.Errorf("key %d: got %+v, %v, want %v", key, frame, err, want)
		}
	}
}
