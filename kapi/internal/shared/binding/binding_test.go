package binding

import (
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/kafkadata/defaults"
	"github.com/kgen-go/kgen/kwire"
)

// A misspelled path would make Ask refuse an API, or skip a rule.
func TestTablesNameExistingFields(t *testing.T) {
	for _, key := range kafka.Keys() {
		if _, found := kafka.RequestInfo(key); !found {
			continue
		}

		req := kafka.NewMessage(key.String() + "Request")
		for _, m := range []kwire.Message{req, kafka.NewMessage(key.String() + "Response")} {
			if err := Of(m).Missing; err != nil {
				t.Error(err)
			}
		}
		if got, want := len(Of(req).rules), len(rules[key]); got != want {
			t.Errorf("%s: %d of %d rules name a field", key, got, want)
		}
	}
}

// The manual and kgen vet rely on what the table of harmful defaults says about this package.
func TestRulesMatchTableOfDefaults(t *testing.T) {
	fills := map[string]bool{}
	for key, list := range rules {
		for _, r := range list {
			fills[key.String()+"Request."+r.path] = r.fill != nil
		}
	}

	for _, row := range defaults.Table {
		for _, f := range row.Fields {
			if fills[f.Path] != row.Client.Repairs {
				t.Errorf("%s: a rule fills it in: %v, but the table says %+v", f.Path, fills[f.Path], row.Client)
			}
		}
	}
}
