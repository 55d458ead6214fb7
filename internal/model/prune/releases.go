package prune

import (
	"maps"
	"slices"

	"github.com/kgen-go/kgen/internal/kafkadata/releases"
	"github.com/kgen-go/kgen/internal/model"
)

// Releases returns the releases of Kafka that [Selection] supports, oldest
// first.
func Releases() []string { return releases.Names() }

// apiVersions is an API for which all versions are kept. If a broker does not
// know the version of the request, it responds with version 0.
const apiVersions = "ApiVersions"

// versionsSince returns the versions of an API that clients use with brokers of
// the given release or newer ones. A client uses the highest version that it
// has in common with the broker. So this is at least the highest version of the
// oldest broker. If no such broker has the API, the result is empty. For
// unknown APIs it contains all versions.
func versionsSince(api, release string) model.Versions {
	all := releases.APIs()
	i := slices.IndexFunc(all, func(a releases.API) bool { return a.Name == api })
	if api == apiVersions || i < 0 {
		return model.Versions{Low: 0, High: model.MaxVersion}
	}
	versions := model.None
	for _, r := range all[i].Ranges[slices.Index(Releases(), release):] {
		switch {
		case r.Empty():
		case versions.Empty():
			versions = model.Versions{Low: r.Highest, High: model.MaxVersion}
		default:
			versions.Low = min(versions.Low, r.Highest)
		}
	}
	return versions
}

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }
