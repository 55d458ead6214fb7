package workload

import "slices"

// Uneven builds workloads whose topics differ in size. Generated code estimates the memory for
// later partitions from the input so far, which works best for the shapes of [Each].
func Uneven(yield func(Workload) bool) {
	skewed := []int{50, 1, 1, 1, 1, 1, 1, 1, 1, 1}
	shapes := []struct {
		name  string
		sizes []int
	}{
		{"skewed-10", skewed},
		{"mixed-200", mixedSizes(200)},
	}

	for _, shape := range shapes {
		if !yield(of("metadata-"+shape.name, metadata(shape.sizes), 12, 8)) {
			return
		}
		if !yield(of("offsetcommit-"+shape.name, offsetCommit(shape.sizes), 8, 7)) {
			return
		}
	}

	// With records, the rest of the input could hold far more partitions than it has.
	yield(of("produce-skewed-10", produce(skewed, 1<<10), 9, 8))
}

// evenSizes returns the same number of partitions for each topic.
func evenSizes(topics int) []int { return slices.Repeat([]int{partitions}, topics) }

// mixedSizes draws the number of partitions of each topic from common choices.
func mixedSizes(topics int) []int {
	choices := []int{1, 1, 1, 3, 3, 6, 12, 24, 50, 100}
	source := random(3)

	sizes := make([]int, topics)
	for i := range sizes {
		sizes[i] = choices[source.Uint64()%uint64(len(choices))]
	}
	return sizes
}
