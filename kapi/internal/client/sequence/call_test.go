package sequence

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/client/routes"
	"github.com/kgen-go/kgen/kapi/internal/shared/fault"
	"github.com/kgen-go/kgen/kapi/internal/shared/rawbatch"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// A fakeConn gives out consecutive producer IDs, and has one topic.
type fakeConn struct {
	producers   Producers
	nextID      int64
	initCode    kerror.Code
	inits       int
	clusterID   string
	topicID     kwire.UUID
	topicCode   kerror.Code
	broken      bool
	describeErr error
}

func (c *fakeConn) Addr() string          { return "a" }
func (c *fakeConn) IsBroken() bool        { return c.broken }
func (c *fakeConn) Producers() *Producers { return &c.producers }

func (c *fakeConn) InitProducerID(context.Context) (*kafka.InitProducerIdResponse, error) {
	c.inits++
	c.nextID++
	return &kafka.InitProducerIdResponse{ErrorCode: c.initCode, ProducerId: c.nextID - 1}, nil
}

func (c *fakeConn) DescribeTopic(context.Context, string) (*kafka.MetadataResponse, error) {
	if c.broken {
		return nil, fault.ErrBroken
	}
	if c.describeErr != nil {
		return nil, c.describeErr
	}
	return &kafka.MetadataResponse{
		ClusterId: kwire.StringOf(c.clusterID),
		Topics:    []kafka.MetadataResponseTopic{{TopicId: c.topicID, ErrorCode: c.topicCode}},
	}, nil
}

// play runs calls with batches of ten records, and returns what they did. Each word of the script is an event:
//
//	send     an attempt sends the batch, and prints its numbers or "refused"
//	number   the same, but the connection fails before the batch is sent
//	ok       the call succeeds, and the next one starts
//	fail     the call fails, and the next one starts
//	overlap  the next call starts while this one goes on
//	break    the connection breaks
//	v12      later requests have topic names instead of IDs
//	v13      later requests have topic IDs again
//	to:X     later attempts use another connection; see conns
//	route:X  later routes have the IDs of that connection
//
// Any other word is the error of the attempt, and prints the verdict.
func play(t *testing.T, script string) string {
	conns := map[string]*fakeConn{
		"first":     {nextID: 7, clusterID: "c", topicID: kwire.UUID{1}},
		"same":      {nextID: 20, clusterID: "c", topicID: kwire.UUID{1}},
		"recreated": {nextID: 30, clusterID: "c", topicID: kwire.UUID{2}},
		"foreign":   {nextID: 40, clusterID: "other"},
		"lagging":   {nextID: 50, clusterID: "c", topicCode: kerror.UnknownTopicOrPartition},
		"electing":  {nextID: 90, clusterID: "c", topicID: kwire.UUID{1}, topicCode: kerror.LeaderNotAvailable},
		"old":       {nextID: 60, clusterID: "c"},
		"failing":   {describeErr: io.EOF},
		"mute":      {nextID: 70, describeErr: kwire.ErrUnsupportedVersion},
		"anonymous": {nextID: 80},
		"denying":   {initCode: kerror.ClusterAuthorizationFailed},
		"erring":    {initCode: kerror.UnknownServerError},
		"loading":   {initCode: kerror.CoordinatorLoadInProgress},
	}
	errs := map[string]error{
		"EOF":       io.EOF,
		"timeout":   os.ErrDeadlineExceeded,
		"order":     kerror.OutOfOrderSequenceNumber.Err(),
		"unknown":   kerror.UnknownProducerId.Err(),
		"denied":    kerror.ClusterAuthorizationFailed.Err(),
		"format":    kerror.UnsupportedForMessageFormat.Err(),
		"epoch":     kerror.InvalidProducerEpoch.Err(),
		"fenced":    kerror.ProducerFenced.Err(),
		"duplicate": kerror.DuplicateSequenceNumber.Err(),
	}
	tenRecords := append(make(rawbatch.Batch, 60), 10)
	fences, cache := new(Fences), new(routes.Cache)
	newCall := func() Call { return NewCall(fences, cache, routes.LeaderKey("t", 0)) }

	var out []string
	call, conn, routed, version := newCall(), conns["first"], conns["first"], int16(13)
	for word := range strings.FieldsSeq(script) {
		switch event, name, _ := strings.Cut(word, ":"); event {
		case "send", "number":
			var n rawbatch.Numbers
			leader := routes.Route{ClusterID: routed.clusterID, TopicID: routed.topicID}
			err := call.Follow(leader)
			if err == nil {
				n, err = call.NumbersOn(t.Context(), conn, leader)
			}
			if err != nil {
				out = append(out, "refused")
				continue
			}
			out = append(out, fmt.Sprintf("%d/%d/%d", n.ProducerID, n.Epoch, n.Sequence))
			if event == "send" {
				call.Sent(version)
			}
		case "ok":
			call.Succeed(tenRecords)
			call = newCall()
		case "fail":
			call.Fail()
			call = newCall()
		case "overlap":
			call = newCall()
		case "break":
			conn.broken = true
		case "v12":
			version = 12
		case "v13":
			version = 13
		case "to":
			conn = conns[name]
		case "route":
			routed = conns[name]
		default:
			out = append(out, verdict(call.Judge(errs[word])))
		}
	}
	return strings.Join(out, " ")
}

