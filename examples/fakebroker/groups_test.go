package fakebroker

import (
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// The states are those that Kafka 4.4 reports.
func TestGroupWithoutAssignmentIsListed(t *testing.T) {
	conn := dial(t, NewUnstarted())
	wantState := func(want string) {
		t.Helper()
		groups := do(t, conn, kafka.NewListGroupsRequest()).Groups
		if len(groups) != 1 || groups[0].GroupState != want {
			t.Errorf("ListGroups returns %+v, want one group in the state %s", groups, want)
		}
	}

	join := kafka.NewJoinGroupRequest()
	join.GroupId = "shipping"
	kwire.Add(&join.Protocols).Name = "default"
	do(t, conn, join)
	wantState("CompletingRebalance")

	sync := kafka.NewSyncGroupRequest()
	sync.GroupId = "shipping"
	do(t, conn, sync)
	wantState("Stable")
}
