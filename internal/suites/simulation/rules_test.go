package simulation

import (
	"os"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/kgen-go/kgen/kerror"
)

// This file gives the rules made-up histories, because no passing seed shows that a rule excuses too much.

func brokenRules(h history, c *call) (rules []string) {
	w := &world{history: h}
	w.checkErrors([]*call{c})
	for _, v := range w.violations {
		rules = append(rules, v.rule)
	}
	return rules
}

func TestOnlyALostBatchExcusesALateGap(t *testing.T) {
	const s = time.Second
	unexcused := []string{"error without a fault"}
	for name, test := range map[string]struct {
		fault   string          // at 10s
		removed []time.Duration // each copy of batch 7, the last that was acknowledged
		failed  int
		want    []string
	}{
		"the batch before is lost":   {fault: "unclean election", removed: []time.Duration{10 * s}, failed: 8},
		"it is still there":          {fault: "unclean election", removed: []time.Duration{never}, failed: 8, want: unexcused},
		"it has been restored":       {fault: "unclean election", removed: []time.Duration{10 * s, never}, failed: 8, want: unexcused},
		"the producer has passed it": {fault: "unclean election", removed: []time.Duration{10 * s}, failed: 13, want: unexcused},
		"its topic is gone":          {fault: "recreate", removed: []time.Duration{10 * s}, failed: 8, want: unexcused},
	} {
		t.Run(name, func(t *testing.T) {
			producer := &actor{name: "pipeliner", timeout: time.Hour}
			h := history{
				calls: []*call{{actor: producer, op: "send", id: batchID(producer.name, 7), number: 7, end: 5 * s}},
				blows: []*blow{{kind: test.fault, start: 10 * s, end: 10 * s}},
			}
			for _, removed := range test.removed {
				h.entries = append(h.entries, &entry{id: batchID(producer.name, 7), removed: removed})
			}
			failure := &call{
				actor: producer,
				op:    "pipeline",
				id:    batchID(producer.name, test.failed),
				start: 70 * s,
				end:   71 * s,
				err:   kerror.OutOfOrderSequenceNumber.Err(),
			}

			got := brokenRules(h, failure)

			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("broken rules (-want +got):\n%s", diff)
			}
		})
	}
}

func TestOnlyAResentBatchExcusesAGapInARecreatedTopic(t *testing.T) {
	const s = time.Second
	unexcused := []string{"fatal code"}
	for name, test := range map[string]struct {
		removed time.Duration // batch 7, which was acknowledged at 5s; the topic is recreated at 10s
		latest  int           // the last batch that was stored
		stored  time.Duration
		gone    time.Duration // when that batch was removed, if ever
		otherID int64         // its producer ID, if it has another
		failed  int
		want    []string
	}{
		"the new topic has an earlier batch": {removed: 10 * s, latest: 6, stored: 12 * s, failed: 8},
		"it has no batch":                    {removed: 10 * s, latest: 6, stored: 8 * s, failed: 8, want: unexcused},
		"it has the batch before":            {removed: 10 * s, latest: 7, stored: 12 * s, failed: 8, want: unexcused},
		"something else has removed that":    {removed: 11 * s, latest: 6, stored: 12 * s, failed: 8, want: unexcused},
		"another batch fails":                {removed: 10 * s, latest: 6, stored: 12 * s, failed: 7, want: unexcused},
		"the earlier batch is gone too":      {removed: 10 * s, latest: 6, stored: 12 * s, gone: 15 * s, failed: 8, want: unexcused},
		"it has another producer ID":         {removed: 10 * s, latest: 6, stored: 12 * s, otherID: 2, failed: 8, want: unexcused},
	} {
		t.Run(name, func(t *testing.T) {
			producer := &actor{name: "pipeliner", timeout: time.Hour}
			h := history{
				calls: []*call{{actor: producer, op: "send", id: batchID(producer.name, 7), number: 7, end: 5 * s}},
				blows: []*blow{{kind: "recreate", start: 10 * s, end: 10 * s}},
				entries: []*entry{
					{id: batchID(producer.name, 7), stored: 5 * s, removed: test.removed},
					{id: batchID(producer.name, test.latest), stored: test.stored, removed: never},
				},
			}
			h.entries[1].ProducerID = test.otherID
			if test.gone != 0 {
				h.entries[1].removed = test.gone
			}
			failure := &call{
				actor: producer,
				op:    "pipeline",
				id:    batchID(producer.name, test.failed),
				start: 20 * s,
				end:   21 * s,
				err:   kerror.OutOfOrderSequenceNumber.Err(),
			}

			got := brokenRules(h, failure)

			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("broken rules (-want +got):\n%s", diff)
			}
		})
	}
}

func TestOnlyASecondTimeoutExcusesGivingUp(t *testing.T) {
	const s = time.Second
	silence := func(at time.Duration) *blow { return &blow{kind: "silence", start: at, end: at, lingers: true} }
	unexcused := []string{"gave up after a short fault"}
	for name, test := range map[string]struct {
		blows []*blow
		want  []string
	}{
		"a silence after the first timeout": {blows: []*blow{silence(0), silence(41 * s)}},
		"two silences before it":            {blows: []*blow{silence(0), silence(39 * s)}, want: unexcused},
		"one silence after a mere delay":    {blows: []*blow{{kind: "throttle", end: 45 * s}, silence(41 * s)}, want: unexcused},
	} {
		t.Run(name, func(t *testing.T) {
			failure := &call{
				actor: &actor{timeout: time.Hour},
				op:    "Produce",
				start: 10 * s,
				end:   72 * s,
				err:   os.ErrDeadlineExceeded,
			}

			got := brokenRules(history{blows: test.blows}, failure)

			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("broken rules (-want +got):\n%s", diff)
			}
		})
	}
}
