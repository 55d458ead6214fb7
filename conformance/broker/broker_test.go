// Package broker_test tests generated code with a real Kafka broker. The client
// in examples/client, which uses only generated code, sends requests in every
// version that the broker offers. Kafka's console tools read what it writes,
// and the broker's files are compared with the output of Kafka's dump tool.
package broker_test

import (
	"io"
	"os"
	"sync"
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/examples/client"
	"github.com/kgen-go/kgen/internal/testing/strictclient"
	"github.com/kgen-go/kgen/kapi"
)

type broker struct{ *cluster.Broker }

// running starts the broker on the first call. All tests of the package share
// it, and TestMain stops it.
var running = sync.OnceValues(func() (*cluster.Cluster, error) { return cluster.Start(1, nil) })

var started bool

func TestMain(m *testing.M) {
	status := m.Run()
	if started {
		if c, err := running(); err == nil {
			c.Stop()
		}
	}
	os.Exit(status)
}

func theBroker(t *testing.T) broker {
	t.Helper()
	started = true
	c, err := running()
	if err != nil {
		t.Fatal(err)
	}
	return broker{c.Brokers[0]}
}

func (b broker) dial(t *testing.T) *client.Client {
	t.Helper()
	return strictclient.Dial(t, b.Addr)
}

func (b broker) connect(t *testing.T) *kapi.Cluster {
	t.Helper()
	c, err := kapi.Connect(t.Context(), b.Addr, "kgen")
	must(t, "Connect", err)
	t.Cleanup(func() { c.Close() })
	c.Patience = cluster.Patience
	return c
}

// kafkaTool runs one of Kafka's own programs and returns its output.
func kafkaTool(t *testing.T, in io.Reader, class string, args ...string) string {
	t.Helper()
	text, err := cluster.Tool(t.Context(), in, class, args...)
	if err != nil {
		t.Fatal(err)
	}
	return text
}
