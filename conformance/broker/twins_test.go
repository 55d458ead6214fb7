package broker_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

// twins are Kafka and a fake broker that get the same requests.
type twins struct {
	kafka, fake       peer
	markers, compared int
}

// startTwins does not use the shared broker, whose stored groups other tests must be able to decode.
func startTwins(t *testing.T) *twins {
	c, err := cluster.Start(1, nil)
	must(t, "starting Kafka", err)
	t.Cleanup(c.Stop)

	fake := fakebroker.NewUnstarted()
	fake.ServeAdmin()
	must(t, "starting the fake broker", fake.Start("127.0.0.1:0"))
	t.Cleanup(func() { fake.Close() })

	w := &twins{kafka: peer{addr: c.Brokers[0].Addr}, fake: peer{addr: fake.Addr().String()}}
	w.await(t, 4, &kafka.FindCoordinatorRequest{CoordinatorKeys: []string{tableGroup}})
	w.await(t, 9, offsetFetchRequest(tableGroup, "missing", noID))
	return w
}

// await repeats a request until it succeeds on Kafka.
func (w *twins) await(t *testing.T, version int16, req kwire.Message) {
	t.Helper()
	must(t, "waiting for Kafka", cluster.Within(func() error { return kapi.Err(w.kafka.exchange(t, req, version)) }))
}

// settle waits until Kafka has applied the changes to topics that it has confirmed, by waiting for
// later ones. The first marker may be in the same update as those changes, but the second cannot.
func (w *twins) settle(t *testing.T) {
	t.Helper()
	for range 2 {
		w.markers++
		name := fmt.Sprint("marker-", w.markers)
		w.await(t, 4, createTopic(name, 1, 1))
		w.await(t, 7, listOffsetsRequest(name, 0, -1))
	}
}

func (w *twins) addTopic(t *testing.T, name string, partitions int32) {
	t.Helper()
	req := createTopic(name, partitions, 1)
	req.Topics[0].Configs = nil
	w.compare(t, 4, req)
	w.settle(t)
}

// compare sends req to both brokers, and wants the same response.
func (w *twins) compare(t *testing.T, version int16, req kwire.Message) {
	t.Helper()
	w.compared++
	want, got := normalized(w.kafka.exchange(t, req, version)), normalized(w.fake.exchange(t, req, version))
	if lines := differences(want, got, version); lines != nil {
		t.Errorf("%s v%d %+v: Kafka, then the fake broker: %q", req.Info().Name, version, req, lines)
	}
}

// normalized removes the order of results, and the values that each broker chooses, from resp.
func normalized(resp kwire.Message) kwire.Message {
	dropExtras(resp)
	switch resp := resp.(type) {
	case *kafka.DescribeGroupsResponse:
		for i := range resp.Groups[0].Members {
			m := &resp.Groups[0].Members[i]
			m.MemberId, m.ClientHost = "", ""
		}
	case *kafka.DescribeConfigsResponse:
		sortByText(resp.Results[0].Configs)
	case *kafka.ListGroupsResponse:
		sortByText(resp.Groups)
	case *kafka.MetadataResponse:
		sortByText(resp.Topics[0].Partitions)
	case *kafka.DeleteRecordsResponse:
		for _, topic := range resp.Topics {
			sortByText(topic.Partitions)
		}
	case *kafka.OffsetDeleteResponse:
		for _, topic := range resp.Topics {
			sortByText(topic.Partitions)
		}
	}
	return resp
}

func sortByText[T any](list []T) {
	slices.SortFunc(list, func(a, b T) int { return strings.Compare(fmt.Sprint(a), fmt.Sprint(b)) })
}

// join adds a member to a group on both brokers, and returns the member's next two steps.
func (w *twins) join(t *testing.T, group, protocolType string, metadata []byte) (sync, leave func()) {
	t.Helper()
	req := joinGroup(group, 600_000)
	req.ProtocolType, req.Protocols[0].Metadata = protocolType, metadata
	joined := map[peer]*kafka.JoinGroupResponse{}
	for _, p := range []peer{w.kafka, w.fake} {
		joined[p] = p.exchange(t, req, 3).(*kafka.JoinGroupResponse) // later versions need two requests
		must(t, "JoinGroup", kapi.Err(joined[p]))
	}

	sync = func() {
		for p, m := range joined {
			req := kafka.NewSyncGroupRequest()
			req.GroupId, req.MemberId, req.GenerationId = group, m.MemberId, m.GenerationId
			req.Assignments = []kafka.SyncGroupRequestAssignment{{MemberId: m.MemberId, Assignment: []byte("share")}}
			must(t, "SyncGroup", kapi.Err(p.exchange(t, req, 3)))
		}
	}
	leave = func() {
		for p, m := range joined {
			must(t, "LeaveGroup", kapi.Err(p.exchange(t, &kafka.LeaveGroupRequest{GroupId: group, MemberId: m.MemberId}, 2)))
		}
	}
	return sync, leave
}
