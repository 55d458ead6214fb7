package gateway_test

import (
	"context"
	"errors"
	"fmt"
	"net"
	"testing"
	"testing/synctest"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kwire"
)

func TestGatewayObservesBrokerOfEachRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, seen := newPortsRig(t), new(StatsLog)
		r.hosts[3], r.server.Observe = "dead", seen.Observe
		r.options.Dial = func(ctx context.Context, addr string) (net.Conn, error) {
			if addr == "dead:9092" {
				return nil, errors.New("connection refused")
			}
			return r.dialBroker(ctx, addr)
		}
		kapi.HandleContext(r.server, func(ctx context.Context, h *Header, req *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
			return kapi.Forward(ctx, h, req, resp)
		})
		kapi.Handle(r.server, func(*Header, *kafka.FindCoordinatorRequest, *kafka.FindCoordinatorResponse) error { return nil })

		r.start().refresh()
		synctest.Wait()
		conn := r.dial(2)
		Must(kapi.Call(conn, orderRequest(-1, "a")))
		Must(kapi.Do(conn, &kafka.FindCoordinatorRequest{CoordinatorKeys: []string{"1"}}))
		r.open(3, kapi.SASL{})
		synctest.Wait()

		var got []string
		for _, s := range seen.Stats() {
			got = append(got, s.API+" "+s.Broker)
		}
		want := []string{"Metadata a:9092", "ApiVersions b:9092", "Produce b:9092", "FindCoordinator ", "ApiVersions dead:9092"}
		if diff := cmp.Diff(want, got[:min(len(got), len(want))]); diff != "" { // the client tries the dead broker again
			t.Errorf("the stats differ (-want +got):\n%s", diff)
		}
	})
}

// A Produce request hands its connection to the next reader, which must not inherit that request's values.
func TestObservedGatewayKeepsNothingOfEarlierRequests(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newPortsRig(t)
		var contexts []string // the text names each layer
		r.options.Inspect = func(ctx context.Context, _ *Header, _ kwire.Message) (func(kwire.Message) error, error) {
			contexts = append(contexts, fmt.Sprint(ctx))
			return nil, nil
		}
		r.server.Observe = func(context.Context, kapi.RequestStats) {}
		conn := r.start().dial(2)

		for range 3 {
			Must(kapi.Call(conn, orderRequest(-1, "a")))
		}

		if first, last := contexts[0], contexts[len(contexts)-1]; first != last {
			t.Errorf("the context has grown from\n%s to\n%s", first, last)
		}
	})
}
