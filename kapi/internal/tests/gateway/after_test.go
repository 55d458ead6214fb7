package gateway_test

import (
	"context"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/shapes"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

func TestCodeThatAfterSetsReachesAClientWhoseVersionLacksIt(t *testing.T) {
	const code = kerror.PolicyViolation
	connect := func(t *testing.T, path string, limits kapi.Versions) *kapi.Conn {
		r := newPipedRig(t)
		kapi.Handle(r.server, func(_ *Header, _ *shapes.StagedRequest, resp *shapes.StagedResponse) error {
			kwire.Add(&resp.Results).Job = "a"
			return nil
		})
		r.options.Inspect = func(context.Context, *Header, kwire.Message) (func(kwire.Message) error, error) {
			return func(resp kwire.Message) error {
				SetCode(resp, path, code)
				return nil
			}, nil
		}
		conn := r.start().dial()
		conn.Limits = limits
		return conn
	}

	RunInBubble(t, "private", func(t *testing.T) {
		conn := connect(t, "Results.Steps.ErrorCode", kapi.Versions{kafka.Key(shapes.KeyStaged): {Highest: 1}})

		resp := Must(kapi.DoContext(t.Context(), conn, &shapes.StagedRequest{Jobs: []string{"a"}}))

		WantError(t, kapi.Err(resp), code.Err())
	})
	RunInBubble(t, "forwarded", func(t *testing.T) {
		conn := connect(t, "ErrorCode", kapi.Versions{kafka.KeyFetch: {Highest: 6}})
		req := kafka.NewFetchRequest()
		topic := kwire.Add(&req.Topics)
		topic.Topic = "orders"
		kwire.Add(&topic.Partitions)

		resp := Must(kapi.DoContext(t.Context(), conn, req))

		WantError(t, kapi.Err(resp), code.Err())
	})
}