func verdict(again bool, err error) string {
	switch {
	case again:
		return "again"
	case err == nil:
		return "stored"
	case errors.Is(err, fault.ErrTryAgain):
		return "retry"
	}
	return "error"
}

func TestCall(t *testing.T) {
	for name, test := range map[string]struct{ script, want string }{
		"calls continue a series":         {"send ok send ok send", "7/0/0 7/0/10 7/0/20"},
		"overlapping calls get their IDs": {"send overlap send ok send", "7/0/0 8/0/0 8/0/10"},
		"each connection has its IDs":     {"send ok to:same send", "7/0/0 20/0/0"},
		"a denied ID":                     {"to:denying send EOF", "-1/-1/-1 error"},
		"a failed request for an ID":      {"to:erring send", "refused"},
		"an ID that is not ready":         {"to:loading send", "refused"},

		"a series outlasts a resend":      {"send EOF send ok send", "7/0/0 retry 7/0/0 7/0/10"},
		"the same, on another connection": {"send EOF to:same send ok to:first send", "7/0/0 retry 7/0/0 7/0/10"},
		"a lost connection":               {"send EOF to:same send", "7/0/0 retry 7/0/0"},
		"a timeout":                       {"send timeout", "7/0/0 retry"},
		"a timeout without a topic ID":    {"route:old send timeout EOF", "7/0/0 error retry"},
		"a timeout after the ID was seen": {"send route:old send timeout", "7/0/0 7/0/0 retry"},
		"a batch that was not sent":       {"number to:same send ok to:first send", "7/0/0 20/0/0 7/1/0"},
		"an address of another cluster":   {"send to:foreign send send to:same send", "7/0/0 refused refused 7/0/0"},

		"a cluster that shows no ID":  {"send to:mute send", "7/0/0 refused"},
		"a cluster that fails to say": {"send to:failing send to:same send", "7/0/0 refused 7/0/0"},
		"a cluster shows its ID once": {"send to:same send break send", "7/0/0 7/0/0 7/0/0"},
		"a topic shows its ID once":   {"send fail to:same send fail break send", "7/0/0 7/1/0 7/2/0"},
		"a cluster that has no ID":    {"route:anonymous send to:failing send", "7/0/0 7/0/0"},

		"a recreated topic":                  {"send route:recreated send", "7/0/0 8/0/0"},
		"a recreated topic, by name":         {"v12 send route:recreated send", "7/0/0 7/0/0"},
		"the same, on a broken connection":   {"v12 send break route:recreated to:recreated send", "7/0/0 refused"},
		"one send by name keeps the numbers": {"v12 send v13 send route:recreated send", "7/0/0 7/0/0 7/0/0"},
		"a route to another cluster":         {"send break route:foreign to:same send", "7/0/0 refused"},
		"the same, before the batch is sent": {"number break route:foreign to:foreign send", "7/0/0 40/0/0"},

		"a route back to the former topic":  {"send route:recreated send route:first send route:recreated send", "7/0/0 8/0/0 7/0/0 8/0/0"},
		"the same, before it has the batch": {"number route:recreated number route:first send", "7/0/0 7/1/0 7/2/0"},
		"the same, after a send by name":    {"send route:recreated v12 send route:first send", "7/0/0 8/0/0 refused"},
		"the same, at another cluster":      {"send route:recreated send route:first to:foreign send", "7/0/0 8/0/0 refused"},
		"success frees both series":         {"send route:recreated send ok send overlap send", "7/0/0 8/0/0 7/1/0 8/0/10"},
		"failure frees both series":         {"send route:recreated send fail send overlap send", "7/0/0 8/0/0 8/1/0 7/1/0"},
		"a resumed series is freed once":    {"send route:recreated send route:first send ok send overlap send overlap send", "7/0/0 8/0/0 7/0/0 8/1/0 7/0/10 9/0/0"},

		"the broker has lost the series":  {"send ok send order send", "7/0/0 7/0/10 again 7/1/0"},
		"the broker has lost the ID":      {"send ok send unknown send unknown", "7/0/0 7/0/10 again 7/1/0 error"},
		"idempotence is denied":           {"send denied send EOF", "7/0/0 again -1/-1/-1 error"},
		"the topic has message sets":      {"send format send", "7/0/0 again -1/-1/-1"},
		"a denial of a repeated batch":    {"send send denied", "7/0/0 7/0/0 error"},
		"an outdated epoch":               {"send epoch send", "7/0/0 retry 7/1/0"},
		"the same, for a repeated batch":  {"send send epoch", "7/0/0 7/0/0 error"},
		"a duplicate of another's batch":  {"send duplicate", "7/0/0 error"},
		"a duplicate of the call's batch": {"send send duplicate", "7/0/0 7/0/0 stored"},

		"new numbers count their own sends":   {"send epoch send epoch send duplicate", "7/0/0 retry 7/1/0 retry 7/2/0 error"},
		"new numbers forget a send by name":   {"v12 send epoch v13 send route:recreated send", "7/0/0 retry 7/1/0 8/0/0"},
		"a topic is recreated only once":      {"send route:recreated send send", "7/0/0 8/0/0 8/0/0"},
		"new numbers have their own cluster":  {"number route:foreign to:foreign send to:same send", "7/0/0 40/0/0 refused"},
		"refused numbers serve the next call": {"send denied send ok send", "7/0/0 again -1/-1/-1 7/1/0"},
		"a first batch that is out of order":  {"send order", "7/0/0 error"},

		"a fence":                            {"send ok send fail send ok send", "7/0/0 7/0/10 7/1/0 7/1/10"},
		"a fence on another connection":      {"send fail to:same send", "7/0/0 7/1/0"},
		"a fence is taken once":              {"send fail to:same send overlap send", "7/0/0 7/1/0 20/0/0"},
		"no fence for an unsent batch":       {"number fail to:same send", "7/0/0 20/0/0"},
		"an unsent fence stays":              {"send fail number fail to:same send", "7/0/0 7/1/0 7/2/0"},
		"no fence in a recreated topic":      {"send fail to:recreated send ok to:first send", "7/0/0 30/0/0 7/1/0"},
		"no fence without a topic ID":        {"route:old send fail to:old send", "7/0/0 60/0/0"},
		"a fence outlasts a lagging broker":  {"send fail to:lagging send fail to:same send", "7/0/0 refused 7/1/0"},
		"a fence outlasts a lost connection": {"send fail to:failing send fail to:same send", "7/0/0 refused 7/1/0"},
		"no fence without Metadata":          {"send fail to:mute send", "7/0/0 70/0/0"},
		"a fence at a leaderless topic":      {"send fail to:electing send", "7/0/0 7/1/0"},
		"a refused fence is dropped":         {"send fail send fenced send", "7/0/0 7/1/0 again 8/0/0"},
		"a fence in an outdated epoch":       {"send fail send epoch send", "7/0/0 7/1/0 again 8/0/0"},
		"a repeated batch keeps its fence":   {"send fail send send fenced", "7/0/0 7/1/0 7/1/0 error"},
		"a series of its own is no fence":    {"send fenced", "7/0/0 error"},
		"the numbers after a fence are none": {"send fail send fenced send fenced", "7/0/0 7/1/0 again 8/0/0 error"},
		"a fence with a forgotten ID":        {"send fail send unknown send", "7/0/0 7/1/0 again 8/0/0"},
		"a fence that is out of order":       {"send fail send order send", "7/0/0 7/1/0 again 8/0/0"},
		"a fence outlasts other errors":      {"send fail send EOF send", "7/0/0 7/1/0 retry 7/1/0"},
		"a fence on its own connection":      {"route:old send fail send fenced", "7/0/0 7/1/0 again"},
	} {
		t.Run(name, func(t *testing.T) {
			if got := play(t, test.script); got != test.want {
				t.Errorf("%s:\n got %s\nwant %s", test.script, got, test.want)
			}
		})
	}
}

