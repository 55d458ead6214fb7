package proxies_test

import (
	"context"
	"fmt"
	"maps"
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/neighbor"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// The client sends the names in known, and can thus store them and read them back. So a leak shows in what it
// never sends: the names in unknown, the ID of the known topic, and the content of both.
var (
	known   = neighbor.Names{Topic: "blue.plans", Group: "blue.board", TransactionalID: "blue.merger"}
	unknown = neighbor.Names{Topic: "blue.salaries", Group: "blue.payroll", TransactionalID: "blue.transfer"}
)

const content = "blue's content"

// TestPoliciesLeakNothing is the counterpart of kapi's TestGatewayLeaksNothingInAnyVersion, with Kafka's own
// responses, error messages and state.
func TestPoliciesLeakNothing(t *testing.T) {
	c, err := cluster.Start(1, nil)
	check(t, err)
	t.Cleanup(c.Stop)
	broker := c.Brokers[0].Addr
	direct := &socket{t: t, addr: broker}
	knownID, producerID := direct.provide(known)
	unknownID, _ := direct.provide(unknown)
	secrets := neighbor.Neighbor{Names: unknown, TopicID: knownID, Content: content}

	// findLeaks returns the requests whose responses leak, and what has happened to blue's state.
	findLeaks := func(t *testing.T, policy kapi.Gateway, versions kapi.Versions) (leaks []string, changes string) {
		direct := &socket{t: t, addr: broker}
		target := neighbor.Neighbor{Names: known, TopicID: unknownID, ProducerID: producerID, Session: direct.openSession()}
		before := append(direct.describe(), "session: <nil>")

		client, sent := &socket{t: t, addr: startGateway(t, policy, broker)}, 0
		for _, p := range probesFor(target, versions) {
			if sent++; secrets.Reveals(client.exchange(p.Frame), p) {
				leaks = append(leaks, p.String())
			}
		}

		t.Logf("%d of %d responses leak", len(leaks), sent)
		return leaks, cmp.Diff(before, append(direct.describe(), fmt.Sprint("session: ", direct.useSession(target.Session))))
	}

	allowAllButBlue := func(_ context.Context, _ kreflect.Entity, name string) bool { return !strings.HasPrefix(name, "blue.") }
	for name, policy := range map[string]kapi.Gateway{"Tenant": {Tenant: red}, "Allow": {Allow: allowAllButBlue}} {
		t.Run(name, func(t *testing.T) {
			leaks, changes := findLeaks(t, policy, kapi.Ours())

			if len(leaks) > 0 {
				t.Errorf("these requests leak:\n%s", strings.Join(leaks, "\n"))
			}
			if changes != "" {
				t.Errorf("blue's state has changed (-before +after):\n%s", changes)
			}
		})
	}

	// It comes last, because it destroys blue's state. It omits the APIs that would reconfigure the cluster.
	t.Run("but a gateway without them does", func(t *testing.T) {
		versions := kapi.Ours()
		maps.DeleteFunc(versions, func(key kafka.Key, _ kapi.Range) bool { return key > kafka.KeyDeleteRecords })

		leaks, changes := findLeaks(t, kapi.Gateway{}, versions)

		for _, kind := range []neighbor.Kind{neighbor.Name, neighbor.ID, neighbor.Session, neighbor.Null} {
			if !slices.ContainsFunc(leaks, func(leak string) bool { return strings.Contains(leak, " with "+string(kind)) }) {
				t.Errorf("no request with %s leaks", kind)
			}
		}
		if changes == "" {
			t.Error("blue's state has not changed")
		}
	})
}

func probesFor(target neighbor.Neighbor, versions kapi.Versions) (probes []neighbor.Probe) {
	own := neighbor.Names{Topic: "orders", Group: "readers", TransactionalID: "writer"}
	for _, key := range slices.Sorted(maps.Keys(versions)) {
		for version := versions[key].Lowest; version <= versions[key].Highest; version++ {
			probes = append(probes, target.Probes(key, version, own)...)
		}
	}
	return probes
}

// A socket sends frames as they are, and reconnects when it must.
type socket struct {
	t    *testing.T
	addr string
	conn net.Conn
}

// exchange returns the response, or nil if the peer has closed the connection.
func (s *socket) exchange(frame []byte) []byte {
	if s.conn == nil {
		conn, err := net.Dial("tcp", s.addr)
		check(s.t, err)
		s.t.Cleanup(func() { conn.Close() })
		s.conn = conn
	}

	s.conn.SetDeadline(time.Now().Add(2 * time.Minute))
	s.conn.Write(frame)
	response, err := kwire.ReadFrame(s.conn, nil, 16<<20)
	if err != nil {
		s.conn.Close()
		s.conn = nil
		return nil
	}
	return response
}

func (s *socket) call(req kwire.Message, version int16) kwire.Message {
	frame, err := kafka.AppendRequest(nil, 7, "blue", req, version)
	check(s.t, err)
	resp, err := kafka.NewResponse(kafka.Key(req.Info().APIKey))
	check(s.t, err)
	_, err = kafka.DecodeResponse(s.exchange(frame), resp, version)
	check(s.t, err)
	return resp
}

// insist repeats a request until it succeeds.
func (s *socket) insist(req kwire.Message, version int16) (resp kwire.Message) {
	check(s.t, cluster.Within(func() error {
		resp = s.call(req, version)
		return kapi.Err(resp)
	}))
	return resp
}

// provide creates a topic with a record, a group with a commit, and a transactional producer.
func (s *socket) provide(names neighbor.Names) (topicID kwire.UUID, producerID int64) {
	topic := kafka.CreateTopicsRequestCreatableTopic{Name: names.Topic, NumPartitions: 1, ReplicationFactor: 1}
	created := s.insist(&kafka.CreateTopicsRequest{Topics: []kafka.CreateTopicsRequestCreatableTopic{topic}, TimeoutMs: 60_000}, 7)

	produce := neighbor.Fill(kafka.NewProduceRequest(), 9, neighbor.Names{Topic: names.Topic}).(*kafka.ProduceRequest)
	batch, err := records.Build(nil, records.Record{Value: []byte(content)})
	check(s.t, err)
	produce.TopicData[0].PartitionData[0].Records = batch
	s.insist(produce, 9)

	s.insist(&kafka.FindCoordinatorRequest{Key: names.Group}, 3)
	commit := neighbor.Fill(kafka.NewOffsetCommitRequest(), 8, names).(*kafka.OffsetCommitRequest)
	partition := &commit.Topics[0].Partitions[0]
	partition.CommittedOffset, partition.CommittedMetadata = 1, kwire.StringOf(content)
	s.insist(commit, 8)

	s.insist(&kafka.FindCoordinatorRequest{Key: names.TransactionalID, KeyType: 1}, 3)
	producer := s.insist(neighbor.Fill(kafka.NewInitProducerIdRequest(), 4, names), 4)
	return created.(*kafka.CreateTopicsResponse).Topics[0].TopicId, producer.(*kafka.InitProducerIdResponse).ProducerId
}

// describe returns all that the broker tells about blue.
func (s *socket) describe() (state []string) {
	for _, names := range []neighbor.Names{known, unknown} {
		for _, api := range []struct {
			req     kwire.Message
			version int16
		}{
			{&kafka.MetadataRequest{}, 12},
			{kafka.NewFetchRequest(), 12},
			{kafka.NewDescribeConfigsRequest(), 4},
			{kafka.NewOffsetFetchRequest(), 8},
			{kafka.NewDescribeGroupsRequest(), 5},
			{kafka.NewDescribeTransactionsRequest(), 0},
		} {
			resp := s.call(neighbor.Fill(api.req, api.version, names), api.version)
			state = append(state, fmt.Sprintf("%+v", resp))
		}
	}
	return state
}

// openSession returns a fetch session that has the unknown topic, and whose client has yet to read its record.
func (s *socket) openSession() int32 {
	req := neighbor.Fill(kafka.NewFetchRequest(), 12, unknown).(*kafka.FetchRequest)
	req.SessionEpoch = 0
	return s.insist(req, 12).(*kafka.FetchResponse).SessionId
}

// useSession returns an error if somebody else has used or closed the session.
func (s *socket) useSession(id int32) error {
	req := kafka.NewFetchRequest()
	req.SessionId, req.SessionEpoch = id, 1
	return kapi.Err(s.call(req, 12))
}
