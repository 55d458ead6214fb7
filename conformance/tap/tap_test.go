// Package tap_test runs clients that connect to a cluster of three brokers
// through kgen's tap. It records the data on both sides of the tap and compares
// them. Only the addresses of the brokers may differ.
//
// On the side of the brokers, a simple TCP proxy for each broker records the
// data. The brokers advertise the addresses of these proxies. On the side of
// the clients, a custom dialer records the data. Kafka's console tools have no
// such option. For them, a second tap records the data before it replaces the
// addresses.
package tap_test

import (
	"fmt"
	"os"
	"strings"
	"sync"
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/inspect/capture"
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/inspect/tap"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/schemas"
)

const nodes = 3

var (
	// brokerSide records the data that the brokers receive and send.
	brokerSide = &recorder{}
	// advertised has the addresses that the brokers return to clients: those of the
	// proxies.
	advertised []string
	kafkas     *cluster.Cluster
)

func TestMain(m *testing.M) {
	os.Exit(run(m))
}

func run(m *testing.M) int {
	var err error
	kafkas, err = cluster.Start(nodes, func(broker string) string {
		address, err := brokerSide.proxy(broker)
		if err != nil {
			panic(err)
		}
		advertised = append(advertised, address)
		return address
	})
	if err != nil {
		fmt.Println(err)
		return 1
	}
	defer kafkas.Stop()
	return m.Run()
}

func catalog(t *testing.T) *layout.Catalog {
	t.Helper()
	c, err := layout.Load(schemas.FS(), "kafka")
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// A watcher counts the calls that a tap finds and stores its messages.
type watcher struct {
	servers map[string]int // calls by broker
	calls   map[string]int // calls by API

	mu      sync.Mutex
	notes   []string          // problems that the tap reports
	brokers map[string]string // by the tap's address for each broker
}

func (w *watcher) Call(c *capture.Call) error {
	w.servers[c.Server]++
	w.calls[kafka.Key(c.APIKey).String()]++
	return nil
}

func (w *watcher) Note(text string) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.notes = append(w.notes, text)
	return nil
}

// log stores a message of the tap.
func (w *watcher) log(text string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if own, broker, found := strings.Cut(text, " leads to broker "); found {
		w.brokers[own] = broker
		return
	}
	w.notes = append(w.notes, text)
}

// Clients must reach every broker through the tap. The tap must forward all
// bytes unchanged, except for the addresses of brokers in responses.
func TestClients(t *testing.T) {
	for _, client := range []struct {
		name string
		work func(t *testing.T, tapped string, side *recorder)
	}{
		{"kgo", workKgo}, {"sarama", workSarama}, {"console", workConsole},
	} {
		t.Run(client.name, func(t *testing.T) {
			brokerSide.reset()
			found := &watcher{servers: map[string]int{}, calls: map[string]int{}, brokers: map[string]string{}}
			known := catalog(t)
			tapped, err := tap.Start(known, "127.0.0.1:0", advertised[0], tap.NewCalls(known, found), found.log)
			if err != nil {
				t.Fatal(err)
			}

			clientSide := &recorder{}
			client.work(t, tapped.Addr().String(), clientSide)
			awaitRequests(t, clientSide, brokerSide)
			tapped.Close()
			brokerSide.idle(t)

			if found.notes != nil {
				t.Errorf("the tap reports problems: %q", found.notes)
			}
			for _, broker := range advertised {
				if found.servers[broker] == 0 {
					t.Errorf("no calls to broker %s; calls by broker: %v", broker, found.servers)
				}
			}
			compareSides(t, clientSide.used(), brokerSide.used(), found.brokers)
		})
	}
}

// awaitRequests waits until the brokers have received as many bytes as the clients have
// sent. A client may exit while its last request is still inside the tap.
func awaitRequests(t *testing.T, clients, brokers *recorder) {
	t.Helper()
	err := cluster.Within(func() error {
		if sent, received := clients.requestBytes(), brokers.requestBytes(); received < sent {
			return fmt.Errorf("the brokers received %d of %d bytes", received, sent)
		}
		return nil
	})
	if err != nil {
		t.Error(err)
	}
}

// createTopic creates a topic and waits until all brokers know it and all leaders serve it.
func createTopic(t *testing.T, name string) {
	t.Helper()
	req := kafka.NewCreateTopicsRequest()
	req.Topics = []kafka.CreateTopicsRequestCreatableTopic{
		{Name: name, NumPartitions: partitions, ReplicationFactor: nodes},
	}

	conn := dial(t, kafkas.Brokers[0])
	if _, err := kapi.Call(conn, req); err != nil {
		t.Fatal(err)
	}
	awaitLeaders(t, name)
}

// awaitLeaders waits until each broker serves its share of a new topic's partitions.
func awaitLeaders(t *testing.T, name string) {
	t.Helper()
	for _, broker := range kafkas.Brokers {
		conn := dial(t, broker)
		if err := cluster.Within(func() error { return checkLeader(conn, name) }); err != nil {
			t.Fatal(err)
		}
	}
}

// dial connects to a broker directly, so that nothing is recorded.
func dial(t *testing.T, broker *cluster.Broker) *kapi.Conn {
	t.Helper()
	conn, err := kapi.Dial(t.Context(), broker.Addr, "test")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	return conn
}

// checkLeader returns an error unless a broker serves its share of a topic's partitions.
func checkLeader(conn *kapi.Conn, name string) error {
	topic := kafka.ListOffsetsRequestTopic{Name: name}
	for i := range int32(partitions) {
		p := kafka.ListOffsetsRequestPartition{PartitionIndex: i, CurrentLeaderEpoch: -1, Timestamp: -1}
		topic.Partitions = append(topic.Partitions, p)
	}

	resp, err := kapi.Do(conn, &kafka.ListOffsetsRequest{ReplicaId: -1, Topics: []kafka.ListOffsetsRequestTopic{topic}})
	if err != nil {
		return err
	}

	served := 0
	for _, p := range resp.Topics[0].Partitions {
		if p.ErrorCode == kerror.None {
			served++
		}
	}
	if served != partitions/nodes {
		return fmt.Errorf("the broker serves %d partitions of %s, want %d", served, name, partitions/nodes)
	}
	return nil
}
