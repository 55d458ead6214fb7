package upgrade

import (
	"testing"

	"github.com/kgen-go/kgen/internal/kafkadata/defaults"
)

func TestCorrectionsAreNotQuotedAsSchemaText(t *testing.T) {
	for _, correction := range defaults.Corrections {
		if !isWarning(correction.Note) {
			t.Errorf("a report could quote %q", correction.Note)
		}
	}
}
