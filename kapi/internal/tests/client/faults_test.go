package client_test

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"reflect"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// TestFaults runs concurrent calls against a cluster whose leaders move and whose brokers
// throttle, time out and hang up. The seed fixes the calls and the faults that hit each;
// the interleaving is up to the scheduler. To run more seeds:
//
//	KGEN_FAULT_SEEDS=1000 go test -race -run TestFaults ./kapi/internal/tests/client
func TestFaults(t *testing.T) { forEachSeed(t, runFaults) }

func forEachSeed(t *testing.T, run func(t *testing.T, seed uint64)) {
	seeds := Must(strconv.Atoi(cmp.Or(os.Getenv("KGEN_FAULT_SEEDS"), "5")))
	for seed := range seeds {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) { run(t, uint64(seed)) })
	}
}

// A fault is what happens when a request of a call reaches a broker.
type fault int

const (
	noFault fault = iota
	moveLeaders
	throttleClient
	cancelCaller
	timeOutAfterExecuting
	dropBeforeExecuting
	dropAfterExecuting
	faultKinds
)

const itemsPerCall = 4

// A faultCall is one call, and what the brokers saw of it.
type faultCall struct {
	id            int
	op            faultOp
	canceledEarly bool
	stall         func() kerror.Code // if not nil, runs instead of the request

	mu       sync.Mutex
	faults   []fault // for the next requests
	cancel   context.CancelFunc
	received int
	executed [itemsPerCall]int
	excused  [itemsPerCall]bool // a fault hit the item in a way that may fail a change
}

// A faultOp makes a call and returns the results in its response.
type faultOp struct {
	name                  string
	readOnly, atLeastOnce bool
	items                 int
	run                   func(ctx context.Context, c *kapi.Cluster, id int) ([]faultItem, error)
}

// A faultItem is a result in a response.
type faultItem struct {
	index int32
	code  *kerror.Code
}

type faultRun struct {
	*network
	calls []*faultCall
}

func runFaults(t *testing.T, seed uint64) {
	const workers, callsPerWorker = 12, 4
	goroutines := runtime.NumGoroutine()

	r := rand.New(rand.NewPCG(seed, 0))
	run := &faultRun{network: newNetwork()}
	for id := range workers * (callsPerWorker + 1) {
		run.calls = append(run.calls, newFaultCall(r, id))
	}
	run.onLookup, run.onWrite = failOnce(1+r.Int32N(20)), failOnce(2+r.Int32N(100))
	run.handleOps()

	limit := 1 + r.IntN(3)
	config := run.config()
	config.Addrs, config.MaxConnsPerBroker = config.Addrs[:1+r.IntN(3)], limit // the rest must be discovered
	if seed%2 == 1 {
		_, checkStats := observeWithWitness(t, &config)
		defer checkStats()
	}
	c := Must(config.Connect(t.Context()))
	defer c.Close()
	c.Patience, c.Timeout = time.Hour, time.Hour

	Background(t, workers, func(w int) {
		for _, call := range run.calls[w*callsPerWorker:][:callsPerWorker] {
			call.runAndCheck(t, c)
		}
	})()
	checkCloseEndsCalls(t, c, run.calls[workers*callsPerWorker:])

	Eventually(t, "all connections are closed", run.allClosed)
	Eventually(t, "all goroutines exit", func() bool { return runtime.NumGoroutine() <= goroutines })
	const kinds = 3 // of traffic: Produce, CreateTopics and the rest
	if _, peak := run.conns(); peak > kinds*limit {
		t.Errorf("%d connections to one broker, want at most %d", peak, kinds*limit)
	}
	for _, call := range run.calls {
		call.checkExecutions(t)
	}
}

// failOnce returns a function whose nth call fails.
func failOnce(nth int32) func() error {
	var calls atomic.Int32
	return func() error {
		if calls.Add(1) == nth {
			return ErrHangUp
		}
		return nil
	}
}

func newFaultCall(r *rand.Rand, id int) *faultCall {
	call := &faultCall{id: id, op: faultOps[r.IntN(len(faultOps))], canceledEarly: r.IntN(8) == 0}
	// Two drops stay within what a read must survive.
	call.faults = []fault{
		fault(r.IntN(int(cancelCaller))),
		fault(r.IntN(int(faultKinds))),
		fault(r.IntN(int(faultKinds))),
	}
	r.Shuffle(len(call.faults), reflect.Swapper(call.faults))
	return call
}

func (call *faultCall) String() string { return fmt.Sprintf("call %d (%s)", call.id, call.op.name) }

