package gateway_test

import (
	"context"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// describeOrders is a broker that has one topic. It lists no broker, for which the gateway would open a port.
func describeOrders(_ *Header, req kwire.Message) kwire.Message {
	resp := kafka.NewMetadataResponse()
	if len(req.(*kafka.MetadataRequest).Topics) > 0 {
		topic := kwire.Add(&resp.Topics)
		topic.Name = kwire.StringOf("orders")
		kwire.Add(&topic.Partitions)
	}
	return resp
}

func metadataOfOrders() *kafka.MetadataRequest {
	req := kafka.NewMetadataRequest()
	kwire.Add(&req.Topics).Name = kwire.StringOf("orders")
	return req
}

// franz-go fails the records of a topic with REBOOTSTRAP_REQUIRED, and a consumer of librdkafka can stall.
func TestOldClientKeepsItsMetadataIfAGatewaySetsRebootstrap(t *testing.T) {
	drain := func(resp *kafka.MetadataResponse) {
		resp.Brokers = []kafka.MetadataResponseBroker{{Host: "h"}}
		resp.ErrorCode = kerror.RebootstrapRequired
	}
	for name, start := range map[string]func(*testing.T) *pipedGateway{
		"after": func(t *testing.T) *pipedGateway {
			return newPipedGateway(t, kapi.Gateway{Inspect: editing(drain)}, describeOrders)
		},
		"handler": func(t *testing.T) *pipedGateway {
			g := newPipedGateway(t, kapi.Gateway{}, describeOrders)
			kapi.HandleContext(g.server, func(ctx context.Context, h *Header, req *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
				defer drain(resp)
				return kapi.Forward(ctx, h, req, resp)
			})
			return g
		},
	} {
		t.Run(name, func(t *testing.T) {
			resp := kafka.NewMetadataResponse()

			err := start(t).call(metadataOfOrders(), resp, 12)

			if err != nil || len(resp.Brokers) != 1 || len(resp.Topics) != 1 || kapi.Err(resp) != nil {
				t.Errorf("got %v and %v, want the broker and the topic", kapi.Log(resp), err)
			}
		})
	}
}

func TestOldClientIsDisconnectedIfInspectReturnsRebootstrap(t *testing.T) {
	inspect := func(context.Context, *Header, kwire.Message) (func(kwire.Message) error, error) {
		return nil, kerror.RebootstrapRequired.Err()
	}
	g := newPipedGateway(t, kapi.Gateway{Inspect: inspect}, describeOrders)
	old, current := kafka.NewMetadataResponse(), kafka.NewMetadataResponse()

	err := g.call(metadataOfOrders(), old, 12)
	WantError(t, g.call(metadataOfOrders(), current, 13), nil)

	if err == nil {
		t.Errorf("v12: got %v, want a closed connection", kapi.Log(old))
	}
	WantError(t, current.ErrorCode.Err(), kerror.RebootstrapRequired.Err())
}
