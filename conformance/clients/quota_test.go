package clients

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

// Six readers catch up under one quota. Each backlog is nearly all that the broker returns at once, so the
// last reader's turn comes long after its Patience. Both are a tenth of the default, to save time.
func testReadersUnderQuota(t *testing.T, addr string) {
	const topic, clientID, readers, count = "limited", "limited", 6, 45
	admin := connect(t.Context(), t, addr)
	limit := kafka.NewAlterClientQuotasRequest()
	entry := kwire.Add(&limit.Entries)
	entry.Entity = []kafka.AlterClientQuotasRequestEntityData{{EntityType: "client-id", EntityName: kwire.StringOf(clientID)}}
	entry.Ops = []kafka.AlterClientQuotasRequestOpData{{Key: "consumer_byte_rate", Value: 512 << 10}}
	if _, err := kapi.Ask(t.Context(), admin, limit); err != nil {
		t.Fatal(err)
	}
	createTopic(t, admin, topic, nil) // a broker that knows the topic knows the quota too
	fill(t, admin, topic, count, 10<<10)

	var emptied atomic.Int32
	config := kapi.Config{Addrs: []string{addr}, ClientID: clientID}
	config.Observe = func(_ context.Context, s kapi.RequestStats) {
		if s.Throttle > 0 {
			emptied.Add(1)
		}
	}
	c, err := config.Connect(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	c.Patience = 3 * time.Second

	var reads sync.WaitGroup
	for i := range readers {
		reads.Go(func() {
			if got, err := read(t, c, topic); got != count || err != nil {
				t.Errorf("reader %d got %d of %d records, and the error %v", i, got, count, err)
			}
		})
	}
	reads.Wait()

	if emptied.Load() == 0 {
		t.Error("the quota has held back no response")
	}
	t.Logf("the quota has emptied %d responses", emptied.Load())
}
