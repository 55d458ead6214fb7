package pull

// This file finds what a textual merge misses. If both sides turn "validVersions": "0-3"
// into "0-4", the equal lines merge cleanly, but version 4 then has the fields of both.

import (
	"errors"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/schema"
)

// A Clash names versions of a message that both the user and upstream have added.
type Clash struct {
	Name     string // of the file
	Versions model.Versions
}

// addedByBoth returns the versions above those of base that both sides have reached. It fails
// if it cannot tell because ours is malformed, since no later pull could tell either.
func addedByBoth(base, ours, theirs string) (model.Versions, error) {
	baseHigh, baseOK := highestVersion(base)
	theirHigh, theirsOK := highestVersion(theirs)
	upstreamHasAdded := baseOK && theirsOK && theirHigh > baseHigh
	if !upstreamHasAdded {
		return model.None, nil
	}

	ourHigh, ok := highestVersion(ours)
	switch {
	case !ok:
		return model.None, errors.New("cannot read your validVersions; fix the errors that kgen lint reports")
	case ourHigh <= baseHigh:
		return model.None, nil
	}
	return model.Versions{Low: baseHigh + 1, High: min(ourHigh, theirHigh)}, nil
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
