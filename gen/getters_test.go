package gen_test

import (
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
)

// TestGetters: the getter of a pointer field must return a copy of the struct, or
// the defaults of the schema if the field is nil.
func TestGetters(t *testing.T) {
	var p kafka.FetchResponsePartitionData
	if got := p.GetCurrentLeader(); got.LeaderId != -1 || got.LeaderEpoch != -1 {
		t.Errorf("got leader %d with epoch %d, want -1 and -1", got.LeaderId, got.LeaderEpoch)
	}
	if p.CurrentLeader != nil {
		t.Error("the getter has changed the message")
	}

	p.CurrentLeader = &kafka.FetchResponseLeaderIdAndEpoch{LeaderId: 3, LeaderEpoch: 7}
	got := p.GetCurrentLeader()
	if got.LeaderId != 3 || got.LeaderEpoch != 7 {
		t.Errorf("got leader %d with epoch %d, want 3 and 7", got.LeaderId, got.LeaderEpoch)
	}
	if got.LeaderId = 4; p.CurrentLeader.LeaderId != 3 {
		t.Error("changing the result has changed the message")
	}

	p.CurrentLeader = nil
	if n := testing.AllocsPerRun(100, func() { leader = p.GetCurrentLeader().LeaderId }); n != 0 {
		t.Errorf("%v allocations, want 0", n)
	}
}

var leader int32
