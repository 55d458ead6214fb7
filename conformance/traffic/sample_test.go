package traffic

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"
)

// runLength is the number of consecutive frames that a sample takes from a connection. The
// cost of decoding into a reused message depends on the previous frame.
const runLength = 20

// sample returns n of the frames, in their order. Each connection contributes in proportion
// to its frames, but at least one run.
func sample(frames []frame, n int) ([]frame, error) {
	connections := map[int][]int{} // indexes in frames
	for i, f := range frames {
		connections[f.Connection] = append(connections[f.Connection], i)
	}
	if len(frames) < n || len(connections)*runLength > n {
		return nil, fmt.Errorf("cannot take %d of %d frames from %d connections", n, len(frames), len(connections))
	}

	var indexes []int
	for connection, share := range apportion(connections, n) {
		indexes = append(indexes, spreadRuns(connections[connection], share)...)
	}
	slices.Sort(indexes)

	var kept []frame
	for _, i := range indexes {
		kept = append(kept, frames[i])
	}
	return kept, nil
}

// apportion returns how many of n frames each connection contributes.
func apportion(connections map[int][]int, n int) map[int]int {
	shares := map[int]int{}
	for connection, indexes := range connections {
		shares[connection] = min(runLength, len(indexes))
		n -= shares[connection]
	}

	numbers := slices.Sorted(maps.Keys(connections))
	fraction := func(c int) float64 { return float64(shares[c]) / float64(len(connections[c])) }
	for range n {
		leastCovered := slices.MinFunc(numbers, func(a, b int) int { return cmp.Compare(fraction(a), fraction(b)) })
		shares[leastCovered]++
	}
	return shares
}

// spreadRuns returns n of the indexes, in runs from the middle of equal parts.
func spreadRuns(indexes []int, n int) []int {
	runs, skipped := (n+runLength-1)/runLength, len(indexes)-n
	kept := make([]int, n)
	for i := range kept {
		run := i / runLength
		skippedBefore := skipped * (2*run + 1) / (2 * runs)
		kept[i] = indexes[i+skippedBefore]
	}
	return kept
}

// numbered returns the frames of a connection whose bodies count from first to last.
func numbered(connection, first, last int) []frame {
	var frames []frame
	for i := first; i <= last; i++ {
		frames = append(frames, frame{Connection: connection, Body: fmt.Append(nil, i)})
	}
	return frames
}

func TestSampleTakesRunsFromEveryConnection(t *testing.T) {
	const busy, half, quiet, brief = 3, 2, 1, 0
	frames := slices.Concat(numbered(busy, 1, 200), numbered(half, 1, 100), numbered(quiet, 1, 30), numbered(brief, 1, 2))
	want := slices.Concat(
		numbered(busy, 41, 60), numbered(busy, 141, 160),
		numbered(half, 41, 60),
		numbered(quiet, 6, 25),
		numbered(brief, 1, 2),
	)

	got, err := sample(frames, len(want))

	check(t, err)
	if diff := gocmp.Diff(want, got); diff != "" {
		t.Errorf("sample (-want +got):\n%s", diff)
	}
}

func TestSampleRejectsAShortRecording(t *testing.T) {
	if _, err := sample(numbered(0, 1, 99), 100); err == nil {
		t.Error("sample took 100 of 99 frames")
	}
}
