package records

import (
	"errors"
	"math/rand/v2"
	"runtime"
	"sync"
	"sync/atomic"

	"github.com/kgen-go/kgen/kerror"
)

// This file bounds the memory that all calls of CheckProduce together use for decompression.

// usualDecompressedSize is how much a call of CheckProduce may decompress without holding hugeBatch.
// Otherwise a few KiB on each connection of a server could take hundreds of MiB.
const usualDecompressedSize = 4 << 20

// grownDecompressedSize is the size up to which the buffer of a huge batch grows by doubling. Beyond it, the
// batch gets the largest buffer at once, because doubling would take three times the limit.
const grownDecompressedSize = 16 << 20

// turns has a mutex for each call that may decompress at once. Without them, the scheduler would let
// every connection of a server start. A channel could not be shared among bubbles of testing/synctest.
var turns = make([]sync.Mutex, runtime.GOMAXPROCS(0))

var hugeBatch struct {
	sync.Mutex
	calls atomic.Int32 // that hold the mutex or wait for it
	buf   []byte       // the largest buffer, kept only while there are such calls
}

// checkInTurn is like checkProduced, but a huge batch waits for the others. Most codecs do not
// state the size, so it finds out by trying.
func (b *Batch) checkInTurn(latest int64) (kerror.Code, error) {
	b.strict = true
	if code, err := b.checkUsual(latest); !errors.Is(err, ErrSizeLimit) {
		return code, err
	}

	b.buffer = new(Buffer)
	hugeBatch.calls.Add(1)
	hugeBatch.Lock()
	defer func() {
		if hugeBatch.calls.Add(-1) == 0 {
			hugeBatch.buf = nil
		}
		hugeBatch.Unlock()
	}()

	if hugeBatch.buf == nil {
		b.maxSize = grownDecompressedSize
		if code, err := b.checkProduced(latest); !errors.Is(err, ErrSizeLimit) {
			return code, err
		}
		hugeBatch.buf = make([]byte, 0, DefaultMaxDecompressedSize+maxScratch) // with room for a last block of LZ4
	}
	b.maxSize, b.buffer.data.buf = DefaultMaxDecompressedSize, hugeBatch.buf
	return b.checkProduced(latest)
}

// checkUsual is like checkProduced, up to usualDecompressedSize.
func (b *Batch) checkUsual(latest int64) (kerror.Code, error) {
	if b.Attributes.Codec() != None {
		defer takeTurn().Unlock()
	}

	b.maxSize, b.buffer = usualDecompressedSize, checkBuffers.Get().(*Buffer)
	defer b.buffer.recycle()
	return b.checkProduced(latest)
}

// takeTurn locks one of turns, a free one if possible, and returns it.
func takeTurn() *sync.Mutex {
	first := rand.IntN(len(turns))
	for i := range turns {
		if turn := &turns[(first+i)%len(turns)]; turn.TryLock() {
			return turn
		}
	}
	turns[first].Lock()
	return &turns[first]
}
