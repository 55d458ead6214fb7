package messages_test

import (
	"encoding/binary"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/kwire"
)

// Kafka 4.4 limits the number of tagged fields and of array elements, but kgen
// must not. The test checks that Kafka reads a message at its limit and rejects
// one more, and that kgen reads both.
func TestLimits(t *testing.T) {
	kafka := newOracle(t, "decode")
	inputs := map[string]func(n int) question{"many-tags": manyTags, "many-elements": manyElements}
	limits := map[string]int{"many-tags": 10_000, "many-elements": 1_000_000}

	for _, d := range readDifferences(t) {
		if d.Mode != "limit" {
			continue
		}

		atLimit := inputs[d.ID](limits[d.ID])
		if v := kafka.ask([]question{atLimit})[0]; v.Refuses != "" {
			t.Errorf("%s: Kafka rejects %d: %s", d.ID, limits[d.ID], v.Refuses)
		}

		more := inputs[d.ID](limits[d.ID] + 1)
		if v := kafka.ask([]question{more})[0]; v.Refuses == "" || !d.detail.MatchString(v.Refuses) {
			t.Errorf("%s: for %d, Kafka returns the error %q, want %q", d.ID, limits[d.ID]+1, v.Refuses, d.Detail)
		}
		for _, flags := range []kwire.DecodeFlags{0, kwire.Lenient} {
			if err := messages.New(more.message).DecodeWith(more.body, more.version, flags); err != nil {
				t.Errorf("%s: kgen rejects %d (flags %d): %v", d.ID, limits[d.ID]+1, flags, err)
			}
		}
	}
}

// manyTags returns an ApiVersionsResponse v3 with n empty unknown tagged fields.
func manyTags(n int) question {
	body := []byte{0, 0, 1, 0, 0, 0, 0}
	body = binary.AppendUvarint(body, uint64(n))
	for i := range n {
		body = binary.AppendUvarint(body, uint64(100+i))
		body = append(body, 0)
	}
	return question{"ApiVersionsResponse", 3, body}
}

// manyElements returns a MetadataRequest v1 for n topics with empty names.
func manyElements(n int) question {
	body := binary.BigEndian.AppendUint32(nil, uint32(n))
	return question{"MetadataRequest", 1, append(body, make([]byte, 2*n)...)}
}
