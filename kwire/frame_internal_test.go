package kwire

import (
	"math"
	"testing"
)

// On 32 bits, a peer can announce these sizes.
func TestSkewOfTheLargestFramesDoesNotOverflow(t *testing.T) {
	for _, size := range []int{math.MaxInt - 256, math.MaxInt - 255, math.MaxInt} {
		if total := frameSkew(size) + size; total < size {
			t.Errorf("a frame of %d bytes allocates %d", size, total)
		}
	}
}
