package messages_test

import (
	"maps"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
)

// According to Kafka's documentation, version 12 of Fetch was added in 2.7, and
// version 13 in 3.1.
func TestReleases(t *testing.T) {
	all := kapi.Releases()
	if len(all) < 21 || all[0] != "2.3" || !slices.Contains(all, "3.9") {
		t.Errorf("Releases returned %v", all)
	}

	for release, want := range map[string]int16{"2.6": 11, "2.7": 12, "3.0": 12, "3.1": 13} {
		v, found := kapi.ReleaseVersions(release)
		if !found || v[kafka.KeyFetch].Highest != want {
			t.Errorf("Fetch in %s: got %v, %v, want %d as the highest version", release, v[kafka.KeyFetch], found, want)
		}
	}
	if _, found := kapi.ReleaseVersions("1.0"); found {
		t.Error("found the versions of release 1.0, which is too old for the table")
	}

	newest, _ := kapi.ReleaseVersions(all[len(all)-1])
	for key, r := range newest {
		if ours := kapi.Ours()[key]; ours != r {
			t.Errorf("%s in the newest release: got %v, but the schemas have %v", key, r, ours)
		}
	}
}

func TestGuessRelease(t *testing.T) {
	for _, release := range kapi.Releases() {
		v, _ := kapi.ReleaseVersions(release)
		delete(v, kafka.KeyVote) // GuessRelease must ignore missing APIs
		guess, exact := kapi.GuessRelease(v)
		same, _ := kapi.ReleaseVersions(guess)
		delete(same, kafka.KeyVote)
		if !exact || !maps.Equal(same, v) {
			t.Errorf("release %s: guessed %s, exact: %v", release, guess, exact)
		}

		v[kafka.KeyMetadata] = kapi.Range{Lowest: 0, Highest: 99}
		if odd, exact := kapi.GuessRelease(v); odd != guess || exact {
			t.Errorf("release %s with an unknown version of Metadata: guessed %s, exact: %v, want an inexact match",
				release, odd, exact)
		}
	}
}

// A broker lists no API if it rejects an ApiVersions request as invalid.
func TestGuessReleaseIsInexactWithoutAPIs(t *testing.T) {
	if guess, exact := kapi.GuessRelease(kapi.Versions{}); exact {
		t.Errorf("guessed exactly %s, want an inexact match", guess)
	}
}