func (call *faultCall) runAndCheck(t *testing.T, c *kapi.Cluster) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	call.cancel = cancel
	if call.canceledEarly {
		cancel()
	}
	results, err := call.op.run(ctx, c, call.id)

	call.mu.Lock()
	defer call.mu.Unlock()
	if call.canceledEarly {
		WantError(t, err, context.Canceled)
	}

	var count [itemsPerCall]int
	var succeeded [itemsPerCall]bool
	for _, r := range results {
		count[r.index]++
		succeeded[r.index] = *r.code == kerror.None
	}

	for i := range call.op.items {
		mayFail := ctx.Err() != nil || (call.excused[i] && !call.op.readOnly)
		switch {
		case results != nil && count[i] != 1:
			t.Errorf("%v: item %d has %d results", call, i, count[i])
		case succeeded[i] && call.executed[i] == 0:
			t.Errorf("%v: item %d succeeded without being executed", call, i)
		case !succeeded[i] && !mayFail:
			t.Errorf("%v: item %d failed through no fault of its own: %v", call, i, err)
		}
	}

	if failed := slices.Contains(succeeded[:call.op.items], false); failed != (err != nil) {
		t.Errorf("%v: got error %v for successes %v", call, err, succeeded)
	}
}

func (call *faultCall) checkExecutions(t *testing.T) {
	call.mu.Lock()
	defer call.mu.Unlock()
	if call.canceledEarly && call.received > 0 {
		t.Errorf("%v was sent although its context was canceled", call)
	}
	if !call.op.readOnly && !call.op.atLeastOnce && slices.Max(call.executed[:]) > 1 {
		t.Errorf("%v: items were executed %v times", call, call.executed)
	}
}

// checkCloseEndsCalls closes c while calls are queued, in flight or backing off.
func checkCloseEndsCalls(t *testing.T, c *kapi.Cluster, calls []*faultCall) {
	release := make(chan struct{})
	defer close(release)

	var started, stalled atomic.Int32
	wait := Background(t, len(calls), func(i int) {
		calls[i].stall = func() kerror.Code {
			stalled.Add(1)
			if i%2 == 0 {
				<-release
			}
			return kerror.ThrottlingQuotaExceeded
		}
		ctx := observedContext{t.Context(), sync.OnceFunc(func() { started.Add(1) })}
		defer ctx.used()
		WantError(t, ErrOf(calls[i].op.run(ctx, c, calls[i].id)), net.ErrClosed)
	})

	Eventually(t, "all calls start", func() bool { return int(started.Load()) == len(calls) && stalled.Load() > 0 })
	c.Close()
	wait()
}

// An observedContext reveals that a call has started.
type observedContext struct {
	context.Context
	used func()
}

func (c observedContext) Done() <-chan struct{} {
	c.used()
	return c.Context.Done()
}

// execute applies a call's next fault and executes the items that the broker owns. The
// others fail with notOwner.
func (run *faultRun) execute(node int32, id int, items []faultItem, notOwner kerror.Code, throttleMs *int32) error {
	call := run.calls[id]
	if call.stall != nil {
		return call.stall().Err()
	}

	call.mu.Lock()
	defer call.mu.Unlock()
	call.received++

	f := noFault
	if len(call.faults) > 0 {
		f, call.faults = call.faults[0], call.faults[1:]
	}
	switch f {
	case moveLeaders:
		run.shift.Add(1)
	case throttleClient:
		*throttleMs = 2
	case cancelCaller:
		call.cancel()
	}

	for _, it := range items {
		owner := run.leader(it.index)
		if notOwner == kerror.NotController {
			owner = run.leader(0)
		}
		call.excused[it.index] = f >= timeOutAfterExecuting
		if owner != node || f == dropBeforeExecuting {
			*it.code = notOwner
			continue
		}

		call.executed[it.index]++
		if f == timeOutAfterExecuting {
			*it.code = kerror.RequestTimedOut
		}
	}

	if f >= dropBeforeExecuting {
		return ErrHangUp
	}
	return nil
}

