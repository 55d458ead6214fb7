package fakebroker

import (
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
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
	join.GroupId, join.ProtocolType = "shipping", "connect"
	kwire.Add(&join.Protocols).Name = "default"
	do(t, conn, join)
	wantState("CompletingRebalance")

	sync := kafka.NewSyncGroupRequest()
	sync.GroupId = "shipping"
	sync.ProtocolType, sync.ProtocolName = kwire.StringOf("connect"), kwire.StringOf("default")
	do(t, conn, sync)
	wantState("Stable")
}

func TestSyncGroupNeedsProtocol(t *testing.T) {
	var null kwire.NullString
	consumer, sticky := kwire.StringOf("consumer"), kwire.StringOf("sticky")

	for name, test := range map[string]struct {
		version                    int16
		protocolType, protocolName kwire.NullString
		want                       kerror.Code
		wantState                  string
	}{
		"both":      {5, consumer, sticky, kerror.None, "Stable"},
		"no type":   {5, null, sticky, kerror.InconsistentGroupProtocol, "CompletingRebalance"},
		"no name":   {5, consumer, null, kerror.InconsistentGroupProtocol, "CompletingRebalance"},
		"version 4": {4, null, null, kerror.None, "Stable"},
	} {
		t.Run(name, func(t *testing.T) {
			conn := dial(t, NewUnstarted())
			conn.Limits = kapi.Versions{kafka.KeySyncGroup: {Lowest: test.version, Highest: test.version}}
			join := kafka.NewJoinGroupRequest()
			join.GroupId, join.ProtocolType = "shipping", consumer.Value
			kwire.Add(&join.Protocols).Name = sticky.Value
			do(t, conn, join)

			resp := do(t, conn, &kafka.SyncGroupRequest{
				GroupId:      "shipping",
				ProtocolType: test.protocolType,
				ProtocolName: test.protocolName,
				Assignments:  []kafka.SyncGroupRequestAssignment{{MemberId: memberID}},
			})

			if resp.ErrorCode != test.want {
				t.Errorf("SyncGroup returns %v, want %v", resp.ErrorCode, test.want)
			}
			if state := do(t, conn, kafka.NewListGroupsRequest()).Groups[0].GroupState; state != test.wantState {
				t.Errorf("the group is %s, want %s", state, test.wantState)
			}
		})
	}
}
