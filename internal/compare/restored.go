package compare

// This file checks the versions that a change brings back. The old set lacks them, so each is compared with the last
// commit that had it. If Ping goes from 0-1 to 1, gets another default, and returns to 0-1, the objection is:
//
//	compared with commit 3f2a9c1d07be, from before the removal: cannot approve PingRequest.Ttl: default 2, was 1; ...

import (
	"fmt"
	"iter"
	"slices"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/text/printable"
)

// A Commit is the old set, or an earlier state of it.
type Commit struct {
	Hash string
	Set  *model.Set // without the schemas that have errors or cannot be read
}

// A search looks back through the commits for the versions of one message.
type search struct {
	message *model.Message // in the new set
	open    model.Versions // the versions that an earlier commit may have, but no later one has
	// skipped has the versions that lie between those of two commits. Only a commit that the search does not see can have had them.
	skipped model.Versions
}

// unchecked returns the versions of the message that no commit has had so far.
func (s *search) unchecked() model.Versions { return s.open.Intersect(s.message.Valid) }

func (s *search) isDone() bool { return s.unchecked().Empty() }

// pass limits the search to the versions that a state before old may have had. Those
// are the lower ones, because no change may remove the highest version alone.
func (s *search) pass(old *model.Message) {
	if old.Valid.Empty() {
		return
	}
	if hasPassedHigher := s.open.High < model.MaxVersion; hasPassedHigher && old.Valid.High < s.open.High {
		s.skipped = s.skipped.Hull(s.unchecked().Intersect(model.Versions{Low: old.Valid.High + 1, High: s.open.High}))
	}
	s.open = s.open.Intersect(model.Versions{Low: 0, High: old.Valid.Low - 1})
}

// missing returns the versions that old peers may know, although the search has found no commit with them.
// A commit without the message proves nothing, because its schema may have been elsewhere or on another branch.
func (s *search) missing() model.Versions { return s.skipped.Hull(s.unchecked()) }

// objectionsToRestoring reads as much of the past as the restored versions need, which is usually nothing.
func (a *approval) objectionsToRestoring(diffs []Difference, past iter.Seq[Commit]) []string {
	searches := a.startSearches(diffs)
	if len(searches) == 0 {
		return nil
	}

	var objections []string
	running := slices.Clone(searches)
	for commit := range past {
		objections = append(objections, advance(running, commit)...)
		if running = slices.DeleteFunc(running, (*search).isDone); len(running) == 0 {
			break
		}
	}

	for _, s := range searches {
		// A header of one's own may start below the built-in one that it replaces, at a version that no message uses.
		missing := s.missing().Intersect(a.newVersions.used(s.message))
		if missing.Empty() {
			continue
		}
		objections = append(objections, printable.Line(fmt.Sprintf(
			"cannot approve %s: found no earlier commit with %s, whose bytes old peers may know; "+
				"pass a git revision with its full history as OLD, or check this change yourself",
			a.listedName(s.message), missing.Phrase())))
	}
	return objections
}

// startSearches returns a search for each message that gains a version that it may have had before.
func (a *approval) startSearches(diffs []Difference) []*search {
	var searches []*search
	for _, d := range diffs {
		if d.Kind != ValidVersions {
			continue
		}

		old, m := a.old[d.OldMessage], a.new[d.Message]
		if isSameKey(old, m) {
			continue // version 0 is the new number of a version that the old set has
		}

		s := &search{message: m, open: model.Versions{Low: 0, High: model.MaxVersion}, skipped: model.None}
		if s.pass(old); !s.isDone() {
			searches = append(searches, s)
		}
	}
	return searches
}

// advance takes the searches past a commit, and returns the objections to the open versions that it has.
func advance(searches []*search, commit Commit) []string {
	var from, to model.Set
	open := map[string]model.Versions{} // before this commit, by the name of the message
	for _, s := range searches {
		old := predecessor(s.message, commit.Set)
		if old != nil && !old.Valid.Intersect(s.open).Empty() {
			from.Messages, to.Messages = append(from.Messages, old), append(to.Messages, s.message)
			open[s.message.Name] = s.open
			s.pass(old)
		}
	}

	var objections []string
	withoutList := newApproval(&Removals{}, &from, &to)
	for _, d := range Sets(&from, &to) {
		affectsOnlyLaterVersions := !d.Versions.Empty() && d.Versions.Intersect(open[d.Message]).Empty()
		if affectsOnlyLaterVersions {
			continue // the change was judged when it was made
		}
		if objection := withoutList.objectionTo(d); objection != "" {
			objections = append(objections, fmt.Sprintf("compared with commit %.12s, from before the removal: %s", commit.Hash, objection))
		}
	}
	return objections
}

// predecessor returns the message of an earlier set that peers would take for m, or nil.
// Names can change, but keys cannot. If several messages have the key, the name decides.
func predecessor(m *model.Message, earlier *model.Set) *model.Message {
	var renamed *model.Message
	for _, old := range earlier.Messages {
		haveKeys := m.HasAPIKey && old.HasAPIKey
		sameKey := haveKeys && old.Type == m.Type && old.APIKey == m.APIKey
		switch {
		case old.Name == m.Name && (sameKey || !haveKeys):
			return old
		case sameKey:
			renamed = old
		}
	}
	return renamed
}
