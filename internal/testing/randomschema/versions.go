package randomschema

import (
	"fmt"
	"math"
)

// versions is a range of versions that includes both ends. It is empty if high
// is less than low.
type versions struct{ low, high int }

// open is the upper end of a range such as "3+".
const open = math.MaxInt16

var none = versions{0, -1}

func (v versions) empty() bool { return v.high < v.low }

func (v versions) String() string {
	switch {
	case v.empty():
		return "none"
	case v.high == open:
		return fmt.Sprintf("%d+", v.low)
	case v.low == v.high:
		return fmt.Sprint(v.low)
	}
	return fmt.Sprintf("%d-%d", v.low, v.high)
}

func (v versions) intersect(w versions) versions {
	return versions{max(v.low, w.low), min(v.high, w.high)}
}

// containsAll reports whether v contains all of w.
func (v versions) containsAll(w versions) bool {
	return w.empty() || (v.low <= w.low && w.high <= v.high)
}

// randomOverlapping returns a random range that overlaps v.
// Most contain all of v, as in Kafka's schemas.
func (g *generator) randomOverlapping(v versions) versions {
	within := func() int { return v.low + g.IntN(min(v.high, v.low+8)-v.low+1) }
	switch g.IntN(9) {
	case 0:
		return versions{within(), open}
	case 1:
		n := within()
		return versions{n, n}
	case 2:
		n := within()
		return versions{max(0, n-g.IntN(3)), n + g.IntN(3)}
	case 3:
		return versions{0, within()}
	case 4:
		return versions{v.low, open}
	case 5:
		return v
	}
	return versions{0, open}
}
