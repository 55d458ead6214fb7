package defaults

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/kafkadata/defaults"
	"github.com/kgen-go/kgen/internal/model"
)

// A correction also reaches packages from older releases, which cannot send the newest versions.
// So it must hold from the first version that has its field, unless it says "From version N".
var fromVersion = regexp.MustCompile(`From version (\d+)`)

// checkNewestAndOldest runs the claim in the newest versions. If it proves a correction, it runs
// again in the oldest versions that the correction covers.
func (cl claim) checkNewestAndOldest(t *testing.T, addr string, set *model.Set) {
	t.Run(cl.name, func(t *testing.T) { cl.check(t, addr, nil) })

	if oldest := cl.oldestCorrected(set); len(oldest) > 0 {
		t.Run(cl.name+"InOldestVersion", func(t *testing.T) {
			t.Logf(`versions by API key: %v; a correction that needs a later one must say "From version N"`, oldest)
			cl.check(t, addr, oldest)
		})
	}
}

// oldestCorrected returns, for each API, the first version that all of the claim's corrections cover.
// It omits an API if that is its newest version.
func (cl claim) oldestCorrected(set *model.Set) ceilings {
	oldest, newest := ceilings{}, ceilings{}
	for _, correction := range defaults.Corrections {
		for _, listed := range correction.Fields {
			if !cl.proves(listed) {
				continue
			}

			m, f := lookUp(set, listed.Path)
			oldest[m.APIKey] = max(oldest[m.APIKey], f.Versions.Low, firstNamedVersion(correction.Note))
			newest[m.APIKey] = m.Valid.High
		}
	}

	maps.DeleteFunc(oldest, func(key, version int16) bool { return version == newest[key] })
	return oldest
}

// proves reports whether the claim quotes the words that stand for a correction of the field.
func (cl claim) proves(listed defaults.CorrectedField) bool {
	message, _, _ := strings.Cut(listed.Path, ".")
	return slices.ContainsFunc(cl.quotes, func(q quote) bool {
		return (q.of == listed.Path || q.of == message) && slices.Contains(listed.Stated, q.words)
	})
}

// firstNamedVersion returns the version from which a note says that it holds, or 0.
func firstNamedVersion(note string) int16 {
	match := fromVersion.FindStringSubmatch(note)
	if match == nil {
		return 0
	}
	version, _ := strconv.Atoi(match[1])
	return int16(version)
}

// lookUp returns the field at a schema path, which must exist, and its message.
func lookUp(set *model.Set, path string) (*model.Message, *model.Field) {
	names := strings.Split(path, ".")
	m := set.Messages[slices.IndexFunc(set.Messages, func(m *model.Message) bool { return m.Name == names[0] })]

	var field *model.Field
	s := m.Body
	for _, name := range names[1:] {
		field = s.Fields[slices.IndexFunc(s.Fields, func(f *model.Field) bool { return f.Name == name })]
		s = field.Type.Inner()
	}
	return m, field
}
