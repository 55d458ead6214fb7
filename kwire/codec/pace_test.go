package codec

import "testing"

// The figures are those in the comment of chunkLen.
func TestChunksFollowTheWorkedExample(t *testing.T) {
	const free, size = 0, 40
	var p pace

	first := p.chunkLen(20, free, 10, 9200, size)
	atPace := p.lenAtPace(free, 7200)
	second := p.chunkLen(8, free, 9, 7200, size)

	if first != 20 || atPace != 82 || second != 72 {
		t.Errorf("got chunks of %d and %d elements, and %d at the pace; want 20, 72 and 82", first, second, atPace)
	}
}
