package server_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// A movingPartition has one log, and a leader that moves between two nodes.
type movingPartition struct {
	servers [2]*kapi.Server // may be the same
	flush   time.Duration   // if not 0, requests overlap

	mu      sync.Mutex
	dialed  int // the node of the next connection
	leader  int
	batches [][]byte
	stored  []int32 // their sequence numbers
}

type nodeKey struct{}

func (p *movingPartition) newServer() *kapi.Server {
	s := &kapi.Server{Log: func(error) {}}
	s.ConnContext = func(ctx context.Context, _ net.Conn) context.Context {
		p.mu.Lock()
		defer p.mu.Unlock()
		return context.WithValue(ctx, nodeKey{}, p.dialed)
	}
	kapi.Handle(s, func(_ *Header, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		resp.Brokers = listOfBrokers(len(p.servers))
		return nil
	})
	kapi.HandleContext(s, func(ctx context.Context, _ *Header, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
		p.mu.Lock()
		defer p.mu.Unlock()
		if ctx.Value(nodeKey{}) != p.leader {
			return kerror.NotLeaderOrFollower.Err()
		}
		OnlyResult(resp).BaseOffset = int64(len(p.stored))
		p.batches, p.stored = append(p.batches, req.TopicData[0].PartitionData[0].Records), append(p.stored, sequenceIn(req))
		if p.flush == 0 {
			return nil
		}
		return kapi.Later(func(error) error { time.Sleep(p.flush); return nil })
	})
	return s
}

// move lets the other node take over, as the manual says.
func (p *movingPartition) move() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.leader = 1 - p.leader
	for offset, batch := range p.batches {
		p.servers[p.leader].Restore("orders", kwire.UUID{}, 0, int64(offset), batch)
	}
}

// A slowLink is a connection on which requests and responses wait until the test lets them arrive.
type slowLink struct {
	*PipeClient
	onTheWay   []int32
	unanswered []int32
	codes      chan kerror.Code
}

func (p *movingPartition) dial(t *testing.T, node int) *slowLink {
	p.mu.Lock()
	p.dialed = node
	p.mu.Unlock()
	l := &slowLink{PipeClient: NewPipeClient(t, p.servers[node]), codes: make(chan kerror.Code, 10)}
	go func() {
		for code := kerror.None; code != ClosedCode; {
			code = l.ProduceCodes(1)[0]
			l.codes <- code
		}
	}()
	synctest.Wait()
	return l
}

// acknowledges sends a batch, and reports whether the node has acknowledged it.
func (l *slowLink) acknowledges(sequence int32) bool {
	l.Post(sequencedFrame(sequence))
	return <-l.codes == kerror.None
}

