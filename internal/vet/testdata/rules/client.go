package rules

import (
	"cmp"
	"container/list"
	"context"
	"slices"

	"github.com/kgen-go/kgen/gen/kafka"
	opt "github.com/kgen-go/kgen/internal/vet/testdata/rules/options"
	"github.com/kgen-go/kgen/kapi"
)

// A Builder belongs to a library, so no loaded package calls its methods.
type Builder struct{ kafka.ElectLeadersRequest }

func NewBuilder() *Builder { return &Builder{kafka.ElectLeadersRequest{ElectionType: 1}} }

func (b *Builder) Reset() { b.ElectLeadersRequest = kafka.ElectLeadersRequest{ElectionType: 1} }

func (b *Builder) Send(timeout int32) {
	b.TimeoutMs = timeout
	send(b)
}

type election struct{ kafka.ElectLeadersRequest }

func prepare(e *election) { e.ElectLeadersRequest = kafka.ElectLeadersRequest{ElectionType: 1} }

func setInEmbeddedMessage(e *election) {
	prepare(e)
	e.TimeoutMs = 1
	send(&election{kafka.ElectLeadersRequest{ElectionType: 1}}) // want [default]
}

func setByOptions() { send(opt.Apply(&create{ValidateOnly: true}, options...)) }

func applyOption[F ~func(*create)](option F) { option(&create{ValidateOnly: true}) }

func setAfterQueue(queue *list.List) {
	queue.PushBack(&create{ValidateOnly: true})
	queue.Front().Value.(*create).TimeoutMs = 1
}

// Adding the default to these literals would change what the program does with them.
func zeroMeansUnset(req *create) {
	a, b, c := create{ValidateOnly: true}, create{ValidateOnly: true}, create{ValidateOnly: true}
	if a.TimeoutMs != 0 {
		req.TimeoutMs = a.TimeoutMs
	}
	if b.TimeoutMs > 0 {
		req.TimeoutMs = b.TimeoutMs
	}
	req.TimeoutMs = cmp.Or(c.TimeoutMs, 5000)

	p := partition{Timestamp: 1} // want [default]
	println(p.CurrentLeaderEpoch >= 0)

	sent := create{ValidateOnly: true} // want [default]
	println(sent.TimeoutMs == 0)
	send(&sent)
}

func searchKey(sorted []kafka.OffsetCommitRequestPartition) (int, bool) {
	return slices.BinarySearchFunc(sorted, kafka.OffsetCommitRequestPartition{PartitionIndex: 3},
		func(a, b kafka.OffsetCommitRequestPartition) int { return int(a.PartitionIndex - b.PartitionIndex) })
}

func commit(ctx context.Context, c *kapi.Cluster, offsets map[string][]int64) {
	req := kafka.NewOffsetCommitRequest()
	byName := map[string]*kafka.OffsetCommitRequestTopic{}
	for name, list := range offsets {
		req.Topics = append(req.Topics, kafka.OffsetCommitRequestTopic{Name: name})
		byName[name] = &req.Topics[len(req.Topics)-1]
		for _, offset := range list {
			topic := byName[name]
			topic.Partitions = append(topic.Partitions, kafka.OffsetCommitRequestPartition{CommittedOffset: offset})
		}
	}
	for topic := range slices.Values(req.Topics) {
		for i := range topic.Partitions {
			topic.Partitions[i].CommittedLeaderEpoch = 4
		}
	}
	kapi.Ask(ctx, c, req)
}

func disabledByConstant(req *kafka.ProduceRequest) {
	const legacy = false
	if legacy {
		req.Encode(nil, 2)
	}
}

func switchOnConstant(req *kafka.ProduceRequest) {
	const version = 9
	switch version {
	case 2:
		req.Encode(nil, 2)
	}
}