// handleOps registers the broker's side of faultOps. Each request carries its call's ID.
func (run *faultRun) handleOps() {
	const notLeader = kerror.NotLeaderOrFollower
	on(run.network, func(node int32, req *kafka.CreateTopicsRequest, resp *kafka.CreateTopicsResponse) error {
		return run.execute(node, int(req.TimeoutMs)-1, faultItems(resp), kerror.NotController, &resp.ThrottleTimeMs)
	})
	on(run.network, func(node int32, req *kafka.DeleteGroupsRequest, resp *kafka.DeleteGroupsResponse) error {
		id := Must(strconv.Atoi(req.GroupsNames[0])) / 10
		return run.execute(node, id, faultItems(resp), kerror.NotCoordinator, &resp.ThrottleTimeMs)
	})
	on(run.network, func(node int32, req *kafka.DeleteRecordsRequest, resp *kafka.DeleteRecordsResponse) error {
		slices.Reverse(resp.Topics[0].Partitions)
		return run.execute(node, int(req.TimeoutMs)-1, faultItems(resp), notLeader, &resp.ThrottleTimeMs)
	})
	on(run.network, func(node int32, req *kafka.ListOffsetsRequest, resp *kafka.ListOffsetsResponse) error {
		return run.execute(node, int(req.TimeoutMs)-1, faultItems(resp), notLeader, &resp.ThrottleTimeMs)
	})
	on(run.network, func(node int32, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
		items := []faultItem{{0, &resp.Responses[0].PartitionResponses[0].ErrorCode}}
		id := int(req.TopicData[0].PartitionData[0].Records[0])
		return run.execute(node, id, items, notLeader, &resp.ThrottleTimeMs)
	})
}

var faultOps = []faultOp{
	{name: "CreateTopics", items: itemsPerCall, run: askFor(func(id int) *kafka.CreateTopicsRequest {
		topics := []kafka.CreateTopicsRequestCreatableTopic{{Name: "0"}, {Name: "1"}, {Name: "2"}, {Name: "3"}}
		return &kafka.CreateTopicsRequest{TimeoutMs: int32(id) + 1, Topics: topics}
	})},
	{name: "DeleteGroups", items: itemsPerCall, run: askFor(func(id int) *kafka.DeleteGroupsRequest {
		return &kafka.DeleteGroupsRequest{GroupsNames: strings.Fields(fmt.Sprint(id*10, id*10+1, id*10+2, id*10+3))}
	})},
	{name: "DeleteRecords", items: itemsPerCall, atLeastOnce: true, run: askFor(func(id int) *kafka.DeleteRecordsRequest {
		all := []kafka.DeleteRecordsRequestPartition{{}, {PartitionIndex: 1}, {PartitionIndex: 2}, {PartitionIndex: 3}}
		topics := []kafka.DeleteRecordsRequestTopic{{Name: "t", Partitions: all}}
		return &kafka.DeleteRecordsRequest{TimeoutMs: int32(id) + 1, Topics: topics}
	})},
	{name: "ListOffsets", items: itemsPerCall, readOnly: true, run: askFor(func(id int) *kafka.ListOffsetsRequest {
		all := []kafka.ListOffsetsRequestPartition{{}, {PartitionIndex: 1}, {PartitionIndex: 2}, {PartitionIndex: 3}}
		topics := []kafka.ListOffsetsRequestTopic{{Name: "t", Partitions: all}}
		return &kafka.ListOffsetsRequest{TimeoutMs: int32(id) + 1, Topics: topics}
	})},
	{name: "Produce", items: 1, atLeastOnce: true, run: produceID},
}

func produceID(ctx context.Context, c *kapi.Cluster, id int) ([]faultItem, error) {
	if _, err := c.Produce(ctx, "t", 0, []byte{byte(id)}); err != nil {
		return nil, err
	}
	return []faultItem{{0, new(kerror.Code)}}, nil
}

func askFor[Req kapi.Request[Resp], Resp kwire.Message](
	build func(id int) Req,
) func(context.Context, *kapi.Cluster, int) ([]faultItem, error) {
	return func(ctx context.Context, c *kapi.Cluster, id int) ([]faultItem, error) {
		resp, err := kapi.Ask(ctx, c, build(id))
		if reflect.ValueOf(resp).IsNil() {
			return nil, err
		}
		return faultItems(resp), err
	}
}

func faultItems(resp kwire.Message) []faultItem {
	items := []faultItem{}
	lastDigit := func(s string) int32 { return int32(s[len(s)-1] - '0') }
	switch resp := resp.(type) {
	case *kafka.CreateTopicsResponse:
		for i, t := range resp.Topics {
			items = append(items, faultItem{lastDigit(t.Name), &resp.Topics[i].ErrorCode})
		}
	case *kafka.DeleteGroupsResponse:
		for i, g := range resp.Results {
			items = append(items, faultItem{lastDigit(g.GroupId), &resp.Results[i].ErrorCode})
		}
	case *kafka.DeleteRecordsResponse:
		for i, p := range resp.Topics[0].Partitions {
			items = append(items, faultItem{p.PartitionIndex, &resp.Topics[0].Partitions[i].ErrorCode})
		}
	case *kafka.ListOffsetsResponse:
		for i, p := range resp.Topics[0].Partitions {
			items = append(items, faultItem{p.PartitionIndex, &resp.Topics[0].Partitions[i].ErrorCode})
		}
	}
	return items
}
