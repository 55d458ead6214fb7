package records

import (
	"runtime"
	"sync"
	"time"

	"github.com/klauspost/compress/zstd"
)

// inBubble reports whether the caller runs in a bubble of testing/synctest, whose clock has
// no monotonic reading. Each zstd encoder and decoder has a channel. If that is made in a
// bubble, any use outside is fatal, so such a value must not be kept.
//
// The missing reading is a detail of the runtime, which TestCodecsOutliveSynctestBubble
// guards. klauspost/compress v1.21.0 has no such channels, which makes inBubble unnecessary,
// provided that encoderList then stops making its own channel on demand.
func inBubble() bool {
	now := time.Now()
	return now == now.Round(0)
}

// zstdDecoders holds the idle decoders.
var zstdDecoders sync.Pool

// emptyZstdFrame has one raw block without content.
var emptyZstdFrame = []byte{0x28, 0xb5, 0x2f, 0xfd, 0x20, 0, 1, 0, 0}

// decodeZstd appends the content of the frames in src to dst, up to its capacity.
// A decoder that panics does not return to the pool.
func decodeZstd(dst, src []byte) ([]byte, error) {
	d, isPooled := zstdDecoders.Get().(*zstd.Decoder)
	if !isPooled {
		d = newZstdDecoder()
	}

	dst, err := d.DecodeAll(src, dst)
	if isPooled || !inBubble() {
		d.DecodeAll(emptyZstdFrame, nil) // or d would keep src and dst in memory
		zstdDecoders.Put(d)
	}
	return dst, err
}

// zstdEncoders holds the idle encoders of each speed.
var zstdEncoders [zstd.SpeedBestCompression + 1]encoderList

// An encoderList grows to the number of encoders that were in use at once, but not beyond
// one for each processor. A sync.Pool would have no such limit, and would rebuild up to
// 36 MiB of tables after every second collection.
type encoderList struct {
	mu      sync.Mutex // guards created, and the creation of idle
	created int
	idle    chan *zstd.Encoder
}

// encodeZstd compresses src and appends the frame to dst.
func encodeZstd(dst, src []byte, speed zstd.EncoderLevel) []byte {
	l := &zstdEncoders[speed]
	e, keep := l.get(speed)
	if keep {
		defer func() { l.idle <- e }()
	}
	return e.EncodeAll(src, dst)
}

// get returns an encoder, and reports whether to send it to l.idle after its use. At the
// limit, it waits for one while holding l.mu, so the send must not take that lock.
func (l *encoderList) get(speed zstd.EncoderLevel) (e *zstd.Encoder, keep bool) {
	l.mu.Lock()
	defer l.mu.Unlock()

	isAtLimit := l.idle != nil && l.created == cap(l.idle)
	if len(l.idle) > 0 || isAtLimit {
		return <-l.idle, true
	}
	if inBubble() {
		return newZstdEncoder(speed), false
	}

	if l.idle == nil { // not at startup, because main may change GOMAXPROCS
		l.idle = make(chan *zstd.Encoder, runtime.GOMAXPROCS(0))
	}
	l.created++
	return newZstdEncoder(speed), true
}
