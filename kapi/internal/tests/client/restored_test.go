package client_test

import (
	"testing"
	"time"

	"github.com/kgen-go/kgen/kwire/records"
)

// The backup has one record. The reader is at offset 3 and epoch 5, and the restored cluster passes that offset in epoch 3.
func TestReaderNoticesRestoredCluster(t *testing.T) {
	for name, test := range map[string]struct {
		epoch int32
		wait  time.Duration
	}{
		"lower epoch":         {epoch: 3, wait: time.Hour}, // only an old route yields to it
		"epoch has caught up": {epoch: 5},
	} {
		t.Run(name, func(t *testing.T) {
			onHost(t, func(t *testing.T, h *host, l *fakeLeader) {
				l.add("a")
				l.update(func() { l.epoch = 5 })
				l.add("b c")
				r := h.connect(t, nil).Reader("t", 0)
				wantScan(t, r, 0, "a b c")

				l.update(func() { l.batches, l.epoch = l.batches[:1], 3 })
				l.add("x y z")
				l.update(func() { l.epoch = test.epoch })
				time.Sleep(test.wait)

				wantLostPosition(t, r, 3, "as after a restore from a backup")
			})
		})
	}
}

// A server at epoch 1 stores batches as they arrive. The first is a copy from a cluster at epoch 7.
func TestReaderContinuesAfterCopiedBatch(t *testing.T) {
	for name, next := range map[string]int32{"batch of a producer": records.NoLeaderEpoch, "older copy": 6} {
		t.Run(name, func(t *testing.T) {
			l := newFakeLeader()
			l.epoch = 1
			l.add("copy next")
			l.batches[0].LeaderEpoch, l.batches[1].LeaderEpoch = 7, next

			wantScan(t, l.connect(t, 0).Reader("t", 0), 0, "copy next")
		})
	}
}
