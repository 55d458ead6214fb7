package client_test

import (
	"context"
	"fmt"
	"net"
	"sync/atomic"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kwire"
)

// A load balancer hangs up twice while the broker restarts, so the next handshake has version 0.
// The one before it has no features either, which must not erase what the cluster knows.
func TestTransactionVersionSurvivesHangUps(t *testing.T) {
	for level, want := range map[int16]int16{1: 4, 2: 5} {
		t.Run(fmt.Sprint("level", level), func(t *testing.T) {
			var s kapi.Server
			var starting atomic.Bool // the broker does not know the features yet
			kapi.Handle(&s, func(_ *Header, _ *kafka.ApiVersionsRequest, resp *kafka.ApiVersionsResponse) error {
				resp.ApiKeys = []kafka.ApiVersionsResponseApiVersion{{ApiKey: int16(kafka.KeyEndTxn), MaxVersion: 5}}
				if starting.Load() {
					return nil
				}
				resp.FinalizedFeaturesEpoch = 1
				feature := kwire.Add(&resp.FinalizedFeatures)
				feature.Name, feature.MaxVersionLevel = "transaction.version", level
				return nil
			})
			var hangUps atomic.Int32
			dial := func(context.Context, string) (net.Conn, error) {
				client, server := net.Pipe()
				if hangUps.Add(-1) >= 0 {
					return client, server.Close()
				}
				go s.ServeConn(server)
				return client, nil
			}
			c := Must(kapi.Config{Addrs: []string{"memory:0"}, Dial: dial}.Connect(t.Context()))
			defer c.Close()

			c.Close()
			starting.Store(true)
			Must(c.Any(t.Context()))

			c.Close()
			hangUps.Store(2)
			conn := Must(c.Any(t.Context()))

			if got := Must(conn.Version(kafka.NewEndTxnRequest())); got != want {
				t.Errorf("got EndTxn version %d, want %d", got, want)
			}
		})
	}
}
