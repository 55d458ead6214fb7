package gateway_test

import (
	"context"
	"errors"
	"io"
	"net"
	"strconv"
	"testing"
	"time"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// A gatewayRig is a gateway and the fake broker, which has the topic orders. Change them before start.
type gatewayRig struct {
	t       *testing.T
	broker  *fakebroker.Broker
	server  *kapi.Server
	options kapi.Gateway
	log     *ServerLog
	isPiped bool
}

func newGatewayRig(t *testing.T) *gatewayRig {
	r := &gatewayRig{t: t, broker: fakebroker.NewUnstarted(), server: new(kapi.Server)}
	r.broker.AddTopic("orders", 1)
	LogOf(&r.broker.Server)
	r.log = LogOf(r.server)
	return r
}

// newPipedRig returns a rig without sockets, for a synctest bubble. It can forward no response with an address.
func newPipedRig(t *testing.T) *gatewayRig {
	r := newGatewayRig(t)
	r.isPiped = true
	kapi.Handle(&r.broker.Server, NameOneBroker)
	return r
}

func (r *gatewayRig) start() *gatewayRig {
	if r.isPiped {
		r.options.Addrs, r.options.Dial = []string{"memory:0"}, PipeTo(&r.broker.Server)
		r.check(r.server.Forward(r.options))
		return r
	}

	r.check(r.broker.Start("127.0.0.1:0"))
	r.t.Cleanup(func() { r.broker.Close() })
	r.options.Addrs = append(r.options.Addrs, r.broker.Addr().String())
	r.check(r.server.Forward(r.options))
	r.check(r.server.Start("127.0.0.1:0"))
	r.t.Cleanup(func() { r.server.Close() })
	return r
}

func (r *gatewayRig) check(err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatal(err)
	}
}

func (r *gatewayRig) open(sasl kapi.SASL) (*kapi.Conn, error) {
	config, addr := kapi.Config{ClientID: "shop", SASL: sasl}, "memory:0"
	if r.isPiped {
		config.Dial = PipeTo(r.server)
	} else {
		addr = r.server.Addr().String()
	}

	conn, err := config.Open(r.t.Context(), addr)
	if err == nil {
		r.t.Cleanup(func() { conn.Close() })
	}
	return conn, err
}

func (r *gatewayRig) dial() *kapi.Conn { return Must(r.open(kapi.SASL{})) }

// socket connects to the gateway without a handshake.
func (r *gatewayRig) socket() net.Conn {
	conn := Must(net.Dial("tcp", r.server.Addr().String()))
	r.t.Cleanup(func() { conn.Close() })
	r.check(conn.SetDeadline(time.Now().Add(time.Minute)))
	return conn
}

// stored returns the values in the broker's log.
func (r *gatewayRig) stored() (values []string) {
	c := Must(kapi.Connect(r.t.Context(), r.broker.Addr().String(), "reader"))
	defer c.Close()
	reader := c.Reader("orders", 0)
	for rec, err := range records.Scan(0, func(offset int64) ([]byte, error) { return reader.Fetch(r.t.Context(), offset) }) {
		r.check(err)
		values = append(values, string(rec.Value))
	}
	return values
}

func orderRequest(acks int16, value string) *kafka.ProduceRequest {
	req := kafka.NewProduceRequest()
	req.Acks, req.TimeoutMs = acks, 10_000
	topic := kwire.Add(&req.TopicData)
	topic.Name = "orders"
	kwire.Add(&topic.PartitionData).Records = Must(records.Build(nil, records.Record{Value: []byte(value)}))
	return req
}

// writeOrders pipelines n Produce requests, and returns their values.
func writeOrders(conn net.Conn, acks int16, n int) (values []string) {
	var frames []byte
	for i := range n {
		values = append(values, strconv.Itoa(i))
		frames = Must(kafka.AppendRequest(frames, int32(i), "shop", orderRequest(acks, values[i]), 12))
	}
	Must(conn.Write(frames))
	return values
}

func readOrderResult(conn net.Conn) kafka.ProduceResponsePartitionProduceResponse {
	var resp kafka.ProduceResponse
	Must(kafka.DecodeResponse(Must(kwire.ReadFrame(conn, nil, 1<<20)), &resp, 12))
	return resp.Responses[0].PartitionResponses[0]
}

func wantHangUp(t *testing.T, conn net.Conn) {
	t.Helper()
	var timeout net.Error
	if data, err := io.ReadAll(conn); len(data) > 0 || errors.As(err, &timeout) && timeout.Timeout() {
		t.Errorf("read %x, %v, want the end of the connection", data, err)
	}
}

// scriptedBroker returns a dial function to a broker that answers each request with the frame from respond.
func scriptedBroker(respond func(addr string, frame []byte) []byte) func(context.Context, string) (net.Conn, error) {
	return func(_ context.Context, addr string) (net.Conn, error) {
		client, server := net.Pipe()
		go func() {
			defer server.Close()
			for {
				frame, err := kwire.ReadFrame(server, nil, 64<<20)
				if err != nil {
					return
				}
				server.Write(respond(addr, frame))
			}
		}()
		return client, nil
	}
}
