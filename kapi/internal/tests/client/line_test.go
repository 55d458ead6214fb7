package client_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
)

// defaultPlaces is the default of MaxConnsPerBroker.
const defaultPlaces = 16

// A steadyLoad has workers that each make one Produce call after another.
type steadyLoad struct {
	workers           int
	latency, deadline time.Duration
}

func (l steadyLoad) String() string {
	return fmt.Sprintf("workers=%d,latency=%v,deadline=%v", l.workers, l.latency, l.deadline)
}

// start returns when a worker makes its first call.
func (l steadyLoad) start(worker int) time.Duration {
	return time.Duration(worker) * l.latency / defaultPlaces
}

// end returns the time from which no call starts.
func (l steadyLoad) end() time.Duration { return 20 * l.latency }

// latencies returns a function that returns the broker's latency for each request in turn. They vary
// evenly by up to the given share.
func (l steadyLoad) latencies(share float64, seed uint64) func() time.Duration {
	r := rand.New(rand.NewPCG(seed, 0))
	return func() time.Duration { return time.Duration(float64(l.latency) * (1 + share*(2*r.Float64()-1))) }
}

// respondIn makes the broker take the next of the latencies for each Produce request.
func (sim *simulation) respondIn(latency func() time.Duration) {
	handleSimulated(sim, 0, func(r *simulatedRequest, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
		r.delay = latency() - roundTrip
		return sim.serveProduce(r, req, resp)
	})
}

// failures returns how many calls fail with a cluster that has the default settings.
func (l steadyLoad) failures(t *testing.T, call clusterCall, latency func() time.Duration) int {
	var failed atomic.Int32
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		sim.respondIn(latency)
		c := sim.connect("memory:0")
		mustCall(t, c, callFetch) // for the route
		begin := time.Now()

		var workers sync.WaitGroup
		for worker := range l.workers {
			workers.Go(func() {
				time.Sleep(l.start(worker))
				for time.Since(begin) < l.end() {
					if within(l.deadline, c, call) != nil {
						failed.Add(1)
					}
				}
			})
		}
		workers.Wait()
	})
	return int(failed.Load())
}

// failuresInOrder computes how many calls fail if each free place goes to the oldest call.
func (l steadyLoad) failuresInOrder(latency func() time.Duration) (failed int) {
	freeAt, nextCall := make([]time.Duration, defaultPlaces), make([]time.Duration, l.workers)
	for worker := range nextCall {
		nextCall[worker] = l.start(worker)
	}

	for ; nextCall[0] < l.end(); slices.Sort(nextCall) {
		deadline := nextCall[0] + l.deadline
		ends := max(nextCall[0], freeAt[0])
		if ends < deadline { // it is sent, and keeps its place until the response even if it gives up
			ends += latency()
			freeAt[0] = ends
			slices.Sort(freeAt)
		}
		if ends >= deadline {
			failed++
		}
		nextCall[0] = min(ends, deadline)
	}
	return failed
}

// In these loads, a call that is served in its turn ends in time, but most have less than the latency to spare.
var fittingLoads = []steadyLoad{
	{workers: 32, latency: 400 * time.Millisecond, deadline: time.Second},
	{workers: 32, latency: time.Second, deadline: 2500 * time.Millisecond},
	{workers: 64, latency: 220 * time.Millisecond, deadline: time.Second},
	{workers: 24, latency: 400 * time.Millisecond, deadline: time.Second},
	{workers: 32, latency: time.Second, deadline: 3 * time.Second},
	{workers: 32, latency: 300 * time.Millisecond, deadline: time.Second},
	{workers: 32, latency: 400 * time.Millisecond, deadline: 810 * time.Millisecond},
}

func TestLoadThatFitsItsDeadlinesFailsNoCall(t *testing.T) {
	for _, load := range fittingLoads {
		t.Run(load.String(), func(t *testing.T) {
			wantAtMost(t, "failed calls", load.failures(t, callProduce, load.latencies(0, 0)), 0)
		})
	}
}

// In the last of the fitting loads and in the added ones, serving in order fails calls too.
func TestVaryingLatencyFailsNoMoreCallsThanServingInOrder(t *testing.T) {
	loads := append(slices.Clone(fittingLoads),
		steadyLoad{workers: 32, latency: 400 * time.Millisecond, deadline: 700 * time.Millisecond},
		steadyLoad{workers: 64, latency: 220 * time.Millisecond, deadline: 880 * time.Millisecond})
	for _, load := range loads {
		t.Run(load.String(), func(t *testing.T) {
			forEachSeed(t, func(t *testing.T, seed uint64) {
				inOrder := load.failuresInOrder(load.latencies(0.1, seed))

				wantAtMost(t, "failed calls", load.failures(t, callProduce, load.latencies(0.1, seed)), inOrder)
			})
		})
	}
}

func TestOneSlowRequestFailsNoOtherCall(t *testing.T) {
	load := steadyLoad{workers: 64, latency: 220 * time.Millisecond, deadline: time.Second}
	for name, call := range map[string]clusterCall{"deadline": callProduce, "cancellation": withoutNotice(callProduce)} {
		t.Run(name, func(t *testing.T) {
			requests := 0
			latency := func() time.Duration {
				if requests++; requests == 100 {
					return load.deadline
				}
				return load.latency
			}

			wantAtMost(t, "failed calls", load.failures(t, call, latency), 1)
		})
	}
}

// The line grows slowly here, so the oldest call is always near the margin.
func TestSlightOverloadKeepsServingWithVaryingLatency(t *testing.T) {
	const capacity, seconds = 80, 20
	load := steadyLoad{latency: defaultPlaces * time.Second / capacity}
	for name, call := range map[string]clusterCall{"deadline": callProduce, "cancellation": withoutNotice(callProduce)} {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(t *testing.T, sim *simulation) {
				sim.respondIn(load.latencies(0.5, 0))

				got := offer(capacity*5/4, seconds, sim.connect("memory:0"), call)

				if want := capacity * seconds * 95 / 100; got < want {
					t.Errorf("%d calls succeeded, want at least %d", got, want)
				}
			})
		})
	}
}

// A throttle follows each response, so the line moves at half the speed that the latency suggests.
func TestSlightOverloadKeepsServingUnderThrottle(t *testing.T) {
	const capacity, seconds = 4, 200
	load := steadyLoad{latency: time.Second / capacity / 2}
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectLimited(1, false)
		sim.respondIn(load.latencies(0.5, 0))
		sim.update(func() { sim.throttle = load.latency })

		got := offer(capacity*5/4, seconds, c, callProduce)

		if want := capacity * seconds * 95 / 100; got < want {
			t.Errorf("%d calls succeeded, want at least %d", got, want)
		}
	})
}
