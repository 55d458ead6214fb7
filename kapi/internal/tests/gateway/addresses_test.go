package gateway_test

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/internal/testing/randomvalue"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// repeatsTooOften reports whether a server refuses req for its repeated items.
func repeatsTooOften(req kwire.Message, version int16) (isRefused bool) {
	check := func(err error) { isRefused = isRefused || strings.Contains(fmt.Sprint(err), "more than 10 times") }
	s := &kapi.Server{TopicIDs: true, Log: check}
	HandleAny(s, req, func(*Header, kwire.Message, kwire.Message) error { return nil })
	check(ErrOf(s.Answer(FrameToAnswer(req, version))))
	return isRefused
}

func TestGatewayForwardsEveryVersionWithoutLeakingAddresses(t *testing.T) {
	received, responses := make(chan []byte, 1), make(chan []byte, 1)
	r := newGatewayRig(t)
	r.server.MemoryBudget = -1 // which leaves MaxBytes as it is
	r.options.Dial = scriptedBroker(func(_ string, frame []byte) []byte {
		received <- frame
		return <-responses
	})
	conn := r.start().socket()
	random, addresses := rand.New(rand.NewPCG(1, 2)), 0
	sample := func(m kwire.Message, version int16) kwire.Message {
		randomvalue.Fill(random, m, messages.Schema(m.Info().Name), version)
		return m
	}

	for _, key := range kafka.Keys() {
		versions, found := kapi.Ours()[key]
		if !found || key == kafka.KeyApiVersions {
			continue
		}
		for version := versions.Lowest; version <= versions.Highest; version++ {
			if key == kafka.KeySaslHandshake && version == 0 { // the broker gets version 1
				continue
			}
			req, resp := sample(Must(kafka.NewRequest(key)), version), sample(Must(kafka.NewResponse(key)), version)
			for repeatsTooOften(req, version) {
				req = sample(Must(kafka.NewRequest(key)), version)
			}
			if produce, isProduce := req.(*kafka.ProduceRequest); isProduce {
				produce.Acks = -1
			}
			for a := range kapi.Addresses(resp) {
				*a.Host = "secret-broker"
				addresses++
			}
			sent, answer := Must(kafka.AppendRequest(nil, 7, "shop", req, version)), Must(kafka.AppendResponse(nil, 7, resp, version))
			responses <- answer

			Must(conn.Write(sent))
			got, err := kwire.ReadFrame(conn, nil, 64<<20)

			if err != nil {
				t.Fatalf("%v v%d: %v; Log got %q", key, version, err, r.log.Errors)
			}
			if forwarded := <-received; !bytes.Equal(forwarded, sent[4:]) {
				t.Errorf("%v v%d: the broker got %x, want %x", key, version, forwarded, sent[4:])
			}
			if bytes.Contains(got, []byte("secret-broker")) {
				t.Errorf("%v v%d: the response has the broker's address", key, version)
			}
			relayed := Must(kafka.NewResponse(key))
			Must(kafka.DecodeResponse(got, relayed, version))
			if got, want := firstCodeIn(relayed), firstCodeIn(resp); got != want {
				t.Errorf("%v v%d: the client got the code %s, want %s", key, version, got, want)
			}
		}
	}
	if addresses == 0 {
		t.Error("no response had an address")
	}
}

func firstCodeIn(resp kwire.Message) string {
	if coded, ok := errors.AsType[*kerror.Error](kapi.Err(resp)); ok {
		return coded.Code.String()
	}
	return "none"
}

func TestGatewayHasPortForEachBroker(t *testing.T) {
	var generation atomic.Int32 // of the brokers' addresses
	r := newGatewayRig(t)
	r.options.Dial = scriptedBroker(func(addr string, frame []byte) []byte {
		h, _, _ := kafka.DecodeRequest(frame)
		resp := kafka.NewDescribeClusterResponse()
		resp.ClusterId = addr
		for node := range int32(2) {
			b := kwire.Add(&resp.Brokers)
			b.BrokerId, b.Host, b.Port = node, fmt.Sprint("memory", generation.Load()), node+1
		}
		return Must(kafka.AppendResponse(nil, h.CorrelationId, resp, 0))
	})
	describe := func(addr string) (reached string, ports []string) {
		conn := Must(net.Dial("tcp", addr))
		defer conn.Close()
		Must(conn.Write(Must(kafka.AppendRequest(nil, 1, "shop", kafka.NewDescribeClusterRequest(), 0))))
		var resp kafka.DescribeClusterResponse
		Must(kafka.DecodeResponse(Must(kwire.ReadFrame(conn, nil, 1<<20)), &resp, 0))
		for _, b := range resp.Brokers {
			ports = append(ports, net.JoinHostPort(b.Host, fmt.Sprint(b.Port)))
		}
		return resp.ClusterId, ports
	}
	wantRoutes := func(when string, want ...string) (ports []string) {
		_, ports = describe(r.server.Addr().String())
		for node, port := range ports {
			if got, _ := describe(port); got != want[node] {
				t.Errorf("%s, the port of node %d leads to %s, want %s", when, node, got, want[node])
			}
		}
		return ports
	}

	r.start()
	first := wantRoutes("at first", "memory0:1", "memory0:2")
	generation.Add(1)
	if moved := wantRoutes("after a move", "memory1:1", "memory1:2"); !slices.Equal(moved, first) {
		t.Errorf("the ports have changed from %v to %v", first, moved)
	}

	r.server.Close()
	r.check(r.server.Start("127.0.0.1:0"))
	wantRoutes("after a restart", "memory1:1", "memory1:2")
}

func TestGatewayAdvertisesAndClosesProgramsListener(t *testing.T) {
	l := Must(net.Listen("tcp", "127.0.0.1:0"))
	defer l.Close()
	r := newGatewayRig(t)
	r.options.Listen = func(node int32) (net.Listener, string, error) {
		return l, fmt.Sprintf("node%d.example:9093", node), nil
	}

	metadata := Must(kapi.Do(r.start().dial(), kafka.NewMetadataRequest()))
	r.check(r.server.Shutdown(t.Context()))

	if b := metadata.Brokers[0]; b.Host != "node1.example" || b.Port != 9093 {
		t.Errorf("the broker is at %s:%d, want node1.example:9093", b.Host, b.Port)
	}
	if err := l.Close(); !errors.Is(err, net.ErrClosed) {
		t.Errorf("closing the listener again returned %v, want net.ErrClosed", err)
	}
}

func TestGatewayOpensNoPlainPortBesideProgramsListener(t *testing.T) {
	r := newGatewayRig(t).start()
	r.server = new(kapi.Server)
	log := LogOf(r.server)
	r.check(r.server.Forward(r.options))
	go r.server.Serve(Must(net.Listen("tcp", "127.0.0.1:0")))
	defer r.server.Close()

	if _, err := kapi.Do(r.dial(), kafka.NewMetadataRequest()); err == nil {
		t.Error("Metadata has succeeded")
	}
	log.Want(t, "set Gateway.Listen", "Metadata")
}
