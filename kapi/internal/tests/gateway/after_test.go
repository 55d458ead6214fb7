package gateway_test

import (
	"cmp"
	"context"
	"fmt"
	"slices"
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

// aiokafka ignores the group's code. If no partition has one, it skips the records of all of them.
func TestGroupThatAfterFailsHasFailedPartitionsInLegacyOffsetFetch(t *testing.T) {
	const refused = "GROUP_AUTHORIZATION_FAILED"
	for name, c := range map[string]struct {
		edit func(*kafka.OffsetFetchResponseGroup)
		want []string
	}{
		"failed": {
			edit: func(g *kafka.OffsetFetchResponseGroup) { g.ErrorCode = kerror.GroupAuthorizationFailed },
			want: []string{"group: " + refused, "blue.plans: -1 " + refused, "orders: -1 " + refused},
		},
		"only passed on": {
			edit: func(*kafka.OffsetFetchResponseGroup) {},
			want: []string{"group: NOT_COORDINATOR"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			inspect := func(_ context.Context, _ *Header, req kwire.Message) (func(kwire.Message) error, error) {
				req.(*kafka.OffsetFetchRequest).Groups[0].Topics[0].Name = "only for the broker"
				return func(resp kwire.Message) error {
					c.edit(&resp.(*kafka.OffsetFetchResponse).Groups[0])
					return nil
				}, nil
			}
			g := newPipedGateway(t, kapi.Gateway{Inspect: inspect}, func(*Header, kwire.Message) kwire.Message {
				return &kafka.OffsetFetchResponse{ErrorCode: kerror.NotCoordinator}
			})

			for version := int16(2); version <= 7; version++ {
				if got := fetchOffsets(g, version, "readers"); !slices.Equal(got, c.want) {
					t.Errorf("version %d: got %q, want %q", version, got, c.want)
				}
			}
		})
	}
}

// sarama ignores the code of a group that has offsets.
func TestGroupThatAfterFailsHasNoOffsets(t *testing.T) {
	inspect := editing(func(resp *kafka.OffsetFetchResponse) { resp.Groups[0].ErrorCode = kerror.GroupAuthorizationFailed })
	g := newPipedGateway(t, kapi.Gateway{Inspect: inspect}, outlineAll)
	want := []string{"group: GROUP_AUTHORIZATION_FAILED", "group: NONE", "blue.plans: 0 NONE", "orders: 0 NONE"}

	for version := int16(8); version <= 9; version++ {
		if got := fetchOffsets(g, version, "readers", "writers"); !slices.Equal(got, want) {
			t.Errorf("version %d: got %q, want %q", version, got, want)
		}
	}
}

// sarama ignores the top-level code, and delivers the records beside it.
func TestFetchThatAfterFailsHasNoRecords(t *testing.T) {
	const code = kerror.TopicAuthorizationFailed
	var orders []kafka.FetchRequestTopic
	kwire.Add(&orders).Topic = "orders"
	kwire.Add(&orders[0].Partitions)

	for name, c := range map[string]struct {
		ofBroker, ofAfter kerror.Code
		topics            []kafka.FetchRequestTopic
		want              []string
	}{
		"failed": {
			ofAfter: code,
			topics:  orders,
			want:    []string{"NONE", `orders: TOPIC_AUTHORIZATION_FAILED ""`},
		},
		"failed in a session, without a change": {
			ofAfter: code,
			want:    []string{"TOPIC_AUTHORIZATION_FAILED"},
		},
		"only passed on": {
			ofBroker: code,
			topics:   orders,
			want:     []string{"TOPIC_AUTHORIZATION_FAILED", `orders: NONE "secret"`},
		},
	} {
		t.Run(name, func(t *testing.T) {
			inspect := editing(func(resp *kafka.FetchResponse) { resp.ErrorCode = cmp.Or(c.ofAfter, resp.ErrorCode) })
			g := newPipedGateway(t, kapi.Gateway{Inspect: inspect}, func(*Header, kwire.Message) kwire.Message {
				resp := &kafka.FetchResponse{ErrorCode: c.ofBroker}
				topic := kwire.Add(&resp.Responses)
				topic.Topic = "orders"
				kwire.Add(&topic.Partitions).Records = []byte("secret")
				return resp
			})
			req, resp := kafka.NewFetchRequest(), kafka.NewFetchResponse()
			req.Topics = c.topics

			Must(resp, g.call(req, resp, 7))

			got := []string{resp.ErrorCode.String()}
			for _, topic := range resp.Responses {
				got = append(got, fmt.Sprintf("%s: %v %q", topic.Topic, topic.Partitions[0].ErrorCode, topic.Partitions[0].Records))
			}
			if !slices.Equal(got, c.want) {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

// editing returns an Inspect whose after calls edit.
func editing[R kwire.Message](edit func(R)) func(context.Context, *Header, kwire.Message) (func(kwire.Message) error, error) {
	return func(context.Context, *Header, kwire.Message) (func(kwire.Message) error, error) {
		return func(resp kwire.Message) error {
			edit(resp.(R))
			return nil
		}, nil
	}
}
