package pull

// This file finds what a textual merge misses. If both sides turn "validVersions": "0-3"
// into "0-4", the equal lines merge cleanly, but version 4 then has the fields of both.
// Pull makes that line a conflict, whose markers stop kgen until the user has looked at it.

import (
	"errors"
	"strings"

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

// forceConflict appends a comment to the line with the validVersions of ours, a canonical text, if there is a clash.
// Upstream has changed that line too, so git marks it as a conflict.
func forceConflict(ours string, clash model.Versions) string {
	if clash.Empty() {
		return ours
	}

	lines := strings.Split(ours, "\n")
	lines[validVersions(ours).Pos.Line-1] += " // both you and upstream added " + clash.Phrase() + "; check the fields of both"
	return strings.Join(lines, "\n")
}

// validVersions returns the value of that key in a schema, or nil.
func validVersions(text string) *schema.Value {
	file, _ := schema.Parse("", "", []byte(text))
	if file == nil {
		return nil
	}
	if member := file.Root.Member("validVersions"); member != nil {
		return member.Value
	}
	return nil
}

// highestVersion returns the end of a schema's validVersions, which is -1 for "none".
func highestVersion(text string) (version int16, ok bool) {
	value := validVersions(text)
	if value == nil {
		return 0, false
	}

	valid, err := model.ParseVersions(value.Text)
	return valid.High, err == nil
}
