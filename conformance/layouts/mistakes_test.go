package layouts

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/suites/layouts"
)

// unmarkedArrays lists the mistakes of the guide. It prints these tagged fields as single structs,
// but Kafka's classes encode arrays, as the vectors in internal/testvector show.
var unmarkedArrays = []string{
	"node_endpoints",     // in ProduceResponse, FetchResponse and others
	"supported_features", // in ApiVersionsResponse
	"finalized_features", // in ApiVersionsResponse
}

// correct repairs the mistakes of the guide. It fails if one of them no longer occurs.
func correct(documented []*layouts.Message) error {
	for _, name := range unmarkedArrays {
		occurs := false
		for _, m := range documented {
			for _, f := range m.Fields {
				if f.Name == name && f.Tag != layouts.None && !f.Array {
					f.Array = true
					occurs = true
				}
			}
		}

		if !occurs {
			return fmt.Errorf("the guide no longer prints %s without brackets; remove it from unmarkedArrays", name)
		}
	}
	return nil
}

func TestRepairedMistakeIsReported(t *testing.T) {
	documented, err := layouts.Parse(`AResponse versions=0 flexible
	node_endpoints struct tag=0
	supported_features []struct tag=1
	finalized_features struct tag=2`)
	if err != nil {
		t.Fatal(err)
	}

	err = correct(documented)
	if err == nil || !strings.Contains(err.Error(), "no longer prints supported_features") {
		t.Errorf("correct() = %v, want an error about supported_features", err)
	}
}
