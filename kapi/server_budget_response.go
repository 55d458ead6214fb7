package kapi

import (
	"fmt"
	"sync"
	"sync/atomic"

	"github.com/kgen-go/kgen/kapi/internal/byname"
	"github.com/kgen-go/kgen/kapi/internal/rawbatch"
	"github.com/kgen-go/kgen/kapi/internal/respond"
	"github.com/kgen-go/kgen/kwire"
)

// This file bounds the responses that the server holds in its own memory until their clients have read them.
// They cannot wait for room: under Server.Lock that would stop every handler, and elsewhere a few slow readers
// would stop all consumers. So consumers get fewer records instead, as if they had asked for fewer.

const (
	// freeFetch is the bytes of records that any response may have. It also has its first batch, whatever the size.
	freeFetch = 1 << 20

	// minUnsent is how much unsent responses may hold even with a small budget, before the server refuses
	// those that it cannot make smaller.
	minUnsent = 2 * maxDefaultPool
)

type responsePool struct {
	limit     int64
	shortages atomic.Uint64 // counts the calls that have got less than they wanted

	mu   sync.Mutex
	used int64
}

// grant takes up to wanted bytes. It leaves half of the room, so that busy consumers end up with equal shares.
func (p *responsePool) grant(wanted int64) int64 {
	if wanted <= 0 {
		return 0
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	granted := min(wanted, max(0, p.limit-p.used)/2)
	if granted < wanted {
		p.shortages.Add(1)
	}
	p.used += granted
	return granted
}

// resize sets a share to the memory that its response really has, even beyond the limit. It fails only far beyond it.
func (p *responsePool) resize(held *int64, size int64) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	others, grows := p.used-*held, size > *held
	if grows && others+size > p.limit {
		p.shortages.Add(1)
	}
	if grows && others >= max(2*p.limit, minUnsent) {
		return fmt.Errorf("large response dropped, because unsent ones hold %d MiB; see Server.MemoryBudget", others>>20)
	}

	p.used, *held = others+size, size
	return nil
}

// giveBack returns a share, and sets it to 0.
func (p *responsePool) giveBack(held *int64) {
	if *held > 0 {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.used, *held = p.used-*held, 0
	}
}

// chargeResponse replaces the call's share for its response, now that the size is known.
func (call *serverCall) chargeResponse(out reply) error {
	size := out.size()
	call.noteOwnFetch(size)
	if out.parts != nil && call.conn.upstream == nil {
		size -= out.vector.Len() // the handler's data
	}
	if size <= largeFrame && call.charged.response == 0 {
		return nil
	}
	return call.budget().responses.resize(&call.charged.response, int64(max(0, size-largeFrame)))
}

// fitRecords returns a Fetch response with size bytes of records or, if there is no room to copy those, one with fewer.
func (call *serverCall) fitRecords(resp kwire.Message, size int64) kwire.Message {
	c := call.conn
	if size <= freeFetch || !c.copiesRecords() || c.isDetached() || c.upstream != nil { // a gateway has lowered MaxBytes
		return resp
	}

	call.charged.response = call.budget().responses.grant(size - freeFetch)
	if room := freeFetch + call.charged.response; room < size {
		return cutRecords(resp, room)
	}
	return resp
}

// cutRecords returns a copy of a Fetch response with the first batch, and the further ones that fit in room.
// Each partition keeps its earliest batches, so its consumer asks for the others next.
func cutRecords(resp kwire.Message, room int64) kwire.Message {
	resp, isFirst := byname.WithCopiedLists(resp, "Responses", "Partitions"), true
	respond.EachFetchResult(resp, func(r respond.FetchResult) {
		data, kept := *r.Records, 0
		for kept < len(data) {
			size := firstBatchSize(data[kept:])
			if int64(size) > room && !isFirst {
				break
			}
			kept, room, isFirst = kept+size, room-int64(size), false
		}
		*r.Records = data[:kept]
	})
	return resp
}

// firstBatchSize returns the size of the first batch in any format, or that of data if the batch is incomplete.
func firstBatchSize(data rawbatch.Batch) int {
	if len(data) < rawbatch.PosLeaderEpoch { // the length ends there
		return len(data)
	}
	return int(min(data.Size(), int64(len(data))))
}
