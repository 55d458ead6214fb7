package capture_test

import (
	"context"
	"fmt"
	"net"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/IBM/sarama"
	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/inspect/capture"
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/schemas"
)

// Dial implements the dialer of sarama's proxy settings.
func (p *tap) Dial(network, address string) (net.Conn, error) {
	return p.dial(context.Background(), network, address)
}

// A requestLog lists requests as tshark does, and notes.
type requestLog struct{ requests, notes []string }

func (l *requestLog) Call(c *capture.Call) error {
	l.requests = append(l.requests, fmt.Sprintf("%d %d %d", c.APIKey, c.Version, c.CorrelationID))
	return nil
}

func (l *requestLog) Note(text string) error {
	l.notes = append(l.notes, text)
	return nil
}

// A client for Kafka 0.10 produces with version 2 of Produce, which kgen does not
// know. Its requests must be found, with a note about the version.
func TestOutdatedClient(t *testing.T) {
	broker := sarama.NewMockBroker(t, 1)
	defer broker.Close()
	broker.SetHandlerByMap(map[string]sarama.MockResponse{
		"MetadataRequest": sarama.NewMockMetadataResponse(t).SetBroker(broker.Addr(), 1).SetLeader(topic, 0, 1),
		"ProduceRequest":  sarama.NewMockProduceResponse(t).SetVersion(2),
	})

	p := newTap(t)
	config := sarama.NewConfig()
	config.Version, config.ApiVersionsRequest = sarama.V0_10_0_0, false
	config.Producer.Return.Successes = true
	config.Net.Proxy.Enable, config.Net.Proxy.Dialer = true, p
	producer, err := sarama.NewSyncProducer([]string{broker.Addr()}, config)
	if err != nil {
		t.Fatal(err)
	}

	for i := range 3 {
		message := &sarama.ProducerMessage{
			Topic: topic,
			Value: sarama.StringEncoder(fmt.Sprint("message ", i)),
		}
		if _, _, err := producer.SendMessage(message); err != nil {
			t.Fatal(err)
		}
	}
	if err := producer.Close(); err != nil {
		t.Fatal(err)
	}
	p.close()

	catalog, err := layout.Load(schemas.FS(), "kafka")
	if err != nil {
		t.Fatal(err)
	}
	f, err := os.Open(p.path)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	found := &requestLog{}
	if err := capture.Read(f, catalog, found); err != nil {
		t.Fatal(err)
	}

	if len(found.notes) != 1 ||
		!strings.HasSuffix(found.notes[0], ": unknown version 2 of ProduceRequest (known: 3-13)") {
		t.Errorf("got the notes %q, want one about Produce", found.notes)
	}

	produced := 0
	for _, request := range found.requests {
		if strings.HasPrefix(request, "0 2 ") {
			produced++
		}
	}
	if produced != 3 {
		t.Errorf("found %d Produce requests, want 3: %q", produced, found.requests)
	}

	needTshark(t)
	_, port, err := net.SplitHostPort(broker.Addr())
	if err != nil {
		t.Fatal(err)
	}
	listed := tshark(t, p.path,
		"-d", "tcp.port=="+port+",kafka", "-o", "kafka.tcp.port:"+port,
		"-Y", "kafka.api_key && tcp.dstport=="+port,
		"-T", "fields", "-E", "separator=,",
		"-e", "kafka.api_key", "-e", "kafka.api_version", "-e", "kafka.correlation_id")
	want := strings.Fields(listed)
	for i := range want {
		want[i] = strings.ReplaceAll(want[i], ",", " ")
	}

	slices.Sort(want)
	slices.Sort(found.requests)
	if d := cmp.Diff(want, found.requests); d != "" {
		t.Errorf("requests (-tshark +kgen):\n%s", d)
	}
}
