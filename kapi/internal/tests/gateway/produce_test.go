package gateway_test

import (
	"context"
	"net"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

func TestGatewayKeepsOrderOfPipelinedProduce(t *testing.T) {
	type produce = func(context.Context, *Header, *kafka.ProduceRequest, *kafka.ProduceResponse) error
	for name, handler := range map[string]produce{
		"no handler": nil,
		"handler": func(ctx context.Context, h *Header, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
			return kapi.Forward(ctx, h, req, resp)
		},
		"every other later": func(ctx context.Context, h *Header, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
			if h.CorrelationId%2 == 1 {
				return kapi.Forward(ctx, h, req, resp)
			}
			return kapi.Later(func(error) error {
				time.Sleep(time.Millisecond)
				return kapi.Forward(ctx, h, req, resp)
			})
		},
	} {
		start := func(t *testing.T) *gatewayRig {
			r := newGatewayRig(t)
			if handler != nil {
				kapi.HandleContext(r.server, handler)
			}
			return r.start()
		}

		t.Run(name, func(t *testing.T) {
			r := start(t)
			conn := r.socket()
			want := writeOrders(conn, -1, 50)

			for i := range want {
				if got := readOrderResult(conn); got.BaseOffset != int64(i) || got.ErrorCode != kerror.None {
					t.Fatalf("request %d got the offset %d and %v", i, got.BaseOffset, got.ErrorCode)
				}
			}
			if diff := cmp.Diff(want, r.stored()); diff != "" {
				t.Errorf("the log differs (-want +got):\n%s", diff)
			}
			r.log.Want(t)
		})

		t.Run(name+" with Acks 0 and a disconnect", func(t *testing.T) {
			r := start(t)
			conn := r.socket()
			want := writeOrders(conn, 0, 50)
			conn.(*net.TCPConn).CloseWrite()

			wantHangUp(t, conn)
			if diff := cmp.Diff(want, r.stored()); diff != "" {
				t.Errorf("the log differs (-want +got):\n%s", diff)
			}
			r.log.Want(t)
		})
	}
}

func TestGatewaySendsProduceBeforeEarlierResponses(t *testing.T) {
	client, broker := net.Pipe()
	defer broker.Close()
	r := newGatewayRig(t)
	r.options.Dial = func(context.Context, string) (net.Conn, error) { return client, nil }

	writeOrders(r.start().socket(), -1, 5)

	broker.SetDeadline(time.Now().Add(time.Minute))
	for i := range 5 {
		if _, err := kwire.ReadFrame(broker, nil, 1<<20); err != nil {
			t.Fatalf("request %d: %v", i, err)
		}
	}
}

func TestGatewayDisconnectsProducerWithAcks0AfterFailure(t *testing.T) {
	r := newGatewayRig(t)
	r.broker.BeforePartition = func(kafka.Key, string, int32) kerror.Code { return kerror.NotLeaderOrFollower }
	conn := r.start().socket()

	writeOrders(conn, 0, 1)

	wantHangUp(t, conn)
	r.log.Want(t, "NOT_LEADER_OR_FOLLOWER")
}
