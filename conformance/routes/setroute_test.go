package routes

import (
	"context"
	"encoding/binary"
	"errors"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// These requests stand for those of a later release. Ask does not know their names, but
// brokers accept them, because names are not encoded.
type (
	renamedJoin struct {
		kafka.ConsumerGroupHeartbeatRequest
	}
	renamedInit struct{ kafka.InitProducerIdRequest }
)

func (r *renamedJoin) Info() kwire.Info { return renamedInfo(&r.ConsumerGroupHeartbeatRequest) }
func (r *renamedInit) Info() kwire.Info { return renamedInfo(&r.InitProducerIdRequest) }

func renamedInfo(m kwire.Message) kwire.Info {
	info := m.Info()
	info.Name = "Later" + info.Name
	return info
}

// A request hides the type of its response, so that one table can hold several APIs.
type request struct {
	kwire.Message
	ask func(context.Context, *kapi.Cluster) error
}

func newRequest[R kwire.Message](req kapi.Request[R]) request {
	ask := func(ctx context.Context, c *kapi.Cluster) error {
		_, err := kapi.Ask(ctx, c, req)
		return err
	}
	return request{Message: req, ask: ask}
}

// A renamedAPI needs a coordinator. Its requests succeed there, even if they are repeated.
type renamedAPI struct {
	target   kapi.Target
	keyType  kenum.CoordinatorType
	requests func(id string) (original, renamed request)
}

var renamedAPIs = map[string]renamedAPI{
	"RenamedGroupAPI":       {kapi.GroupCoordinator, kenum.CoordinatorTypeGroup, newJoins},
	"RenamedTransactionAPI": {kapi.TransactionCoordinator, kenum.CoordinatorTypeTransaction, newInits},
}

func newJoins(id string) (original, renamed request) {
	req := kafka.NewConsumerGroupHeartbeatRequest()
	req.GroupId, req.MemberId = id, "m"
	req.RebalanceTimeoutMs, req.SubscribedTopicNames = 60_000, []string{topic}
	req.TopicPartitions = []kafka.ConsumerGroupHeartbeatRequestTopicPartitions{}
	return newRequest(req), newRequest(&renamedJoin{*req})
}

func newInits(id string) (original, renamed request) {
	req := kafka.NewInitProducerIdRequest()
	req.TransactionalId, req.TransactionTimeoutMs = kwire.StringOf(id), 1000
	return newRequest(req), newRequest(&renamedInit{*req})
}

// check sends the renamed request for an ID at each broker, with and without a route.
func (api renamedAPI) check(t *testing.T, brokers *cluster.Cluster, c *kapi.Cluster) {
	byCoordinator := api.requestForEachBroker(t, brokers, c)
	bootstrap := brokers.Brokers[0].Addr

	t.Run("with a route", func(t *testing.T) {
		client := newRecordingClient(t, bootstrap)
		client.SetRoute(byCoordinator[bootstrap].Message, api.target)

		for coordinator, req := range byCoordinator {
			sentTo, err := client.ask(t.Context(), req)
			if err != nil || !slices.Equal(sentTo, []string{coordinator}) {
				t.Errorf("sent to %v with error %v, want one successful request to %s", sentTo, err, coordinator)
			}
		}
	})

	t.Run("without a route", func(t *testing.T) {
		client := newRecordingClient(t, bootstrap)
		client.Patience = -1

		misrouted := 0
		for coordinator, req := range byCoordinator {
			sentTo, err := client.ask(t.Context(), req)
			if slices.Contains(sentTo, coordinator) {
				continue
			}

			misrouted++
			if !errors.Is(err, kerror.NotCoordinator.Err()) || !strings.Contains(err.Error(), "SetRoute") {
				t.Errorf("got error %v, want NOT_COORDINATOR and the advice to use SetRoute", err)
			}
		}
		if misrouted == 0 {
			t.Error("every request reached its coordinator, so Ask knows the API")
		}
	})
}

// requestForEachBroker returns renamed requests by the address of their coordinator. Each
// has succeeded under its original name, so no coordinator is still loading.
func (api renamedAPI) requestForEachBroker(t *testing.T, brokers *cluster.Cluster, c *kapi.Cluster) map[string]request {
	t.Helper()
	byCoordinator := map[string]request{}
	for _, id := range []string{"a", "b", "c"} { // consecutive hashes, and so different partitions
		original, renamed := api.requests(id)
		if err := original.ask(t.Context(), c); err != nil {
			t.Fatal(err)
		}
		node := coordinatorOf(t, c, api.keyType, id)
		byCoordinator[brokers.Brokers[node-1].Addr] = renamed
	}

	if got, want := len(byCoordinator), len(brokers.Brokers); got != want {
		t.Fatalf("the IDs have %d coordinators, want %d", got, want)
	}
	return byCoordinator
}

// A recordingClient records where it sends its requests.
type recordingClient struct {
	*kapi.Cluster

	mu     sync.Mutex
	sentTo map[int16][]string // addresses, by API key
}

func newRecordingClient(t *testing.T, bootstrap string) *recordingClient {
	t.Helper()
	client := &recordingClient{sentTo: map[int16][]string{}}
	c, err := kapi.Config{Addrs: []string{bootstrap}, Dial: client.dial}.Connect(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close() })

	client.Cluster = c
	return client
}

// ask sends req, and returns the address of each attempt.
func (c *recordingClient) ask(ctx context.Context, req request) (sentTo []string, err error) {
	err = req.ask(ctx, c.Cluster)

	c.mu.Lock()
	defer c.mu.Unlock()
	sentTo = c.sentTo[req.Info().APIKey]
	clear(c.sentTo)
	return sentTo, err
}

func (c *recordingClient) dial(ctx context.Context, addr string) (net.Conn, error) {
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", addr)
	if err != nil {
		return nil, err
	}
	return &recordingConn{Conn: conn, addr: addr, client: c}, nil
}

type recordingConn struct {
	net.Conn
	addr   string
	client *recordingClient
}

// Write relies on kapi writing one whole frame at a time.
func (c *recordingConn) Write(frame []byte) (int, error) {
	const sizePrefix = 4
	key := int16(binary.BigEndian.Uint16(frame[sizePrefix:]))

	c.client.mu.Lock()
	c.client.sentTo[key] = append(c.client.sentTo[key], c.addr)
	c.client.mu.Unlock()

	return c.Conn.Write(frame)
}
