package server_test

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
)

// A takeover is a producer with a connection to both nodes of a partition. Node 0 leads at first.
type takeover struct {
	*movingPartition
	links [2]*slowLink
}

// send posts batches to a node without a pause, and returns those that it has failed.
func (s takeover) send(node int, sequences ...int32) (failed []int32) {
	for _, sequence := range sequences {
		s.links[node].Post(sequencedFrame(sequence))
	}
	for _, sequence := range sequences {
		if <-s.links[node].codes != kerror.None {
			failed = append(failed, sequence)
		}
	}
	return failed
}

// In each case, a batch reaches the leader ahead of an earlier one. librdkafka would take
// its acknowledgment for that of the earlier one too, and Java would store the two out of order.
func TestBatchDoesNotOvertakeAfterATakeover(t *testing.T) {
	for name, test := range map[string]struct {
		hasOneServer bool
		flush        time.Duration
		early        func(takeover) (failed []int32) // ends with node 0 as the leader
		wantFailed   int32
		rest         []int32
	}{
		"leader returns while a batch is on its way": {
			hasOneServer: true,
			early: func(s takeover) []int32 {
				s.move()
				s.send(1, 1)
				s.move()
				return s.send(0, 3)
			},
			wantFailed: 3,
			rest:       []int32{2, 3},
		},
		"later batch is resent first": {
			hasOneServer: true,
			early: func(s takeover) []int32 {
				s.move()
				s.send(0, 1, 2)
				s.move()
				s.send(1, 1)
				return s.send(0, 2)
			},
			wantFailed: 2,
			rest:       []int32{1, 2, 3},
		},
		"leader returns before the other has stored anything": {
			early: func(s takeover) []int32 {
				s.move()
				s.send(0, 1, 2)
				s.move()
				return s.send(0, 2)
			},
			wantFailed: 2,
			rest:       []int32{1, 2, 3},
		},
		"gap behind a flush": {
			flush:      500 * time.Millisecond,
			early:      func(s takeover) []int32 { return s.send(0, 1, 3) },
			wantFailed: 3,
			rest:       []int32{2, 3},
		},
	} {
		RunInBubble(t, name, func(t *testing.T) {
			p := &movingPartition{flush: test.flush}
			if p.servers = [...]*kapi.Server{p.newServer(), p.newServer()}; test.hasOneServer {
				p.servers[1] = p.servers[0]
			}
			s := takeover{movingPartition: p}
			s.links[1], s.links[0] = p.dial(t, 1), p.dial(t, 0) // the leader's is the newer one
			s.send(0, 0)

			failed := test.early(s)
			s.send(0, test.rest...)

			if !slices.Equal(failed, []int32{test.wantFailed}) {
				t.Errorf("the leader has failed %v, want batch %d", failed, test.wantFailed)
			}
			if synctest.Wait(); !slices.Equal(p.stored, []int32{0, 1, 2, 3}) {
				t.Errorf("stored %v, want 0 to 3 in order", p.stored)
			}
		})
	}
}
