package kwire_test

import (
	"fmt"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

func ExampleAdd() {
	req := kafka.NewFetchRequest()
	topic := kwire.Add(&req.Topics)
	topic.Topic = "orders"
	kwire.Add(&topic.Partitions).FetchOffset = 42

	p := req.Topics[0].Partitions[0]
	fmt.Println(p.FetchOffset, p.CurrentLeaderEpoch)
	// Output: 42 -1
}

func ExampleAdd_groupByTopic() {
	assigned := []struct {
		topic     string
		partition int32
	}{{"orders", 0}, {"payments", 0}, {"orders", 1}}

	req := kafka.NewFetchRequest()
	index := map[string]int{}
	for _, a := range assigned {
		i, ok := index[a.topic]
		if !ok {
			i = len(req.Topics)
			index[a.topic] = i
			kwire.Add(&req.Topics).Topic = a.topic
		}
		kwire.Add(&req.Topics[i].Partitions).Partition = a.partition
	}

	for _, topic := range req.Topics {
		fmt.Println(topic.Topic, len(topic.Partitions))
	}
	// Output:
	// orders 2
	// payments 1
}

func TestAddWithoutSetDefaults(t *testing.T) {
	type element struct{ n int }
	list := []element{{1}, {2}}[:1]
	added := kwire.Add(&list)
	if len(list) != 2 || added != &list[1] || list[0].n != 1 || added.n != 0 {
		t.Errorf("Add returned %p and left %v, want &list[1] and [{1} {0}]", added, list)
	}
}

func TestAddReusesCapacity(t *testing.T) {
	list := []kafka.FetchRequestPartition{{FetchOffset: 7}}

	allocs := testing.AllocsPerRun(10, func() {
		list = list[:0]
		kwire.Add(&list)
	})
	if allocs != 0 {
		t.Errorf("Add allocates %v times, want 0", allocs)
	}
	if p := list[0]; p.FetchOffset != 0 || p.LogStartOffset != -1 {
		t.Errorf("the added element is %+v, want the defaults", p)
	}
}
