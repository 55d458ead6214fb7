package rules

import (
	"slices"

	"github.com/kgen-go/kgen/gen/kafka"
)

type fetched = kafka.FetchResponsePartitionData

func unchecked(p *fetched, byID map[int]fetched, resp *kafka.ConsumerGroupHeartbeatResponse) {
	println(p.CurrentLeader.LeaderId)       // want FetchResponsePartitionData.CurrentLeader may be nil; use GetCurrentLeader [nil] fix
	println(byID[0].CurrentLeader.LeaderId) // want [nil] no fix
	p.CurrentLeader.LeaderId = 1            // want may be nil [nil] no fix
	p.CurrentLeader.LeaderEpoch++           // want [nil] no fix
	_ = &p.CurrentLeader.LeaderId           // want [nil] no fix
	_ = *p.SnapshotId                       // want [nil] no fix
	_ = resp.Assignment.TopicPartitions     // want Assignment may be nil [nil] no fix
	epoch := p.DivergingEpoch
	println(epoch.EndOffset) // want [nil] no fix
}

func nilByDefault() {
	kafka.NewFetchRequest().ReplicaState.ReplicaId = 1 // want [nil]
}

func hasLeader(p fetched) bool { return p.CurrentLeader != nil }

func leaderOf(p *fetched) int32 { return p.CurrentLeader.LeaderId }

func checked(a, b, c, d *fetched, list []fetched) {
	if a.CurrentLeader != nil {
		println(a.CurrentLeader.LeaderId)
	}
	if leader := b.CurrentLeader; leader != nil {
		println(leader.LeaderId)
	}
	if c.GetCurrentLeader().LeaderId >= 0 {
		println(c.CurrentLeader.LeaderEpoch)
	}
	if hasLeader(*d) {
		leaderOf(d)
	}
	if i := slices.IndexFunc(list, hasLeader); i >= 0 {
		println(list[i].CurrentLeader.LeaderId)
	}
}

func allocated(req *kafka.FetchRequest) {
	req.ReplicaState = kafka.NewFetchRequestReplicaState()
	req.ReplicaState.ReplicaId = 1

	list := []kafka.ConsumerGroupHeartbeatResponse{{Assignment: kafka.NewConsumerGroupHeartbeatResponseAssignment()}}
	list[0].Assignment.TopicPartitions = nil
}

type (
	withoutMethods fetched
	promoting      struct{ fetched }
	shadowing      struct{ fetched }
)

func (s *shadowing) GetSnapshotId() *kafka.FetchResponseSnapshotId {
	return &kafka.FetchResponseSnapshotId{EndOffset: s.SnapshotId.EndOffset, Epoch: 1} // want may be nil [nil] no fix
}

func derivedTypes(a *withoutMethods, b promoting) {
	println(a.SnapshotId.Epoch) // want may be nil [nil] no fix
	println(b.SnapshotId.Epoch) // want [nil] fix
}
