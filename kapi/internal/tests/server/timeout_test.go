package server_test

import (
	"context"
	"net"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
)

func TestOnlyStalledClientIsDisconnected(t *testing.T) {
	acks0, acks1 := RequestFrameOf(SequencedRequest(0, 0, 1), 9), sequencedFrame(0)
	tests := []struct {
		name    string
		timeout time.Duration
		sent    [][]byte
		ends    bool
	}{
		{"no request", 0, nil, true},
		{"partial size", 0, [][]byte{acks0, acks0[:2]}, true},
		{"partial request", 0, [][]byte{acks0, acks0[:20]}, true},
		{"unread response", 0, [][]byte{acks1}, true},
		{"idle", 0, [][]byte{acks0}, false},
		{"no limit", -1, [][]byte{acks0[:20]}, false},
	}
	for _, test := range tests {
		RunInBubble(t, test.name, func(t *testing.T) {
			s := &kapi.Server{IdleTimeout: test.timeout, Log: func(error) {}}
			kapi.Handle(s, AcknowledgeAll)
			c := NewPipeClient(t, s)
			time.Sleep(time.Duration(len(test.sent)) * time.Minute) // so that the limit for the first request is too early

			c.Post(test.sent...)

			if time.Sleep(10*time.Minute - time.Second); c.HasEnded() {
				t.Fatal("the connection has ended before ten minutes")
			}
			if time.Sleep(2 * time.Second); c.HasEnded() != test.ends {
				t.Errorf("after ten minutes, the connection has ended = %v, want %v", !test.ends, test.ends)
			}
			if time.Sleep(24 * time.Hour); c.HasEnded() != test.ends {
				t.Error("the connection has ended within a day")
			}
		})
	}
}

func TestDefaultTimeoutKeepsDeadlineOfProgram(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewPipeClient(t, &kapi.Server{ConnContext: func(ctx context.Context, conn net.Conn) context.Context {
			conn.SetDeadline(time.Now().Add(time.Minute))
			return ctx
		}})

		c.Exchange(kafka.NewApiVersionsRequest(), 0)

		if time.Sleep(time.Minute); !c.HasEnded() {
			t.Error("the connection has outlived its deadline")
		}
	})
}

func TestTimeInLaterIsNotIdle(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &kapi.Server{IdleTimeout: time.Minute}
		kapi.Handle(s, func(h *Header, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
			return kapi.Later(func(error) error {
				time.Sleep(time.Hour)
				return AcknowledgeAll(h, req, resp)
			})
		})
		c := NewPipeClient(t, s)

		for sequence := range int32(2) {
			c.Post(sequencedFrame(sequence))
			WantCodes(t, c.ProduceCodes(1), kerror.None)
			time.Sleep(59 * time.Second)
		}

		if time.Sleep(2 * time.Second); !c.HasEnded() {
			t.Error("the connection is still open after IdleTimeout")
		}
	})
}

func TestWaitForAnEarlierRequestIsNotAStall(t *testing.T) {
	for name, timeout := range map[string]time.Duration{"default": 0, "IdleTimeout": time.Minute} {
		RunInBubble(t, name, func(t *testing.T) {
			s := &kapi.Server{IdleTimeout: timeout}
			kapi.Handle(s, func(h *Header, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
				return kapi.Later(func(error) error {
					time.Sleep(time.Hour)
					return AcknowledgeAll(h, req, resp)
				})
			})
			c, next := NewPipeClient(t, s), RequestFrameOf(kafka.NewApiVersionsRequest(), 0)

			c.Post(sequencedFrame(0), next[:2], next[2:10], next[10:])

			WantCodes(t, c.ProduceCodes(1), kerror.None)
			if !c.Receive(kafka.NewApiVersionsResponse(), 0) {
				t.Error("the request that has waited gets no response")
			}
		})
	}
}
