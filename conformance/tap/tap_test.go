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
	"bytes"
	"encoding/binary"
	"fmt"
	"net"
	"os"
	"reflect"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/kgen-go/kgen/conformance/cluster"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/inspect/capture"
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/inspect/tap"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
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
			compareSides(t, clientSide.used(t), brokerSide.used(t), found.brokers)
		})
	}
}

// compareSides compares the frames on both sides of the tap.
func compareSides(t *testing.T, client, broker []*connection, brokers map[string]string) {
	t.Helper()
	if len(client) != len(broker) {
		t.Fatalf("%d connections to the tap, but %d to brokers", len(client), len(broker))
	}
	requests, responses, changed := 0, 0, map[string]int{}
	for i, c := range client {
		b := broker[i]
		if !bytes.Equal(c.requests, b.requests) {
			t.Errorf("connection to %s: the broker received different requests: %d bytes, want the %d bytes from the client",
				b.server, len(b.requests), len(c.requests))
			continue
		}
		keys := map[int32]kafka.Key{}
		versions := map[int32]int16{}
		for _, frame := range frames(c.requests) {
			id := int32(binary.BigEndian.Uint32(frame[8:]))
			keys[id], versions[id] = kafka.Key(binary.BigEndian.Uint16(frame[4:])), int16(binary.BigEndian.Uint16(frame[6:]))
			requests++
		}
		got, sent := frames(c.responses), frames(b.responses)
		// A client may close its connection without reading the last response.
		if len(got) > len(sent) || len(got)+1 < len(sent) {
			t.Errorf("connection to %s: the client received %d responses, but the broker sent %d",
				b.server, len(got), len(sent))
			continue
		}
		for j, frame := range got {
			responses++
			if bytes.Equal(frame, sent[j]) {
				continue
			}
			id := int32(binary.BigEndian.Uint32(frame[4:]))
			changed[keys[id].String()]++
			if original := withAddresses(t, frame, keys[id], versions[id], brokers); !bytes.Equal(original, sent[j]) {
				t.Errorf("%s v%d: the response differs not only in addresses:\n%x\nthe broker sent\n%x",
					keys[id], versions[id], frame, sent[j])
			}
		}
	}
	if requests < 30 || responses < 30 || changed["Metadata"] == 0 {
		t.Errorf("compared %d requests and %d responses, want at least 30 of each; responses with changed addresses: %v, want some of Metadata",
			requests, responses, changed)
	}
	t.Logf("%d connections, %d requests, %d responses; responses with changed addresses: %v",
		len(client), requests, responses, changed)
}

// withAddresses replaces the tap's addresses in a response with those of the
// brokers. It uses the generated code. The result must be the response that the
// broker has sent.
func withAddresses(t *testing.T, frame []byte, key kafka.Key, version int16, brokers map[string]string) []byte {
	t.Helper()
	m, err := kafka.NewResponse(key)
	if err != nil {
		t.Fatal(err)
	}
	header, err := kafka.DecodeResponse(frame[4:], m, version)
	if err != nil {
		t.Fatalf("%s v%d: %v", key, version, err)
	}
	eachAddress(reflect.ValueOf(m), func(host, port reflect.Value) {
		own := net.JoinHostPort(host.String(), strconv.FormatInt(port.Int(), 10))
		broker := brokers[own]
		if broker == "" {
			t.Errorf("%s v%d has the address %s, which is not one of the tap's: %v", key, version, own, brokers)
			return
		}
		name, number, _ := net.SplitHostPort(broker)
		n, err := strconv.ParseInt(number, 10, 32)
		if err != nil {
			t.Fatal(err)
		}
		host.SetString(name)
		port.SetInt(n)
	})
	original, err := kafka.AppendResponse(nil, header.CorrelationId, m, version)
	if err != nil {
		t.Fatalf("%s v%d: %v", key, version, err)
	}
	return original
}

// eachAddress calls visit for each struct in v that has a host and a port.
func eachAddress(v reflect.Value, visit func(host, port reflect.Value)) {
	switch v.Kind() {
	case reflect.Pointer:
		if !v.IsNil() {
			eachAddress(v.Elem(), visit)
		}
	case reflect.Slice:
		for i := range v.Len() {
			eachAddress(v.Index(i), visit)
		}
	case reflect.Struct:
		host, port := v.FieldByName("Host"), v.FieldByName("Port")
		if host.IsValid() && host.Kind() == reflect.String && host.String() != "" && port.IsValid() {
			visit(host, port)
		}
		for i := range v.NumField() {
			if v.Type().Field(i).IsExported() {
				eachAddress(v.Field(i), visit)
			}
		}
	}
}

// createTopic creates a topic and waits until each broker leads some of its
// partitions.
func createTopic(t *testing.T, name string) {
	t.Helper()
	c, err := kapi.Dial(t.Context(), kafkas.Brokers[0].Addr, "test")
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	req := kafka.NewCreateTopicsRequest()
	req.Topics = []kafka.CreateTopicsRequestCreatableTopic{{Name: name, NumPartitions: partitions, ReplicationFactor: nodes}}
	if _, err := kapi.Call(c, req); err != nil {
		t.Fatal(err)
	}
	leaders := map[int32]bool{}
	err = cluster.Within(func() error {
		req := kafka.NewMetadataRequest()
		req.Topics = []kafka.MetadataRequestTopic{{Name: kwire.StringOf(name)}}
		resp, err := kapi.Do(c, req)
		if err != nil {
			return err
		}
		for _, topic := range resp.Topics {
			for _, p := range topic.Partitions {
				leaders[p.LeaderId] = p.LeaderId >= 0
			}
		}
		if len(leaders) < nodes {
			return fmt.Errorf("only these brokers lead partitions: %v", leaders)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}
