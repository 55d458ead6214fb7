package report

import (
	"fmt"
	"maps"
	"slices"

	"github.com/kgen-go/kgen/internal/compare"
	"github.com/kgen-go/kgen/internal/kafkadata/releases"
	"github.com/kgen-go/kgen/internal/model"
)

// peers lists what programs with the new code can no longer exchange with others:
// messages whose encoding changed, removed APIs, and Kafka releases with which
// they no longer share a version.
func (r *Report) peers() []string {
	var lost lostPeers
	for _, v := range r.Verdicts {
		changed := map[bool]map[string]model.Versions{true: {}, false: {}} // by Difference.Unstable and message
		for _, d := range v.Differences {
			if d.Class == compare.Wire || d.Unstable {
				known, found := changed[d.Unstable][d.Message]
				if !found {
					known = model.None
				}
				changed[d.Unstable][d.Message] = known.Hull(d.Versions)
			}
			r.addLostVersions(&lost, d)
		}
		for _, unstable := range []bool{false, true} {
			for _, message := range slices.Sorted(maps.Keys(changed[unstable])) {
				label, versions := "Encoding changed", changed[unstable][message]
				if unstable {
					label = "Encoding changed (was unstable)"
				}
				if versions.Empty() { // such as for another API key
					lost.clients.add(label, message)
					continue
				}
				lost.clients.add(label, fmt.Sprintf("%s %s", message, versions))
			}
		}
	}
	return slices.Concat(lost.clients.lines(), lost.brokers.lines(), lost.unneeded.lines())
}

// lostPeers groups lost versions by the programs that need them.
type lostPeers struct {
	clients  listing // clients, or programs that kgen does not know
	brokers  listing // only brokers
	unneeded listing // nobody
}

// addLostVersions adds the message of d to the list if it lost versions.
func (r *Report) addLostVersions(lost *lostPeers, d compare.Difference) {
	changesVersions := d.Kind == compare.ValidVersions || d.Kind == compare.MessageRemoved
	isBreaking := d.Class == compare.Drops || d.Class == compare.Source
	if !changesVersions || !isBreaking {
		return
	}
	old, current := r.both(d.Message)
	if old == nil || isRedescribed(old, current) || r.followsRequest(oldSet, old) {
		return
	}
	api := old.APIName()
	needed, suffix := &lost.clients, ""
	if releases.OnlyBrokersSend(api) {
		needed, suffix = &lost.brokers, " (between brokers)"
	}
	was, is := stableVersions(old), model.None
	if current != nil {
		is = stableVersions(current)
	}
	switch {
	case current == nil || current.Valid.Empty():
		needed.add("Removed"+suffix, api)
	case is.ContainsAll(was):
		lost.unneeded.add("Removed (was unstable)", fmt.Sprintf("%s %s", api, old.Valid))
	case rangesOf(old) == nil:
		for _, gone := range without(was, is) {
			needed.add("Removed versions", fmt.Sprintf("%s %s", api, gone))
		}
	default:
		if since := neededRelease(old, was, is); since != "" {
			needed.add("Needs Kafka "+since+" or later"+suffix, api)
			return
		}
		lost.unneeded.add("Dropped versions that Kafka "+releases.Names()[0]+" and later do not need", api)
	}
}

// neededRelease returns the release that follows the last one that has a version in
// common with the old versions of an API, but not with the new ones. It returns an
// empty string if there is no such release.
func neededRelease(api *model.Message, was, is model.Versions) string {
	names, ranges := releases.Names(), rangesOf(api)
	for i := len(names) - 1; i >= 0; i-- {
		theirs := model.Versions{Low: ranges[i].Lowest, High: ranges[i].Highest}
		if !theirs.Intersect(was).Empty() && theirs.Intersect(is).Empty() {
			return names[min(i+1, len(names)-1)]
		}
	}
	return ""
}

// stableVersions returns the versions of a request without an unstable one.
func stableVersions(m *model.Message) model.Versions {
	if m.Unstable {
		return m.Valid.Intersect(model.Versions{Low: 0, High: m.Valid.High - 1})
	}
	return m.Valid
}

// rangesOf returns the versions of an API in the releases of Kafka, or nil if it
// does not belong to Kafka.
func rangesOf(m *model.Message) []releases.Range {
	i := slices.IndexFunc(releases.APIs(), func(api releases.API) bool {
		return m.HasAPIKey && api.Key == m.APIKey && api.Name == m.APIName()
	})
	if i < 0 {
		return nil
	}
	return releases.APIs()[i].Ranges
}
