package gateway_test

import (
	"context"
	"io"
	"net"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

func TestGatewayDisconnectsIdleClientWhenBrokerDoes(t *testing.T) {
	r := newGatewayRig(t).start()
	conn := r.socket()
	writeOrders(conn, -1, 1)
	readOrderResult(conn)

	r.broker.Close()

	wantHangUp(t, conn)
	r.log.Want(t)
}

func TestGatewayLeavesBrokerWhenClientAbandonsLongPoll(t *testing.T) {
	client, broker := net.Pipe()
	defer broker.Close()
	r := newGatewayRig(t)
	r.options.Dial = func(context.Context, string) (net.Conn, error) { return client, nil }
	conn := r.start().socket()
	Must(conn.Write(Must(kafka.AppendRequest(nil, 1, "shop", kafka.NewJoinGroupRequest(), 5))))
	broker.SetDeadline(time.Now().Add(time.Minute))
	Must(kwire.ReadFrame(broker, nil, 1<<20))

	conn.Close()

	wantHangUp(t, broker)
}

func TestGatewayGivesUpOnSilentBroker(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		server := new(kapi.Server)
		log := LogOf(server)
		silent := func(context.Context, string) (net.Conn, error) {
			near, far := net.Pipe()
			go io.Copy(io.Discard, far)
			return near, nil
		}
		if err := server.Forward(kapi.Gateway{Addrs: []string{"memory:0"}, Dial: silent}); err != nil {
			t.Fatal(err)
		}
		client, accepted := net.Pipe()
		defer client.Close()
		fetch := kafka.NewFetchRequest()
		fetch.MaxWaitMs = 60_000
		go client.Write(Must(kafka.AppendRequest(nil, 1, "shop", fetch, 12)))
		start := time.Now()

		server.ServeConn(accepted)

		if got := time.Since(start); got != 11*time.Minute {
			t.Errorf("the gateway has waited for %v, want the minute of the Fetch and ten more", got)
		}
		log.Want(t, "the connection to broker memory:0 has ended")
	})
}

func TestGatewayShutdownAwaitsBroker(t *testing.T) {
	r := newGatewayRig(t)
	arrived, proceed := make(chan struct{}), make(chan struct{})
	r.broker.Before = func(*Header, kwire.Message) error {
		close(arrived)
		<-proceed
		return nil
	}
	conn := r.start().socket()
	writeOrders(conn, -1, 1)
	<-arrived

	expired, cancel := context.WithCancel(t.Context())
	cancel()
	err := r.server.Shutdown(expired)
	close(proceed)

	if err == nil {
		t.Error("Shutdown has not waited for the request")
	}
	if got := readOrderResult(conn); got.ErrorCode != kerror.None {
		t.Errorf("Produce has failed with %v", got.ErrorCode)
	}
	wantHangUp(t, conn)
}
