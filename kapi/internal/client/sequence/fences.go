package sequence

import (
	"context"
	"slices"
	"sync"

	"github.com/kgen-go/kgen/kapi/internal/client/routes"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// This file keeps the batch of a failed Produce from landing behind later ones. The partition's next
// call continues the failed call's series in a new epoch, on whichever connection it gets. Once the
// broker has that batch, it rejects the old epoch.

// A fence is the series of a failed call, in its next epoch.
type fence struct {
	series  *series
	topicID kwire.UUID // in the cluster that gave out its producer ID
}

// Fences holds the fences that no call has taken yet. It is safe for concurrent use.
type Fences struct {
	mu         sync.Mutex
	partitions map[routes.Key][]fence
}

func (fs *Fences) add(key routes.Key, f fence) {
	fs.mu.Lock()
	defer fs.mu.Unlock()
	if fs.partitions == nil || len(fs.partitions) > routes.MaxRoutes {
		fs.partitions = map[routes.Key][]fence{}
	}
	fs.partitions[key] = append(fs.partitions[key], f)
}

// take returns the newest fence of a partition, which is the likeliest to be the caller's own.
func (fs *Fences) take(key routes.Key) (f fence, found bool) {
	fs.mu.Lock()
	defer fs.mu.Unlock()

	list := fs.partitions[key]
	last := len(list) - 1
	if last < 0 {
		return fence{}, false
	}
	f = list[last]
	if fs.partitions[key] = slices.Delete(list, last, last+1); last == 0 {
		delete(fs.partitions, key)
	}
	return f, true
}

// takeFence returns the series of a failed call if conn may use it, or nil.
func (c *Call) takeFence(ctx context.Context, conn Conn) (*series, error) {
	f, found := c.fences.take(c.key)
	if !found || f.series.owner == conn.Producers() {
		return f.series, nil
	}

	isSameCluster, err := c.hasTopic(ctx, conn, f.topicID)
	if err != nil {
		c.fences.add(c.key, f)
		return nil, err
	}
	if !isSameCluster {
		f.series.giveBack()
		return nil, nil
	}
	return f.series, nil
}

// refusesFence reports whether a code rejects the first batch of a new epoch because of its numbers. Kafka
// accepts such a batch, but other servers may have forgotten the ID, or allow only the epoch that they gave out.
func refusesFence(code kerror.Code) bool {
	switch code {
	case kerror.UnknownProducerId, kerror.OutOfOrderSequenceNumber, kerror.ProducerFenced, kerror.UnknownLeaderEpoch:
		return true
	case kerror.InvalidProducerEpoch: // if the broker has a later epoch instead, it rejects the failed batch anyway
		return true
	}
	return false
}
