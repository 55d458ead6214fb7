package kapi

import (
	"maps"
	"slices"
	"sync"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/kafkadata/releases"
)

// releaseVersions returns the versions of each release, in the order of
// releases.Names.
var releaseVersions = sync.OnceValue(func() []Versions {
	all := make([]Versions, len(releases.Names()))
	for i := range all {
		all[i] = Versions{}
	}

	for _, api := range releases.APIs() {
		for i, r := range releases.Lookup(api.Name, api.Key) {
			if !r.Empty() {
				all[i][kafka.Key(api.Key)] = Range(r)
			}
		}
	}
	return all
})

// Releases returns the names of the Kafka releases that [ReleaseVersions]
// knows, such as "3.6". The oldest one is first.
func Releases() []string { return slices.Clone(releases.Names()) }

// ReleaseVersions returns the stable versions of all APIs in a Kafka release,
// such as "3.6". This includes APIs that only controllers use. To make a [Conn]
// behave like a client of this release, set its Limits to the result. You may
// change the result.
func ReleaseVersions(name string) (v Versions, found bool) {
	i := slices.Index(releases.Names(), name)
	if i < 0 {
		return nil, false
	}
	return maps.Clone(releaseVersions()[i]), true
}

// GuessRelease returns the Kafka release that best matches the versions offered
// by a broker. If several releases match equally well, it returns the oldest.
// exact reports whether the highest versions of all offered APIs match. It is
// false if no API is offered.
//
// APIs that the broker does not offer are ignored, because they may be disabled
// or only for controllers. The lowest versions are ignored, too: Kafka 4
// brokers offer old versions of Produce that they do not accept, because some
// clients expect them.
func GuessRelease(offered Versions) (name string, exact bool) {
	fewest := -1
	for i, versions := range releaseVersions() {
		wrong := 0
		for key, theirs := range offered {
			if ours, has := versions[key]; !has || ours.Highest != theirs.Highest {
				wrong++
			}
		}
		if fewest < 0 || wrong < fewest {
			name, fewest = releases.Names()[i], wrong
		}
	}
	return name, fewest == 0 && len(offered) > 0
}
