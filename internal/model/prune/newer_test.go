package prune

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/model"
)

// Produce has the versions 3-13 in Kafka 4.4.
func TestNewerVersions(t *testing.T) {
	set := kafka(t)
	pinned, all := model.Versions{Low: 3, High: 9}, model.Versions{Low: 3, High: model.MaxVersion}

	for name, test := range map[string]struct {
		ranges map[string]model.Versions
		want   []string
	}{
		"pinned":     {map[string]model.Versions{"Produce": pinned}, []string{"Produce 10-13"}},
		"open range": {map[string]model.Versions{"Produce": all}, nil},
		"overridden for one message": {
			map[string]model.Versions{"Produce": pinned, "ProduceRequest": all},
			[]string{"Produce 10-13"},
		},
		"overridden for both messages": {
			map[string]model.Versions{"Produce": pinned, "ProduceRequest": all, "ProduceResponse": all},
			nil,
		},
	} {
		t.Run(name, func(t *testing.T) {
			var got []string
			for _, n := range NewerVersions(set, Selection{Versions: test.ranges}) {
				got = append(got, n.String())
			}

			if d := cmp.Diff(test.want, got); d != "" {
				t.Errorf("NewerVersions (-want +got):\n%s", d)
			}
		})
	}
}
