package sharing

import (
	"bytes"
	"runtime"
	"slices"
	"testing"
	"weak"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// A proxy caches a message without a []byte field, and reads the next frame into the same buffer.
func TestCachedResponseKeepsItsUnknownTags(t *testing.T) {
	const version = 12
	frameWith := func(tag string) []byte {
		m := kafka.NewMetadataResponse()
		kwire.Add(&m.Brokers).UnknownTags.Set(10000, []byte(tag))
		frame, err := kafka.AppendResponse(nil, 1, m, version)
		if err != nil {
			t.Fatal(err)
		}
		return frame
	}
	buffer, cached := frameWith("zone-a"), kafka.NewMetadataResponse()
	if _, err := kafka.DecodeResponse(buffer[4:], cached, version); err != nil {
		t.Fatal(err)
	}

	copy(buffer, frameWith("zone-b"))
	got, err := kafka.AppendResponse(nil, 1, cached, version)

	if want := frameWith("zone-a"); err != nil || !bytes.Equal(got, want) {
		t.Errorf("the cached response encodes to %q, %v, want %q", got, err, want)
	}
}

func TestHeaderWithUnknownTagsDoesNotRetainItsFrame(t *testing.T) {
	const version = 9
	sent, req := kafka.NewRequestHeader(), kafka.NewProduceRequest()
	sent.RequestApiKey, sent.RequestApiVersion = int16(kafka.KeyProduce), version
	sent.UnknownTags.Set(10000, []byte("trace"))
	kwire.Add(&kwire.Add(&req.TopicData).PartitionData).Records = make([]byte, 1<<20)
	frame, err := kafka.AppendRequestHeader(nil, sent, req, version)
	if err != nil {
		t.Fatal(err)
	}
	content := slices.Clone(frame[4:])
	pointer := weak.Make(&content[0])

	kept, _, err := kafka.DecodeRequest(content)
	runtime.GC()

	if err != nil || !kept.UnknownTags.Equal(sent.UnknownTags) {
		t.Fatalf("got %+v and %v, want %+v", kept, err, sent)
	}
	if pointer.Value() != nil {
		t.Error("the header keeps its frame alive")
	}
	runtime.KeepAlive(kept)
}
