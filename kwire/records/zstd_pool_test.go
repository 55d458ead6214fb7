package records

import (
	"bytes"
	"runtime"
	"sync"
	"testing"
	"weak"

	"github.com/klauspost/compress/zstd"
)

func TestZstdDecoderKeepsNoData(t *testing.T) {
	content := bytes.Repeat([]byte("record "), 1000)
	src := bytes.Clone(encodeZstd(nil, content, zstd.SpeedDefault)) // an encoder keeps its last output
	out, err := decodeZstd(make([]byte, 0, len(content)), src)
	if err != nil {
		t.Fatal(err)
	}

	input, output := weak.Make(&src[0]), weak.Make(&out[0])
	defer runtime.KeepAlive(zstdDecoders.Get())
	for range 3 {
		runtime.GC()
	}
	if input.Value() != nil || output.Value() != nil {
		t.Errorf("keeps the input: %v, the output: %v", input.Value() != nil, output.Value() != nil)
	}
}

func TestZstdEncodersFollowDemand(t *testing.T) {
	const processors = 8
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(processors))

	var l encoderList
	use := func() {
		for range 100 {
			e, _ := l.get(zstd.SpeedFastest)
			runtime.Gosched()
			l.idle <- e
		}
	}

	use()
	if l.created != 1 {
		t.Errorf("one goroutine created %d encoders", l.created)
	}

	var wg sync.WaitGroup
	for range 10 * processors {
		wg.Add(1)
		go func() {
			defer wg.Done()
			use()
		}()
	}
	wg.Wait()
	if l.created > processors || len(l.idle) != l.created {
		t.Errorf("%d encoders, of which %d are idle", l.created, len(l.idle))
	}
}