func TestNewestFenceComesFirst(t *testing.T) {
	var fences Fences
	key := routes.LeaderKey("t", 0)
	fences.add(key, fence{topicID: kwire.UUID{1}})
	fences.add(key, fence{topicID: kwire.UUID{2}})
	fences.add(routes.LeaderKey("t", 1), fence{topicID: kwire.UUID{3}})

	var got []byte
	for f, found := fences.take(key); found; f, found = fences.take(key) {
		got = append(got, f.topicID[0])
	}

	if want := []byte{2, 1}; !bytes.Equal(got, want) || len(fences.partitions) != 1 {
		t.Errorf("got the fences %v and left %d partitions, want %v and 1", got, len(fences.partitions), want)
	}
}

func TestRefusalPausesRequestsForIDs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		conn := &fakeConn{initCode: kerror.ClusterAuthorizationFailed}
		for _, step := range []struct {
			after time.Duration
			want  int
		}{{0, 1}, {time.Minute, 1}, {1, 2}} {
			time.Sleep(step.after)

			s, err := borrowSeries(t.Context(), conn, routes.LeaderKey("t", 0))

			if s != nil || err != nil || conn.inits != step.want {
				t.Errorf("%v later: got %v and %v after %d requests, want nothing after %d", step.after, s, err, conn.inits, step.want)
			}
		}
	})
}

