package rules

import (
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// Type arguments change nothing about a call of a generic method.

type partitionList []partition

func (list partitionList) setEpoch[T ~int32](epoch T) {
	for i := range list {
		list[i].CurrentLeaderEpoch = int32(epoch)
	}
}

type sender struct{}

func (sender) zero[T any]() (zero T) { return zero }

func (sender) send[M kwire.Message, _ any](m M) { m.Encode(nil, negotiated) }

func (sender) sendCreate[_ any](req *create) { req.Encode(nil, negotiated) }

func sendPartitions(list partitionList) {
	req := kafka.NewListOffsetsRequest()
	req.ReplicaId = -1
	kwire.Add(&req.Topics).Partitions = list
	req.Encode(nil, negotiated)
}

func completedByGenericMethod() {
	list := partitionList{{Timestamp: 1}}
	list.setEpoch[int32](7)
	sendPartitions(list)
}

func completedByGenericMethodExpression() {
	list := partitionList{{Timestamp: 1}}
	partitionList.setEpoch[int32](list, 7)
	sendPartitions(list)
}

func completedByGenericMethodValue() {
	list := partitionList{{Timestamp: 1}}
	set := list.setEpoch[int32]
	set(7)
	sendPartitions(list)
}

func notCompletedByGenericMethod() {
	sendPartitions(partitionList{{Timestamp: 1}}) // want [default]
}

func sentByGenericMethod(s sender) {
	_ = sender.zero[kwire.UUID](s)
	s.sendCreate[int](&create{})             // want [default]
	sender.sendCreate[int](s, &create{})     // want [default]
	(*sender).sendCreate[int](&s, &create{}) // want [default]
	sender.send[*create, int](s, &create{})  // want [default]
}

type deletionBuilder struct{ req *deletion }

func (b *deletionBuilder) reserve[T ~int](n T) { makeRoom(b.req, int(n)) }

func listPreparedByGenericMethod(b *deletionBuilder) {
	b.reserve[int](2)
	x, y := kwire.Add(&b.req.Topics), kwire.Add(&b.req.Topics)
	x.Name, y.Name = "x", "y"
}
