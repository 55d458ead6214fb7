package report

import (
	"strconv"
	"strings"

	"github.com/kgen-go/kgen/internal/model"
)

// notes quotes the paragraphs of the new comments that name a newly negotiable version.
// Many versions change no field, so only the comment says how they behave.
//
// The old comments play no part: they may be worded differently, or already describe
// versions that -versions excluded.
func (r *Report) notes() []string {
	var all listing // labeled by the paragraph, which a request and its response often share
	for _, m := range r.sets[newSet].Messages {
		old, _ := r.both(m.Name)
		if old == nil || old.Valid.Empty() {
			continue
		}

		was, is := r.highestStable(oldSet, old), r.highestStable(newSet, m)
		gained := m.Valid.Intersect(model.Versions{Low: was + 1, High: is})
		for paragraph := range strings.SplitSeq(strings.Join(m.Comments, "\n"), "\n\n") {
			if words := strings.Fields(paragraph); namesVersion(words, gained) {
				all.add(strings.Join(words, " "), m.Name)
			}
		}
	}
	return all.effects()
}

// namesVersion reports whether a word is the number of one of the versions, as in "6",
// "(v6)" or "6:". "KIP-6", "2.6" and "5-6" do not count. Nor does "6+", which Kafka
// writes in long lists of mostly old error codes.
func namesVersion(words []string, versions model.Versions) bool {
	for _, word := range words {
		number := strings.TrimRight(strings.TrimLeft(word, "(vV"), ").,:;")
		if n, err := strconv.ParseUint(number, 10, 15); err == nil && versions.Contains(int16(n)) {
			return true
		}
	}
	return false
}
