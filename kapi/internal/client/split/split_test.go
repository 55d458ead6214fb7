package split

import (
	"context"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/client/retry"
	"github.com/kgen-go/kgen/kapi/internal/client/routes"
	"github.com/kgen-go/kgen/kapi/internal/shared/fault"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// The tests write the partition 3 of the topic t as t3, and its result as t3=OFFSET or t3!CODE.

func requestOf(partitions string) *kafka.ListOffsetsRequest {
	req := kafka.NewListOffsetsRequest()
	for p := range strings.FieldsSeq(partitions) {
		if n := len(req.Topics); n == 0 || req.Topics[n-1].Name != p[:1] {
			kwire.Add(&req.Topics).Name = p[:1]
		}
		kwire.Add(&req.Topics[len(req.Topics)-1].Partitions).PartitionIndex = int32(p[1] - '0')
	}
	return req
}

func responseOf(results string) *kafka.ListOffsetsResponse {
	resp := kafka.NewListOffsetsResponse()
	for r := range strings.FieldsSeq(results) {
		topic := kwire.Add(&resp.Topics)
		topic.Name = r[:1]
		p := kwire.Add(&topic.Partitions)
		p.PartitionIndex = int32(r[1] - '0')
		if n, _ := strconv.Atoi(r[3:]); r[2] == '=' {
			p.Offset = int64(n)
		} else {
			p.ErrorCode = kerror.Code(n)
		}
	}
	return resp
}

func format(m kwire.Message) string {
	var words []string
	switch m := m.(type) {
	case nil:
		return "nil"
	case *kafka.ListOffsetsRequest:
		for _, topic := range m.Topics {
			for _, p := range topic.Partitions {
				words = append(words, fmt.Sprint(topic.Name, p.PartitionIndex))
			}
		}
	case *kafka.ListOffsetsResponse:
		for _, topic := range m.Topics {
			for _, p := range topic.Partitions {
				if p.ErrorCode == kerror.None {
					words = append(words, fmt.Sprintf("%s%d=%d", topic.Name, p.PartitionIndex, p.Offset))
				} else {
					words = append(words, fmt.Sprintf("%s%d!%d", topic.Name, p.PartitionIndex, int(p.ErrorCode)))
				}
			}
		}
	}
	return strings.Join(words, " ")
}

// byParity routes even partitions to the broker A and odd ones to B. The topic x does not exist.
func byParity(_ context.Context, keys []routes.Key, _ string) (map[routes.Key]routes.Route, error) {
	found := map[routes.Key]routes.Route{}
	for _, key := range keys {
		found[key] = routes.Route{Addr: string('A' + key.Number%2), Source: "s"}
		if key.Name == "x" {
			found[key] = routes.Route{Err: kerror.UnknownTopicOrPartition.Err(), Source: "s"}
		}
	}
	return found, nil
}

func TestCall(t *testing.T) {
	type result struct {
		Sent, Pending, Merged string
		Code                  kerror.Code
		IsError               bool
	}
	unreachable := fault.Mark(io.EOF, fault.ErrUnreachable)

	for name, test := range map[string]struct {
		request string
		a, b    any // the results of each broker, or an error
		want    result
	}{
		"one broker": {
			request: "t0 t2", a: "t2=9 t0=7",
			want: result{Sent: "A(t0 t2)", Merged: "t2=9 t0=7"},
		},
		"two brokers": {
			request: "t0 t1 t2 u1", a: "t0=7 t2=9", b: "u1=5 t1=8",
			want: result{Sent: "A(t0 t2)B(t1 u1)", Merged: "t0=7 t1=8 t2=9 u1=5"},
		},
		"repeated items": {
			request: "t0 t2 t0 t1", a: "t0=1 t0=2 t2=3", b: "t1=4",
			want: result{Sent: "A(t0 t2 t0)B(t1)", Merged: "t0=1 t2=3 t0=2 t1=4"},
		},
		"repeated items out of order": {
			request: "t2 t0 t0 t0 t1", a: "t0=1 t0=2 t2=3", b: "t1=4",
			want: result{Sent: "A(t2 t0 t0 t0)B(t1)", Merged: "t2=3 t0=1 t0=2 t0=2 t1=4"},
		},
		"a failure before a success": {
			request: "t0 t1", a: "t0!29", b: "t1=4",
			want: result{Sent: "A(t0)B(t1)", Merged: "t0!29 t1=4", Code: kerror.TopicAuthorizationFailed, IsError: true},
		},
		"combined items": {
			request: "t0 t0 t1", a: "t0=1", b: "t1=4",
			want: result{Sent: "A(t0 t0)B(t1)", Merged: "t0=1 t0=1 t1=4"},
		},
		"only temporary codes are retried": {
			request: "t0 t2 t4 t6 t8", a: "t0!6 t2=1 t4!29 t6=2 t8!6",
			want: result{
				Sent: "A(t0 t2 t4 t6 t8)", Pending: "t0 t8", Merged: "t0!6 t2=1 t4!29 t6=2 t8!6",
				Code: kerror.NotLeaderOrFollower, IsError: true,
			},
		},
		"a missing result": {
			request: "t0 t2 t4", a: "t0=7 t4!6",
			want: result{Sent: "A(t0 t2 t4)", Pending: "t4", Merged: "t0=7 t2!-1 t4!6", IsError: true},
		},
		"the result of another partition": {
			request: "t0", a: "t2=7",
			want: result{Sent: "A(t0)", Merged: "t0!-1", IsError: true},
		},
		"an unknown topic": {
			request: "x0 t0", a: "t0=7",
			want: result{Sent: "A(t0)", Merged: "x0!3 t0=7", Code: kerror.UnknownTopicOrPartition, IsError: true},
		},
		"only an unknown topic": {
			request: "x0",
			want:    result{Merged: "x0!3", Code: kerror.UnknownTopicOrPartition, IsError: true},
		},
		"a graver code in a response": {
			request: "x0 t0", a: "t0!29",
			want: result{Sent: "A(t0)", Merged: "x0!3 t0!29", Code: kerror.TopicAuthorizationFailed, IsError: true},
		},
		"an unreachable broker": {
			request: "t0 t1", a: "t0=7", b: unreachable,
			want: result{Sent: "A(t0)B(t1)", Pending: "t1", Merged: "t0=7 t1!8", IsError: true},
		},
		"no broker has responded": {
			request: "t0 t1", a: io.EOF, b: io.EOF,
			want: result{Sent: "A(t0)B(t1)", Merged: "nil", IsError: true},
		},
	} {
		t.Run(name, func(t *testing.T) {
			req := requestOf(test.request)
			call, err := New(req, req.NewResponse())
			if err != nil {
				t.Fatal(err)
			}

			var got result
			for _, p := range call.Parts(t.Context(), call.Items(), new(routes.Cache), byParity) {
				if !p.Unrouted {
					got.Sent += fmt.Sprintf("%s(%s)", p.Addr, format(call.Request(p.Items)))
				}
				switch reply := map[string]any{"A": test.a, "B": test.b}[p.Addr].(type) {
				case string:
					call.Record(p.Items, responseOf(reply), p.Addr, strings.Contains(reply, "!"))
				case error:
					Fail(p.Items, reply)
				}
				got.Pending += format(call.Request(EndAttempt(p.Items, new(retry.Backoff))))
			}
			merged, err := call.Merge()

			got.Merged, got.Code, got.IsError = format(merged), fault.Code(err), err != nil
			if diff := cmp.Diff(test.want, got) + cmp.Diff(requestOf(test.request), req); diff != "" {
				t.Errorf("%v\n(-want +got):\n%s", err, diff)
			}
		})
	}
}

func TestCodeOfAnItemWithoutResult(t *testing.T) {
	for err, want := range map[error]kerror.Code{
		kerror.NotController.Err():                              kerror.NotController,
		fault.ErrUnreachable:                                    kerror.BrokerNotAvailable,
		fault.Mark(context.DeadlineExceeded, fault.ErrDial):     kerror.BrokerNotAvailable,
		fault.ErrBusy:                                           kerror.BrokerNotAvailable,
		fault.Mark(os.ErrDeadlineExceeded, fault.ErrNoResponse): kerror.RequestTimedOut,
		context.Canceled:                                        kerror.RequestTimedOut,
		fault.ErrNoResponse:                                     kerror.NetworkException,
		fault.ErrNotSent:                                        kerror.NetworkException,
		fault.ErrClusterClosed:                                  kerror.NetworkException,
		kwire.ErrUnsupportedVersion:                             kerror.UnsupportedVersion,
		fault.ErrMalformed:                                      kerror.UnknownServerError,
	} {
		if got := resultCode(err); got != want {
			t.Errorf("%v: got %v, want %v", err, got, want)
		}
	}
}

func TestConcatKeepsEachGroupOnceAndTheFirstCode(t *testing.T) {
	groups := func(code kerror.Code, ids ...string) *kafka.ListGroupsResponse {
		resp := &kafka.ListGroupsResponse{ErrorCode: code}
		for _, id := range ids {
			kwire.Add(&resp.Groups).GroupId = id
		}
		return resp
	}
	responses := []Response{
		{"a", groups(kerror.None, "g", "h")},
		{"b", groups(kerror.CoordinatorLoadInProgress, "h", "i")},
		{"a", groups(kerror.None, "the same server")},
	}

	got := Concat(responses, "Groups.GroupId")

	if diff := cmp.Diff(groups(kerror.CoordinatorLoadInProgress, "h", "i", "g"), got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// The attempts to improve on an answer get only the rest of Patience.
func TestOutcomeTellsWhenTheFailuresBegan(t *testing.T) {
	req := requestOf("t0")
	call, _ := New(req, req.NewResponse())
	var b retry.Backoff
	b.Next(0)
	Fail(call.Items(), io.EOF)

	EndAttempt(call.Items(), &b)

	if got := call.Items()[0].Outcome().FailingSince; !got.Equal(b.FailingSince()) {
		t.Errorf("got %v, want %v", got, b.FailingSince())
	}
}
