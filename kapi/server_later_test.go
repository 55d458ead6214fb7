package kapi_test

import (
	"context"
	"errors"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

func TestLater(t *testing.T) {
	const requests = 40
	for name, want := range map[string]int{"success": requests + 1, "error": 3, "panic": 3, "inline": requests + 1, "shutdown": 16, "disconnect": 0} {
		t.Run(name, func(t *testing.T) {
			var admitted []int32
			var running, finished atomic.Int32
			s := &kapi.Server{Lock: new(sync.Mutex), Log: func(error) {}}
			kapi.HandleContext(s, func(ctx context.Context, h *kapi.RequestHeader, _ *kafka.ProduceRequest, _ *kafka.ProduceResponse) error {
				id := h.CorrelationId
				admitted = append(admitted, id)
				if name == "inline" && id%3 == 1 {
					finished.Add(1)
					return nil
				}
				if running.Add(1) > 16 {
					t.Error("more than 16 requests overlap")
				}
				flushed := time.After(time.Duration(300-id%5*20) * time.Millisecond)
				return kapi.Later(func(error) error {
					defer running.Add(-1)
					defer finished.Add(1)
					switch {
					case name == "error" && id == 3:
						return errors.New("lost")
					case name == "panic" && id == 3:
						panic("lost")
					case name == "disconnect":
						<-ctx.Done()
						return ctx.Err()
					}
					<-flushed
					return nil
				})
			})
			kapi.Handle(s, func(*kapi.RequestHeader, *kafka.HeartbeatRequest, *kafka.HeartbeatResponse) error {
				if finished.Load() != requests {
					t.Error("another API overtook Produce")
				}
				return nil
			})
			wantError(t, s.Start("127.0.0.1:0"), nil)
			defer s.Close()

			var frames []byte
			for id := range int32(requests) {
				h := &kafka.RequestHeader{RequestApiVersion: 9, CorrelationId: id}
				frames = must(kwire.AppendFrame(frames, h, 2, &kafka.ProduceRequest{Acks: -1}, 9))
				if name == "disconnect" && id == 4 {
					break
				}
			}
			if name != "disconnect" {
				h := &kafka.RequestHeader{RequestApiKey: int16(kafka.KeyHeartbeat), CorrelationId: requests}
				frames = must(kwire.AppendFrame(frames, h, 1, kafka.NewHeartbeatRequest(), 0))
			}
			conn := must(net.Dial("tcp", s.Addr().String()))
			defer conn.Close()
			must(conn.Write(frames))
			switch name {
			case "shutdown":
				eventually(t, "16 requests overlap", func() bool { return running.Load() == 16 })
				go s.Shutdown(t.Context())
			case "disconnect":
				eventually(t, "5 requests overlap", func() bool { return running.Load() == 5 })
				conn.Close()
			}

			got := 0
			for ; got <= requests; got++ {
				frame, err := kwire.ReadFrame(conn, nil, 1<<20)
				if err != nil {
					break
				}
				if id := must(kwire.PeekResponse(frame)); int(id) != got {
					t.Fatalf("response %d has correlation ID %d", got, id)
				}
			}
			conn.Close()
			eventually(t, "the connection ends", func() bool { return s.OpenConnections() == 0 })
			if got != want || !slices.IsSorted(admitted) {
				t.Errorf("got %d responses, want %d; admitted %v", got, want, admitted)
			}
		})
	}
}
