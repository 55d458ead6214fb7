package upgrade

import (
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/kafkadata/defaults"
)

func TestCorrectionsAreNotQuotedAsSchemaText(t *testing.T) {
	for _, correction := range defaults.Corrections {
		wrapped := strings.Replace(correction.Note, " ", "\n", 1)
		if !isKgenNote(wrapped) {
			t.Errorf("a report could quote %q", correction.Note)
		}
	}
}
