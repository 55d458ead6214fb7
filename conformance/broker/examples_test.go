package broker_test

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"net"
	"slices"
	"testing"
	"time"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/examples/server"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

// TestExampleBrokers sends each request of the table to Kafka, to the fake broker and to
// examples/server. The responses must differ exactly as the table says.
func TestExampleBrokers(t *testing.T) {
	reference, fake, example := prepareKafka(t), startFakeBroker(t), startServer(t)
	for _, c := range requestTable(t) {
		t.Run(c.name, func(t *testing.T) {
			if c.awaitsTopic {
				must(t, "waiting for Kafka", cluster.Within(func() error {
					return kapi.Err(reference.exchange(t, c.request, c.version))
				}))
			}

			want := reference.exchange(t, c.request, c.version)
			dropExtras(want)
			cmp.Or(c.fake, c.both).check(t, "the fake broker",
				differences(want, fake.exchange(t, c.request, c.version), c.version))
			if !slices.Contains(serverLacks, kafka.Key(c.request.Info().APIKey)) {
				cmp.Or(c.server, c.both).check(t, "examples/server",
					differences(want, example.exchange(t, c.request, c.version), c.version))
			}
		})
	}
}

// A peer is a running broker that has the topics of the table.
type peer struct {
	addr     string
	filledID kwire.UUID // replaces the placeholder of the same name in requests
}

func newPeer(t *testing.T, addr string) peer {
	t.Helper()
	c := peer{addr: addr}
	resp := c.exchange(t, metadataOf(filledTopic, kwire.UUID{}), 12).(*kafka.MetadataResponse)
	c.filledID = resp.Topics[0].TopicId
	return c
}

// exchange sends req on a new connection, because some requests make a broker close it. It then
// returns nil. It writes the frame itself, because kapi refuses some of the invalid requests.
func (c peer) exchange(t *testing.T, req kwire.Message, version int16) kwire.Message {
	t.Helper()
	request, err := kafka.AppendRequest(nil, 1, "kgen", req, version)
	must(t, "encoding the request", err)

	conn, err := net.Dial("tcp", c.addr)
	must(t, "connecting", err)
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(cluster.Patience))
	_, err = conn.Write(bytes.ReplaceAll(request, filledID[:], c.filledID[:]))
	must(t, "sending the request", err)

	frame, err := kwire.ReadFrame(conn, nil, 128<<20)
	if errors.Is(err, io.EOF) {
		return nil
	}
	must(t, "receiving the response", err)

	resp, err := kafka.NewResponse(kafka.Key(req.Info().APIKey))
	must(t, "NewResponse", err)
	_, err = kafka.DecodeResponse(frame, resp, version)
	must(t, "decoding the response", err)
	return resp
}

// prepareKafka creates the topics, and waits until the coordinators are ready.
func prepareKafka(t *testing.T) peer {
	b := theBroker(t)
	c := b.dial(t)
	conn, err := kapi.Dial(t.Context(), b.Addr, "kgen")
	must(t, "Dial", err)
	defer conn.Close()
	for _, topic := range tableTopics {
		b.topic(t, c, topic)
	}

	must(t, "waiting for the coordinators", cluster.Within(func() error {
		if _, err := kapi.Call(conn, &kafka.FindCoordinatorRequest{CoordinatorKeys: []string{tableGroup}}); err != nil {
			return err
		}
		if _, err := kapi.Call(conn, offsetFetchRequest(tableGroup, filledTopic, kwire.UUID{})); err != nil {
			return err
		}
		_, err := kapi.Call(conn, initProducerID(kwire.NullString{}))
		return err
	}))
	return newPeer(t, b.Addr)
}

func startFakeBroker(t *testing.T) peer {
	b, err := fakebroker.New()
	must(t, "starting the fake broker", err)
	t.Cleanup(func() { b.Close() })
	for _, topic := range tableTopics {
		b.AddTopic(topic, 1)
	}
	return newPeer(t, b.Addr().String())
}

func startServer(t *testing.T) peer {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, "Listen", err)
	t.Cleanup(func() { l.Close() })
	go server.New(tableTopics...).Serve(l)
	return newPeer(t, l.Addr().String())
}

func must(t *testing.T, action string, err error) {
	t.Helper()
	if err != nil {
		t.Fatalf("%s: %v", action, err)
	}
}