// A producer sends its second batch to the new leader before the first has failed at the former one.
func TestFirstBatchIsNotOvertakenWhenItsLeaderMoves(t *testing.T) {
	for name, test := range map[string]struct {
		isEmpty        bool // so a takeover restores nothing
		hasJustStarted bool // no client has asked the new leader for Metadata
		hasFailedBoth  bool // it did so on the same connection, before it took over; librdkafka can then resend the second first
	}{
		"log of another producer": {},
		"empty partition":         {isEmpty: true},
		"node has just started":   {hasJustStarted: true},
		"second is resent first":  {hasFailedBoth: true},
	} {
		RunInBubble(t, name, func(t *testing.T) {
			p := new(movingPartition)
			p.servers = [...]*kapi.Server{p.newServer(), p.newServer()}
			if !test.isEmpty {
				p.batches = append(p.batches, batchOfAnotherProducer())
			}
			former, leader := p.dial(t, 0), p.dial(t, 1)
			if !test.hasJustStarted {
				NewPipeClient(t, p.servers[1]).Exchange(kafka.NewMetadataRequest(), 12)
			}
			if test.hasFailedBoth && (leader.acknowledges(0) || leader.acknowledges(1)) {
				t.Fatal("a follower has acknowledged a batch")
			}
			p.move()

			got := []bool{leader.acknowledges(1), former.acknowledges(0), leader.acknowledges(0), leader.acknowledges(1)}

			if diff := cmp.Diff([]bool{false, false, true, true}, got); diff != "" {
				t.Errorf("acknowledgments (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff([]int32{0, 1}, p.stored); diff != "" {
				t.Errorf("stored batches (-want +got):\n%s", diff)
			}
		})
	}
}

// A javaProducer sends a new batch to the leader that it knows, even if another node has earlier ones.
// It resends a batch only when all earlier ones are acknowledged.
type javaProducer struct {
	leader int
	links  [2]*slowLink
	next   int32
	open   []int32 // not yet acknowledged
	failed []int32 // those of them that wait for a resend
}

func (j *javaProducer) send(end int32) {
	sequence := j.next
	switch {
	case len(j.failed) > 0 && slices.Min(j.failed) == j.open[0]:
		sequence, j.failed = j.open[0], without(j.failed, j.open[0])
	case len(j.failed) == 0 && j.next < end && (len(j.open) == 0 || j.next-j.open[0] < 5):
		j.open, j.next = append(j.open, j.next), j.next+1
	default:
		return
	}
	l := j.links[j.leader]
	l.onTheWay, l.unanswered = append(l.onTheWay, sequence), append(l.unanswered, sequence)
}

// receive takes the next response of a node, if there is one, and reports whether the connection has ended.
func (j *javaProducer) receive(node int) (isClosed bool) {
	l := j.links[node]
	if len(l.codes) == 0 {
		return false
	}
	switch <-l.codes {
	case ClosedCode:
		return true
	case kerror.None:
		j.open = without(j.open, l.unanswered[0])
	default:
		j.failed = append(j.failed, l.unanswered[0])
	}
	l.unanswered = l.unanswered[1:]
	return false
}

func without(sequences []int32, sequence int32) []int32 {
	return slices.DeleteFunc(sequences, func(s int32) bool { return s == sequence })
}

// The seed chooses the order of all events, so either node can be slower than any number of retries.
func TestOrderWhileLeadersMove(t *testing.T) {
	const batches, faultySteps, maxSteps = 30, 1000, 10_000
	for seed := range uint64(200) {
		RunInBubble(t, fmt.Sprint(seed), func(t *testing.T) {
			r, p := rand.New(rand.NewPCG(seed, 0)), &movingPartition{flush: time.Duration(seed%2) * 5 * time.Millisecond}
			if p.servers = [...]*kapi.Server{p.newServer(), p.newServer()}; seed%4 < 2 {
				p.servers[1] = p.servers[0]
			}
			j := &javaProducer{links: [...]*slowLink{p.dial(t, 0), p.dial(t, 1)}}
			links := slices.Clone(j.links[:]) // a request can still arrive on one that the producer has given up

			for step := 0; j.next < batches || len(j.open) > 0; step++ {
				if step == maxSteps {
					t.Fatalf("the producer is stuck at %v", j.open)
				}
				hasFaults := step < faultySteps
				switch event, node := r.IntN(100), r.IntN(2); {
				case event < 25:
					j.send(batches)
				case event < 50:
					l := j.links[node]
					if r.IntN(4) == 0 {
						l = links[r.IntN(len(links))]
					}
					if len(l.onTheWay) > 0 && j.next-l.onTheWay[0] <= 5 { // a node remembers five batches
						l.Post(sequencedFrame(l.onTheWay[0]))
						l.onTheWay = l.onTheWay[1:]
					}
				case event < 75:
					// A flush can outlast two takeovers here. A copy that waits for it may then be too old to recognize.
					if j.receive(node) || hasFaults && p.flush == 0 && r.IntN(30) == 0 {
						j.failed, j.links[node] = append(j.failed, j.links[node].unanswered...), p.dial(t, node)
						links = append(links, j.links[node])
					}
				case event < 88:
					j.leader = p.leader
				case event < 93:
					time.Sleep(time.Millisecond)
				case hasFaults:
					p.move()
				}
				synctest.Wait()
			}

			time.Sleep(time.Minute)
			if len(p.stored) != batches || !slices.IsSorted(p.stored) || len(slices.Compact(slices.Clone(p.stored))) != batches {
				t.Errorf("stored %v, want the first %d numbers", p.stored, batches)
			}
		})
	}
}
