package server_test

import (
	"bytes"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kwire/records"
)

// A storedLog has batches of one record each. All partitions share it.
type storedLog struct {
	data      []byte
	batchSize int
}

func newStoredLog(batches, valueSize int) storedLog {
	batch := Must(records.Build(&records.BuilderOptions{MaxBytes: 64 << 20}, records.Record{Value: make([]byte, valueSize)}))
	data := bytes.Repeat(batch, batches)
	Must(records.SetOffsets(data, 0))
	return storedLog{data, len(batch)}
}

// fetchAll ignores MaxBytes, as a simple mock does.
func (l storedLog) fetchAll(_ *Header, req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
	for i, p := range req.Topics[0].Partitions {
		resp.Responses[0].Partitions[i].Records = l.data[int(p.FetchOffset)*l.batchSize:]
	}
	return nil
}

// The handlers wait for records together, and release the lock themselves meanwhile.
func TestCopiesUnderLockStayWithinTheBudget(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const consumers, pool = 10, 8 << 20
		log, s := newStoredLog(50, 100_000), &kapi.Server{Lock: new(sync.Mutex), MemoryBudget: 2 * pool}
		kapi.Handle(s, func(h *Header, req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
			s.Lock.Unlock()
			time.Sleep(time.Second)
			s.Lock.Lock()
			return log.fetchAll(h, req, resp)
		})
		var clients []*PipeClient
		for range consumers {
			c := NewPipeClient(t, s)
			c.Post(RequestFrameOf(BacklogFetch(0), 12))
			clients = append(clients, c)
		}
		start := time.Now()

		var sizes []int
		total := 0
		for _, c := range clients {
			size := ResponseSize(c)
			sizes, total = append(sizes, size), total+size
		}

		if total > pool+consumers*(1<<20+64<<10) || slices.Min(sizes) < 1_000_000 || slices.Max(sizes) < len(log.data) {
			t.Errorf("the responses have %d bytes, want a MiB each and %d more in all, and one complete", sizes, pool)
		}
		if waited := time.Since(start); waited != time.Second {
			t.Errorf("the responses have taken %v, want only the handler's second", waited)
		}
	})
}

func TestConsumerOfCutResponsesGetsEachRecordOnce(t *testing.T) {
	for name, log := range map[string]storedLog{
		"small batches":       newStoredLog(25, 100_000),
		"batches above a MiB": newStoredLog(2, 1_500_000),
	} {
		RunInBubble(t, name, func(t *testing.T) {
			s := &kapi.Server{Lock: new(sync.Mutex), MemoryBudget: 1}
			kapi.Handle(s, log.fetchAll)
			c, end := NewPipeClient(t, s), int64(len(log.data)/log.batchSize)

			for next := make([]int64, 3); slices.Min(next) < end; {
				resp, _ := c.Exchange(BacklogFetch(next...), 12)

				size := 0
				for i, p := range resp.(*kafka.FetchResponse).Responses[0].Partitions {
					if size += len(p.Records); p.Records == nil || len(p.Records)%log.batchSize != 0 {
						t.Fatalf("partition %d has null records or a partial batch", i)
					}
					for rec, err := range records.Iterate(p.Records, nil) {
						if err != nil || rec.Offset != next[i] {
							t.Fatalf("partition %d has the offset %d (%v), want %d", i, rec.Offset, err, next[i])
						}
						next[i]++
					}
				}
				if size == 0 || size > max(1<<20, log.batchSize) {
					t.Fatalf("a response has %d bytes of records, want a MiB or one batch", size)
				}
			}
		})
	}
}

func TestUnreadCopyIsDroppedOnlyForAnotherConsumer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		log, s := newStoredLog(50, 100_000), &kapi.Server{Lock: new(sync.Mutex), MemoryBudget: 16 << 20}
		logged := LogOf(s)
		kapi.Handle(s, log.fetchAll)
		stalled, healthy := NewPipeClient(t, s), NewPipeClient(t, s)
		fetch := func() int {
			resp, _ := healthy.Exchange(BacklogFetch(0), 12)
			return len(resp.(*kafka.FetchResponse).Responses[0].Partitions[0].Records)
		}

		stalled.Post(RequestFrameOf(BacklogFetch(0), 12))
		if time.Sleep(time.Minute); stalled.HasEnded() {
			t.Fatal("the stalled consumer is disconnected, although nobody lacks room")
		}
		before := fetch()
		time.Sleep(2 * time.Second)
		after := fetch()

		if before >= len(log.data) || after != len(log.data) || !stalled.HasEnded() {
			t.Errorf("the healthy consumer gets %d and then %d of %d bytes, want a part and then all", before, after, len(log.data))
		}
		logged.Want(t, "less than 1 MiB")
	})
}
