package overlap

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
)

func TestMakeRoomAwaitsOnlyWhatItMust(t *testing.T) {
	for name, test := range map[string]struct {
		sizes   []int
		done    int // of the oldest
		next    int
		awaited []int
	}{
		"empty":              {next: 1000},
		"fits_exactly":       {sizes: []int{30, 40}, next: 30},
		"one_byte_too_many":  {sizes: []int{30, 40}, next: 31, awaited: []int{30}},
		"needs_two":          {sizes: []int{30, 40, 5}, next: 56, awaited: []int{30, 40}},
		"too_large":          {sizes: []int{30, 40}, next: 101, awaited: []int{30, 40}},
		"done_needs_no_room": {sizes: []int{30, 40}, done: 1, next: 60},
		"sixteenth":          {sizes: slices.Repeat([]int{1}, 15), next: 1},
		"seventeenth":        {sizes: slices.Repeat([]int{1}, 16), next: 1, awaited: []int{1}},
	} {
		t.Run(name, func(t *testing.T) {
			var q Queue
			for i, size := range test.sizes {
				if r := q.Add(size, false); i < test.done {
					q.End(r)
				}
			}

			var awaited []int
			q.MakeRoom(test.next, 100, func(r *Request) { awaited = append(awaited, r.size) })

			if diff := cmp.Diff(test.awaited, awaited); diff != "" {
				t.Errorf("awaited sizes (-want +got):\n%s", diff)
			}
			if want := len(test.sizes) - test.done - len(awaited); len(q.requests) != want {
				t.Errorf("%d requests remain, want %d", len(q.requests), want)
			}
		})
	}
}

func TestQueueCountsRequestsUntilTheyEnd(t *testing.T) {
	var q Queue
	var got [][2]bool
	note := func() { got = append(got, [2]bool{q.IsBusy(), q.HasAcks0()}) }

	note()
	first := q.Add(1, false)
	note()
	second, third := q.Add(1, true), q.Add(1, false)
	for _, r := range []*Request{first, second, third} {
		q.End(r)
		note()
	}

	want := [][2]bool{{false, false}, {true, false}, {true, true}, {true, false}, {false, false}}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("IsBusy and HasAcks0 (-want +got):\n%s", diff)
	}
}

func TestWaitReturnsWhenTheLastRequestEnded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var q Queue
		first, last, started := q.Add(1, false), q.Add(1, false), time.Now()
		q.End(first)
		time.AfterFunc(time.Second, func() { q.End(last) })

		if endedAt := q.Wait(); endedAt.Sub(started) != time.Second || !last.IsDone() {
			t.Errorf("Wait() is %v after the start, want 1s", endedAt.Sub(started))
		}
		if q.Last() != nil || !q.Wait().IsZero() {
			t.Error("the queue is not empty afterward")
		}
	})
}
