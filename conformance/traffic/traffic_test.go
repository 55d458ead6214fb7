// Package traffic records the frames that four clients exchange with a broker, and writes
// the sample that the benchmarks in interop replay. It does so only on request:
//
//	go test ./traffic -v -timeout 1h -record
package traffic

import (
	"bytes"
	"encoding/gob"
	"flag"
	"fmt"
	"os"
	"testing"

	"github.com/klauspost/compress/zstd"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/inspect/tap"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/schemas"
)

var shouldRecord = flag.Bool("record", false, "record the clients and rewrite "+sampleFile)

const (
	sampleFile    = "../../interop/bench/traffic/sample.gob.zst"
	maxSampleSize = 1_000_000 // bytes, compressed
	framesKept    = 500       // of each client at each rate
)

func TestRecord(t *testing.T) {
	if !*shouldRecord {
		t.Skip("runs only with -record")
	}
	clients := installClients(t)

	brokers, err := cluster.Start(1, nil)
	check(t, err)
	defer brokers.Stop()
	broker := brokers.Brokers[0].Addr
	admin, err := kapi.Connect(t.Context(), broker, "recorder")
	check(t, err)
	defer admin.Close()
	createTopics(t, admin)

	var kept []frame
	for _, c := range clients {
		for _, rate := range rates {
			group := fmt.Sprintf("%s-%d", c.name, rate)
			createGroup(t, admin, group)
			frames, err := sample(recordClient(t, c, broker, group, rate), framesKept)
			check(t, err)
			kept = append(kept, frames...)
		}
	}
	writeSample(t, kept)
}

// recordClient runs a client through a tap, and returns all frames from its start to its end.
func recordClient(t *testing.T, c client, broker, group string, rate int) []frame {
	catalog, err := layout.Load(schemas.FS(), "kafka")
	check(t, err)
	r := newRecorder(c.name, rate)
	tapped, err := tap.Start(catalog, "127.0.0.1:0", broker, r, func(text string) { t.Log(text) })
	check(t, err)

	reached, err := deliver(t.Context(), c, tapped.Addr().String(), group, plan{
		records: load(rate * seconds),
		rate:    rate,
	})
	tapped.Close()
	if err != nil {
		t.Fatalf("%s at %d records a second: %v", c.name, rate, err)
	}
	check(t, r.err)

	t.Logf("%s reached %.0f of %d records a second, in %d frames", c.name, reached, rate, len(r.frames))
	return r.frames
}

func writeSample(t *testing.T, frames []frame) {
	var packed bytes.Buffer
	w, err := zstd.NewWriter(&packed, zstd.WithEncoderLevel(zstd.SpeedBestCompression))
	check(t, err)
	check(t, gob.NewEncoder(w).Encode(frames))
	check(t, w.Close())

	if packed.Len() > maxSampleSize {
		t.Fatalf("the sample has %d bytes, want at most %d", packed.Len(), maxSampleSize)
	}
	check(t, os.WriteFile(sampleFile, packed.Bytes(), 0o644))
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
