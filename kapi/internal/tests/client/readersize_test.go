package client_test

import (
	"context"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kwire/records"
)

// serveSmallBatches gives l a backlog of 4 MB, with one record of 500 bytes in each batch. Like a broker
// that reads remote storage, l withholds the records of some responses before each one that has them.
func serveSmallBatches(l *fakeLeader, withheld int) {
	var log records.Log
	for range 7000 {
		Must(log.Append(batchOfValues(strings.Repeat("a", 500))))
	}
	fetches := 0
	onLeader(l, func(req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
		result := &resp.Responses[0].Partitions[0]
		result.HighWatermark = log.End()
		if fetches++; fetches%(withheld+1) == 0 {
			result.Records = log.From(req.Topics[0].Partitions[0].FetchOffset, int(req.MaxBytes))
		}
		return nil
	})
}

// scanInPeriods gives each Scan five seconds, and returns the number of records in the last 20 of 60 such periods.
func scanInPeriods(r *kapi.Reader) (count int) {
	const period = 5 * time.Second
	start, next := time.Now(), int64(0)
	for time.Since(start) < 60*period {
		ctx, cancel := context.WithTimeout(context.Background(), period)
		for record, err := range records.Scan(next, func(offset int64) ([]byte, error) { return r.Fetch(ctx, offset) }) {
			if err != nil {
				break
			}
			if next = record.Offset + 1; time.Since(start) > 40*period {
				count++
			}
		}
		<-ctx.Done()
		cancel()
	}
	return count
}

// The manual advises one cluster with two connections for many partitions on a slow link.
func TestEachReaderGetsAShareOfASlowLink(t *testing.T) {
	onHost(t, func(t *testing.T, h *host, l *fakeLeader) {
		serveSmallBatches(l, 0)
		config := (&slowLink{rate: 100_000}).config(h)
		config.MaxConnsPerBroker = 2
		c := Must(config.Connect(t.Context()))
		defer c.Close()

		counts := make([]int, 12)
		var readers sync.WaitGroup
		for i := range counts {
			readers.Go(func() { counts[i] = scanInPeriods(c.Reader("t", 0)) })
		}
		readers.Wait()

		const atLeast = 60 // a reader that has sunk to one batch for each call gets 20 to 40
		if slices.Min(counts) < atLeast {
			t.Errorf("the readers got %v records, want at least %d for each", counts, atLeast)
		}
	})
}

// If an empty response counted as a success, each would double the size again.
func TestReaderOfRemoteStorageShrinksOnASlowLink(t *testing.T) {
	onHost(t, func(t *testing.T, h *host, l *fakeLeader) {
		serveSmallBatches(l, 3)
		c := Must((&slowLink{rate: 100_000}).config(h).Connect(t.Context()))
		defer c.Close()

		err := within(30*time.Minute, c, func(ctx context.Context, c *kapi.Cluster) error {
			return readAll(ctx, c.Reader("t", 0), 7000, 5*time.Second)
		})

		WantError(t, err, nil)
	})
}

// Unlike Kafka, this server returns no batch that exceeds MaxBytes.
func TestReaderRecoversAfterStorageHasStalled(t *testing.T) {
	onHost(t, func(t *testing.T, h *host, l *fakeLeader) {
		batch, recovers := batchOfValues(strings.Repeat("a", 1000)), time.Now().Add(12*time.Second)
		on(l.network, func(_ int32, req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
			if time.Now().Before(recovers) {
				time.Sleep(400 * time.Millisecond)
			}
			result := &resp.Responses[0].Partitions[0]
			if result.HighWatermark = 1; len(batch) <= int(req.MaxBytes) {
				result.Records = batch
			}
			return nil
		})
		reader := h.connect(t, nil).Reader("t", 0)
		for time.Now().Before(recovers) {
			WantError(t, fetchWithin(300*time.Millisecond, reader), context.DeadlineExceeded)
		}

		data, err := reader.Fetch(t.Context(), 0)

		if len(data) != len(batch) || err != nil {
			t.Errorf("got %d bytes and %v, want the batch", len(data), err)
		}
	})
}
