package codec

import "testing"

// The figures are those in the comment of chunkLen.
func TestChunksFollowTheWorkedExample(t *testing.T) {
	const free, size, width = 0, 1, 40
	var p pace

	first := p.chunkLen(20, free, 10, 9200, size, width)
	atPace := p.lenAtPace(free, 7200)
	second := p.chunkLen(8, free, 9, 7200, size, width)

	if first != 20 || atPace != 82 || second != 72 {
		t.Errorf("got chunks of %d and %d elements, and %d at the pace; want 20, 72 and 82", first, second, atPace)
	}
}

func TestLargeRestOfChunkIsKeptOnlyForUnevenSlices(t *testing.T) {
	const size, width, left = 1, 100, 1 << 20
	for name, test := range map[string]struct {
		n, free    int
		isOwnChunk bool
	}{
		"uneven":     {n: 9, free: 6, isOwnChunk: true},
		"alike":      {n: 7, free: 6},
		"small rest": {n: 9, free: 5},
	} {
		var p pace
		p.chunkLen(7, 0, 100, left, size, width)

		length := p.chunkLen(test.n, test.free, 80, left-100, size, width)

		if (length == test.n) != test.isOwnChunk {
			t.Errorf("%s: got a chunk of %d elements for a slice of %d", name, length, test.n)
		}
	}
}
