package server_test

import (
	"context"
	"net"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kwire"
)

// Each consumer has two requests in flight, and reads only once the server can do nothing more.
func TestConnectionCanReuseItsBufferForEachFetch(t *testing.T) {
	type bufferKey struct{}
	topics := [][]string{{"apples", "pears"}, {"plums", "quinces"}}
	for name, lock := range map[string]sync.Locker{"without Lock": nil, "with Lock": new(sync.Mutex)} {
		RunInBubble(t, name, func(t *testing.T) {
			s := &kapi.Server{Lock: lock}
			s.ConnContext = func(ctx context.Context, _ net.Conn) context.Context {
				return context.WithValue(ctx, bufferKey{}, make([]byte, 0, 100))
			}
			kapi.HandleContext(s, func(ctx context.Context, _ *Header, req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
				resp.Responses[0].Partitions[0].Records = append(ctx.Value(bufferKey{}).([]byte), req.Topics[0].Topic...)
				return kapi.Later(func(error) error { time.Sleep(time.Second); return nil })
			})

			var consumers []*PipeClient
			for _, names := range topics {
				c := NewPipeClient(t, s)
				for _, name := range names {
					req := kafka.NewFetchRequest()
					topic := kwire.Add(&req.Topics)
					topic.Topic = name
					kwire.Add(&topic.Partitions)
					c.Post(RequestFrameOf(req, 12))
				}
				consumers = append(consumers, c)
			}
			synctest.Wait()

			for i, c := range consumers {
				for _, want := range topics[i] {
					resp := kafka.NewFetchResponse()
					if !c.Receive(resp, 12) || string(resp.Responses[0].Partitions[0].Records) != want {
						t.Errorf("the consumer of %s got %v", want, resp)
					}
				}
			}
		})
	}
}
