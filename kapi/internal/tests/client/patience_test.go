package client_test

import (
	"context"
	"net"
	"os"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

func TestPatienceCoversOneSilenceAfterErrorCode(t *testing.T) {
	const patience, timeout = 30 * time.Second, 30 * time.Second
	for name, test := range map[string]struct {
		silences int
		want     error
	}{
		"one silence":     {silences: 1},
		"lasting silence": {silences: 99, want: os.ErrDeadlineExceeded},
	} {
		t.Run(name, func(t *testing.T) {
			onHost(t, func(t *testing.T, h *host, l *fakeLeader) {
				onLeader(l, func(req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
					n := l.requests[kafka.KeyProduce]
					if n > 1+test.silences {
						return l.produce(req, resp)
					}
					if n > 1 {
						h.goSilent()
					}
					return kerror.NotEnoughReplicas.Err()
				})
				start := time.Now()

				_, err := h.connect(t, nil).Produce(t.Context(), "t", 0, batchOfValues("a"))

				WantError(t, err, test.want)
				if took := time.Since(start); took > patience+2*timeout {
					t.Errorf("the call took %v", took)
				}
			})
		})
	}
}

// Before a broker has returned metadata, a lost connection suggests missing SASL, but not to a client that has logged in.
func TestLostLoginIsRetriedAfterOneHasSucceeded(t *testing.T) {
	onHost(t, func(t *testing.T, h *host, l *fakeLeader) {
		afterNth(l, 1, l.metadata, h.hangUp)
		afterNth(l, 2, func(req *kafka.SaslHandshakeRequest, resp *kafka.SaslHandshakeResponse) error {
			return acceptMechanism(0, req, resp)
		}, h.hangUp)
		onLeader(l, func(*kafka.SaslAuthenticateRequest, *kafka.SaslAuthenticateResponse) error { return nil })
		config := h.config()
		config.SASL = kapi.SASL{Mechanism: "PLAIN", User: "alice", Password: "secret"}
		c := Must(config.Connect(t.Context()))
		defer c.Close()

		produceValues(t, c, "a")

		l.wantValues(t, "a")
	})
}

func TestPatienceOfAskCoversOneHangingDialAfterErrorCode(t *testing.T) {
	offsets := kafka.NewListOffsetsRequest()
	offsets.Topics = []kafka.ListOffsetsRequestTopic{{Name: "t", Partitions: make([]kafka.ListOffsetsRequestPartition, 1)}}

	for name, req := range map[string]kwire.Message{
		"split": offsets,
		"whole": kafka.NewListPartitionReassignmentsRequest(),
	} {
		t.Run(name, func(t *testing.T) {
			onHost(t, func(t *testing.T, h *host, l *fakeLeader) {
				var hangs atomic.Bool
				respond := func(key kafka.Key) error {
					switch l.requests[key] {
					case 1:
						return kerror.RequestTimedOut.Err()
					case 2:
						hangs.Store(true)
						h.hangUp()
					}
					return nil
				}
				onLeader(l, func(*kafka.ListOffsetsRequest, *kafka.ListOffsetsResponse) error {
					return respond(kafka.KeyListOffsets)
				})
				onLeader(l, func(*kafka.ListPartitionReassignmentsRequest, *kafka.ListPartitionReassignmentsResponse) error {
					return respond(kafka.KeyListPartitionReassignments)
				})
				onLeader(l, func(req *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
					err := l.metadata(req, resp)
					resp.ControllerId = resp.Brokers[0].NodeId
					return err
				})
				config := h.config()
				config.Dial = func(ctx context.Context, addr string) (net.Conn, error) {
					if hangs.Swap(false) {
						<-ctx.Done()
						return nil, ctx.Err()
					}
					return h.dial(ctx, addr)
				}
				c := Must(config.Connect(t.Context()))
				defer c.Close()

				_, err := AskAny(t.Context(), c, req)

				WantError(t, err, nil)
			})
		})
	}
}
