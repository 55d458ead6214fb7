package apis

import (
	"fmt"
	"strconv"
)

// A Range is a range of versions. It includes both ends.
type Range struct{ Lowest, Highest int16 }

// Empty reports whether r has no version.
func (r Range) Empty() bool { return r.Lowest > r.Highest }

// Contains reports whether r has the version.
func (r Range) Contains(version int16) bool { return r.Lowest <= version && version <= r.Highest }

// Common returns the versions in both ranges. If there are none, Lowest is above Highest.
func (r Range) Common(other Range) Range {
	return Range{max(r.Lowest, other.Lowest), min(r.Highest, other.Highest)}
}

// String returns the range as "4-7", or a single version as "4".
func (r Range) String() string {
	if r.Lowest == r.Highest {
		return strconv.Itoa(int(r.Lowest))
	}
	return fmt.Sprintf("%d-%d", r.Lowest, r.Highest)
}
