package traffic

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
)

// maxInFlight limits the records that are produced but not yet consumed to 60 ms of the load.
// On a slow machine, a client would otherwise outrun the broker until its requests time out, or
// send too few frames for a sample. Each such window takes at least a Produce and a Fetch call.
func maxInFlight(rate int) int { return rate * 60 / 1000 }

// minPercent is the share of its rate that a client must reach. One that falls behind sends
// larger frames than the load calls for.
const minPercent = 90

// A plan says what a client has to deliver.
type plan struct {
	records []record
	rate    int
}

// deliver runs a client until it has consumed each record that it was given, and returns the
// rate that it reached.
func deliver(ctx context.Context, c client, addr, group string, p plan) (reached float64, err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	produce, consumed := make(chan record, maxInFlight(p.rate)), make(chan string, maxInFlight(p.rate))
	ended := make(chan error, 1)
	go func() {
		ended <- c.run(ctx, job{addr: addr, group: group, produce: produce, consumed: consumed})
		close(consumed)
	}()

	reached, err = p.feed(produce, consumed)
	close(produce)

	select {
	case clientErr := <-ended:
		return reached, errors.Join(err, clientErr)
	case <-time.After(cluster.Patience):
		return reached, errors.Join(err, errors.New("the client does not stop"))
	}
}

// feed sends each record when it is due, or later if too many are in flight. It fails as soon
// as the client can no longer reach minPercent of the rate.
func (p plan) feed(produce chan<- record, consumed <-chan string) (reached float64, err error) {
	pending := inFlight{}
	send := func(r record) {
		pending[string(r.value)] = true
		produce <- r
	}

	// The first record arrives when the consumer has joined its group.
	send(p.records[0])
	if err := pending.reduceTo(0, consumed); err != nil {
		return 0, err
	}

	start, interval := time.Now(), time.Second/time.Duration(p.rate)
	timeLimit := time.Duration(len(p.records)) * interval * 100 / minPercent
	sent := 1
	for ; sent < len(p.records) && time.Since(start) <= timeLimit; sent++ {
		if err := pending.reduceTo(maxInFlight(p.rate)-1, consumed); err != nil {
			return 0, err
		}
		time.Sleep(time.Until(start.Add(time.Duration(sent) * interval)))
		send(p.records[sent])
	}
	if err := pending.reduceTo(0, consumed); err != nil {
		return 0, err
	}

	elapsed := time.Since(start)
	reached = float64(sent) / elapsed.Seconds()
	if elapsed > timeLimit {
		return 0, fmt.Errorf("reached %.0f, which is less than %d%% of the rate; record on an idle machine", reached, minPercent)
	}
	return reached, nil
}

// inFlight is the set of values that the consumer has yet to report.
type inFlight map[string]bool

// reduceTo removes consumed values until at most n remain.
func (f inFlight) reduceTo(n int, consumed <-chan string) error {
	for len(f) > n {
		select {
		case value, running := <-consumed:
			if !running {
				return fmt.Errorf("the client ended with %d in flight", len(f))
			}
			if !f[value] {
				return fmt.Errorf("consumed %.20q, which is not in flight", value)
			}
			delete(f, value)
		case <-time.After(cluster.Patience):
			return fmt.Errorf("timed out with %d in flight", len(f))
		}
	}
	return nil
}

func TestDeliverRequiresEveryRecordOnce(t *testing.T) {
	for name, test := range map[string]struct {
		copies map[int]int // by the index of a record; the default is 1
		limit  int         // the number of records after which the consumer stalls
		want   string
	}{
		"complete":  {limit: 50, want: "<nil>"},
		"lost":      {limit: 50, copies: map[int]int{7: 0}, want: "timed out with 1 in flight"},
		"duplicate": {limit: 50, copies: map[int]int{7: 2}, want: `consumed "7:`},
		"stalled":   {limit: 10, want: "timed out with 6 in flight"},
	} {
		echo := func(_ context.Context, j job) error {
			for i := range test.limit {
				r, more := <-j.produce
				if !more {
					break
				}
				copies, isFaulty := test.copies[i]
				if !isFaulty {
					copies = 1
				}
				for range copies {
					j.consumed <- string(r.value)
				}
			}
			for range j.produce {
			}
			return nil
		}

		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				p := plan{records: load(50), rate: 100}

				_, err := deliver(t.Context(), client{run: echo}, "", "", p)

				if !strings.HasPrefix(fmt.Sprint(err), test.want) {
					t.Errorf("deliver: got %v, want %s", err, test.want)
				}
			})
		})
	}
}

func TestDeliverRequiresMostOfTheRate(t *testing.T) {
	for name, test := range map[string]struct {
		capacity int // the records that the client handles in a second
		want     string
	}{
		"keeps up":     {capacity: 200, want: "<nil>"},
		"just enough":  {capacity: 91, want: "<nil>"},
		"just too few": {capacity: 89, want: "reached 89, which is less than 90%"},
		"far behind":   {capacity: 10, want: "reached 10, which is less than 90%"},
	} {
		echo := func(_ context.Context, j job) error {
			for r := range j.produce {
				time.Sleep(time.Second / time.Duration(test.capacity))
				j.consumed <- string(r.value)
			}
			return nil
		}

		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				p := plan{records: load(1000), rate: 100}

				_, err := deliver(t.Context(), client{run: echo}, "", "", p)

				if !strings.HasPrefix(fmt.Sprint(err), test.want) {
					t.Errorf("deliver: got %v, want %s", err, test.want)
				}
			})
		})
	}
}
