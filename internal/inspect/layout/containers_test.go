package layout_test

import (
	"slices"
	"testing"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model"
)

// One set may have the records of several internal topics.
func TestContainersAreSortedByTopic(t *testing.T) {
	for kind, names := range map[model.MessageType][]string{
		model.CoordinatorKey: {"OffsetCommitKey", "TransactionLogKey", "ShareSnapshotKey"},
		model.Metadata:       {"RegisterBrokerRecord", "RemoteLogSegmentMetadataRecord"},
	} {
		t.Run(string(kind), func(t *testing.T) {
			set := layout.Set{Set: &model.Set{}}
			for _, name := range names {
				set.Messages = append(set.Messages, &model.Message{Name: name, Type: kind})
			}
			c := &layout.Catalog{Sets: []layout.Set{set}}

			for range 100 { // the order of a map varies
				got := c.Containers(set.Messages[0])
				if len(got) != len(names) || !slices.IsSorted(got) {
					t.Fatalf("Containers = %q, want %d sorted topics", got, len(names))
				}
			}
		})
	}
}
