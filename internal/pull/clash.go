package pull

// This file finds what a textual merge misses. If both sides turn "validVersions": "0-3"
// into "0-4", the equal lines merge cleanly, but version 4 then has the fields of both.

import (
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/schema"
)

// A Clash names versions of a message that both the user and upstream have added.
type Clash struct {
	Name     string // of the file
	Versions model.Versions
}

// addedByBoth returns the versions above those of base that both sides have reached. It returns
// none if a text has no readable validVersions: that is a license, or generation will reject it.
func addedByBoth(base, ours, theirs string) model.Versions {
	baseHigh, baseOK := highestVersion(base)
	ourHigh, oursOK := highestVersion(ours)
	theirHigh, theirsOK := highestVersion(theirs)
	if !baseOK || !oursOK || !theirsOK {
		return model.None
	}

	if high := min(ourHigh, theirHigh); high > baseHigh {
		return model.Versions{Low: baseHigh + 1, High: high}
	}
	return model.None
}

// highestVersion returns the end of a schema's validVersions, which is -1 for "none".
func highestVersion(text string) (version int16, ok bool) {
	file, _ := schema.Parse("", "", []byte(text))
	if file == nil {
		return 0, false
	}
	member := file.Root.Member("validVersions")
	if member == nil {
		return 0, false
	}

	valid, err := model.ParseVersions(member.Value.Text)
	return valid.High, err == nil
}
