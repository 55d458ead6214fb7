package sequence

import (
	"context"
	"errors"
	"math"
	"sync"
	"time"

	"github.com/kgen-go/kgen/kapi/internal/client/gravest"
	"github.com/kgen-go/kgen/kapi/internal/client/routes"
	"github.com/kgen-go/kgen/kapi/internal/shared/fault"
	"github.com/kgen-go/kgen/kapi/internal/shared/rawbatch"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// unnumbered marks a batch that has no producer.
var unnumbered = rawbatch.Numbers{ProducerID: -1, Epoch: -1, Sequence: -1}

// A series numbers one producer's batches for one partition.
type series struct {
	next rawbatch.Numbers

	first     *rawbatch.Numbers // shared by the series of the ID; the mutex of owner guards it
	owner     *Producers
	partition *partitionSeries
}

// Producers holds the producer IDs that were obtained on one connection, and their series. The nth
// series of each partition has the nth ID, so a connection needs only as many IDs as one partition
// has concurrent calls.
//
// Another connection, even to the same address, may lead to another cluster. That cluster gives the
// same IDs to other clients, and would drop new batches as duplicates of theirs.
type Producers struct {
	mu         sync.Mutex
	first      []*rawbatch.Numbers // of each ID, in its latest epoch
	partitions map[routes.Key]*partitionSeries
	refusedAt  time.Time // when the broker last refused to give out an ID

	shownIDs sync.Map // of the cluster and its topics; see samecluster.go
}

// A partitionSeries holds the series of one partition. The mutex of its Producers guards it.
type partitionSeries struct {
	idle    []*series
	started int
}

// refusalPause is how long a connection requests no ID after the broker has refused one.
const refusalPause = time.Minute

// borrowSeries returns an unused series for a partition, and requests another ID if it needs one.
// It returns nil and no error if the broker has no idempotent producers, or does not allow this
// client to be one.
func borrowSeries(ctx context.Context, conn Conn, key routes.Key) (*series, error) {
	p := conn.Producers()
	for {
		if s, needsID := p.take(key); !needsID {
			return s, nil
		}

		switch resp, err := conn.InitProducerID(ctx); {
		case errors.Is(err, kwire.ErrUnsupportedVersion):
			p.recordRefusal()
		case err != nil:
			return nil, fault.Mark(err, fault.ErrNotSent) // whatever became of this request, the batch was not sent
		case resp.ErrorCode == kerror.ClusterAuthorizationFailed, resp.ErrorCode == kerror.UnsupportedVersion:
			p.recordRefusal()
		case resp.ErrorCode != kerror.None:
			return nil, gravest.In(resp)
		case resp.ProducerId < 0:
			p.recordRefusal()
		default:
			p.add(rawbatch.Numbers{ProducerID: resp.ProducerId, Epoch: resp.ProducerEpoch})
		}
	}
}

// take returns an unused series. If there is none, it reports whether to request another ID.
func (p *Producers) take(key routes.Key) (s *series, needsID bool) {
	p.mu.Lock()
	defer p.mu.Unlock()

	if p.partitions == nil || len(p.partitions) > routes.MaxRoutes {
		p.partitions = map[routes.Key]*partitionSeries{}
		p.first = nil // a series must not start twice
	}
	partition := p.partitions[key]
	if partition == nil {
		partition = new(partitionSeries)
		p.partitions[key] = partition
	}

	switch last := len(partition.idle) - 1; {
	case last >= 0:
		s, partition.idle = partition.idle[last], partition.idle[:last]
	case partition.started < len(p.first):
		first := p.first[partition.started]
		s = &series{next: *first, first: first, owner: p, partition: partition}
		partition.started++
	default:
		needsID = time.Since(p.refusedAt) > refusalPause
	}
	return s, needsID
}

func (p *Producers) add(first rawbatch.Numbers) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.first = append(p.first, &first)
}

func (p *Producers) recordRefusal() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.refusedAt = time.Now()
}

// advance gives s back after the broker has stored a batch of count records.
func (s *series) advance(count int32) {
	s.next.Sequence = (s.next.Sequence + count) & math.MaxInt32
	s.giveBack()
}

// raiseEpoch starts a new epoch, which is valid whether or not the broker has the last batch. It
// catches up with the other partitions, because some brokers accept only an ID's latest epoch. It
// reports false if the epochs have run out.
func (s *series) raiseEpoch() bool {
	if s.next.Epoch == math.MaxInt16 {
		return false
	}

	s.owner.mu.Lock()
	defer s.owner.mu.Unlock()
	s.first.Epoch = max(s.first.Epoch, s.next.Epoch+1)
	s.next = *s.first
	return true
}

// giveBack makes s available to later calls, unless it has used half of its epochs. The rest are
// for fences, each of which needs a new one.
func (s *series) giveBack() {
	if s.next.Epoch > math.MaxInt16/2 {
		return
	}

	s.owner.mu.Lock()
	defer s.owner.mu.Unlock()
	s.partition.idle = append(s.partition.idle, s)
}