// Otherwise each retry would return to the broker that cannot take the batch.
func TestBrokerThatCannotTakeTheNumbersLosesItsRoutes(t *testing.T) {
	for name, test := range map[string]struct {
		next    *fakeConn
		isFence bool
	}{
		"another cluster":  {next: &fakeConn{clusterID: "other"}},
		"a lagging broker": {next: &fakeConn{clusterID: "c", topicCode: kerror.UnknownTopicOrPartition}, isFence: true},
	} {
		t.Run(name, func(t *testing.T) {
			key, fences, cache := routes.LeaderKey("t", 0), new(Fences), new(routes.Cache)
			leader := routes.Route{Addr: "a", Source: "a", ClusterID: "c", TopicID: kwire.UUID{1}}
			cache.Reconcile(map[routes.Key]routes.Route{key: leader})
			call := NewCall(fences, cache, key)
			call.NumbersOn(t.Context(), new(fakeConn), leader)
			call.Sent(13)
			if test.isFence {
				call.Fail()
				call = NewCall(fences, cache, key)
			}

			_, err := call.NumbersOn(t.Context(), test.next, leader)

			next := cache.Resolve(t.Context(), key, func(context.Context, []routes.Key, string) (map[routes.Key]routes.Route, error) {
				return nil, io.EOF
			})
			if err == nil || !strings.HasPrefix(err.Error(), "t-0: ") || next.Err != io.EOF {
				t.Errorf("got the error %v and then the route %+v, want an error and a lookup", err, next)
			}
		})
	}
}

// The broker may have the batch, so the next one must not get the same numbers.
func TestSeriesInItsLastEpochLeavesNoFence(t *testing.T) {
	fences, conn := new(Fences), new(fakeConn)
	call := NewCall(fences, new(routes.Cache), routes.LeaderKey("t", 0))
	call.NumbersOn(t.Context(), conn, routes.Route{})
	call.series.next.Epoch = math.MaxInt16
	call.Sent(13)

	call.Fail()

	if f, found := fences.take(call.key); found {
		t.Errorf("the next call would repeat %+v", f.series.next)
	}
}
