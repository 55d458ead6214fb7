// Package examplebrokers_test runs real clients against examples/server and
// examples/fakebroker. Each client produces to an empty topic and reads the records back.
package examplebrokers_test

import (
	"context"
	"net"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/conformance/internal/java"
	"github.com/kgen-go/kgen/conformance/internal/python"
	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/examples/server"
)

const topic = "orders"

// A broker is a running broker with the topic.
type broker struct {
	addr      string
	hasGroups bool
}

// args returns the arguments of a client program: ADDRESS TOPIC [GROUP].
func (b broker) args() []string {
	if b.hasGroups {
		return []string{b.addr, topic, "billing"}
	}
	return []string{b.addr, topic}
}

func TestClients(t *testing.T) {
	brokers := map[string]func(*testing.T) broker{"server": startServer, "fakebroker": startFakeBroker}
	clients := map[string]func(*testing.T, broker){
		"java":             testJava,
		"librdkafka":       testLibrdkafka,
		"kafka-python":     testPython("kafka-python", "requirements.txt"),
		"aiokafka":         testPython("aiokafka", "requirements.txt"),
		"old-kafka-python": testPython("kafka-python", "requirements-old.txt"),
		"old-aiokafka":     testPython("aiokafka", "requirements-old.txt"),
		"franz-go":         testFranzGo,
		"sarama":           testSarama,
	}

	for brokerName, start := range brokers {
		for clientName, test := range clients {
			t.Run(brokerName+"/"+clientName, func(t *testing.T) {
				t.Parallel()
				test(t, start(t))
			})
		}
	}
}

func startServer(t *testing.T) broker {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	t.Cleanup(func() { l.Close() })
	go server.New(topic).Serve(l)
	return broker{addr: l.Addr().String()}
}

func startFakeBroker(t *testing.T) broker {
	b, err := fakebroker.New()
	check(t, err)
	t.Cleanup(func() { b.Close() })
	b.AddTopic(topic, 1)
	return broker{addr: b.Addr().String(), hasGroups: true}
}

func testJava(t *testing.T, b broker) {
	_, err := java.Jars() // the first download does not count toward the time limit
	check(t, err)

	ctx, cancel := context.WithTimeout(t.Context(), cluster.Patience)
	defer cancel()
	out, err := java.Output(ctx, "128m", "RoundTripTool", b.args()...)
	check(t, err)
	if got, want := strings.TrimSpace(string(out)), "[0:apple, 1:pear, 2:plum]"; got != want {
		t.Errorf("consumed %s, want %s", got, want)
	}
}

// testLibrdkafka always assigns the partition. Package librdkafka tests its groups.
func testLibrdkafka(t *testing.T, b broker) {
	python.Install(t, "../librdkafka/testdata/requirements.txt").Run(t, "testdata/librdkafka.py", b.addr, topic)
}

// testPython returns the test of a client, in the release that a file in testdata names.
func testPython(client, requirements string) func(*testing.T, broker) {
	return func(t *testing.T, b broker) {
		packages := python.Install(t, "testdata/"+requirements)
		packages.Run(t, append([]string{"testdata/clients.py", client}, b.args()...)...)
	}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
