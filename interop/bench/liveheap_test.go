package bench

import (
	"fmt"
	"runtime"
	"testing"
	"time"

	"github.com/kgen-go/kgen/interop/bench/peer"
	"github.com/kgen-go/kgen/interop/bench/traffic"
)

// maxRounds ends the sample of a player that allocates too little for minCycles collections.
const maxRounds = 20

// An object stands for the state of a server, which each collection has to mark. It has 64 bytes.
type object struct {
	left, right *object
	_           [6]int64
}

// newTree returns a balanced tree of n objects.
func newTree(n int) *object {
	if n == 0 {
		return nil
	}
	return &object{left: newTree(n / 2), right: newTree(n - 1 - n/2)}
}

// BenchmarkTrafficLiveHeap replays all frames beside a live heap of small objects. The codecs do
// not take turns, because each would then pay for the marking that another's garbage has caused.
func BenchmarkTrafficLiveHeap(b *testing.B) {
	frames := loadTraffic(b)
	growHeap()
	liveHeap = nil
	defer func() { liveHeap = make([]byte, liveHeapSize) }()
	state := newTree(liveHeapSize / 64)

	for _, op := range []struct {
		name      string
		newPlayer func(*testing.B, peer.Peer, []traffic.Frame) player
	}{{"decode", decoder}, {"reused", reuser}} {
		for _, p := range inOrder(b, replayingPeers()) {
			r := replay{frames: frames, players: []player{op.newPlayer(b, p, frames)}}
			fmt.Printf("%s/%s/codec=%s 1 %d ns/op %d frames/op\n", b.Name(), op.name, p.Name, r.measureAlone(b), len(frames))
		}
	}
	runtime.KeepAlive(state)
	b.Skip("the results are above")
}

// measureAlone returns the time of a round with the only player. It includes the collections
// that the player causes, and an estimate for the garbage that is left at the end.
func (r *replay) measureAlone(b *testing.B) time.Duration {
	r.round(b, func(_ int, turn func()) { turn() }) // fills buffers and reused memory
	runtime.GC()

	var total time.Duration
	rounds := 0
	for end := finishedCollections() + minCycles; finishedCollections() < end && rounds < maxRounds; rounds++ {
		r.round(b, func(_ int, turn func()) { total += timeTurn(b, turn) })
	}
	return (total + collectionShare(b)) / time.Duration(rounds)
}
