package order

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"math"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/kapi/internal/shared/produced"
	"github.com/kgen-go/kgen/kapi/internal/shared/rawbatch"
	"github.com/kgen-go/kgen/kapi/internal/tests/batches"
)

// A scene is a table with a producer that writes to one partition.
type scene struct{ resendTable }

var source = batchSource{producer: 7}

// at returns the ID of a batch with one record.
func at(epoch int16, sequence int32) batchID {
	return batchID{epoch: epoch, start: sequence, end: sequence + 1}
}

// batchSize is that of the batches from firstOf.
var batchSize = int64(len(batches.One(0, -1, "pear")))

// firstOf returns the ID of a producer's first batch, whose value has four bytes.
func firstOf(timestamp uint64, value string) batchID {
	data := batches.One(0, -1, value)
	binary.BigEndian.PutUint64(data[27:], timestamp)
	binary.BigEndian.PutUint64(data[35:], timestamp)
	binary.BigEndian.PutUint32(data[17:], crc32.Checksum(data[21:], crc32.MakeTable(crc32.Castagnoli)))
	return batchID{end: 1, digest: rawbatch.Batch(data[:rawbatch.HeaderSize]).Digest()}
}

// connect accepts connections up to the given number.
func (s *scene) connect(conn uint64) {
	for s.accepted.Load() < conn {
		s.newConn()
	}
}

// start returns what happens to a batch that cannot wait.
func (s *scene) start(conn uint64, batches ...arrivedBatch) (string, []arrivedBatch) {
	s.connect(conn)
	if s.tryStart(conn, batches) {
		return "new", batches
	}

	verdicts, canceled := verdictMap{}, make(chan struct{})
	close(canceled)
	switch err := s.resendTable.start(conn, batches, verdicts, canceled); {
	case err != nil:
		return "superseded", batches
	case !verdicts.has(source.partition):
		return "admitted", batches
	}
	v := verdicts[source.partition]
	return map[verdictReason]string{reasonResent: fmt.Sprint("resent ", v.receipt), reasonOvertakes: "overtakes", reasonStillRunning: "running"}[v.reason], batches
}

// run starts a batch, and leaves it with a handler.
func (s *scene) run(conn uint64, id batchID) []arrivedBatch {
	_, batches := s.start(conn, arrivedBatch{batchSource: source, batchID: id})
	return batches
}

func (s *scene) fail(conn uint64, id batchID) { s.finish(conn, s.run(conn, id)) }

// store acknowledges batches, each at 100 above its sequence number.
func (s *scene) store(conn uint64, ids ...batchID) {
	for _, id := range ids {
		s.acknowledge(conn, s.run(conn, id), 100+int64(id.start))
	}
}

func (s *scene) acknowledge(conn uint64, batches []arrivedBatch, offset int64) {
	batches[0].outcome = batchOutcome{isAcknowledged: true, hasReceipt: true, receipt: receipt{offset, 9}}
	s.finish(conn, batches)
}

func TestFateOfABatch(t *testing.T) {
	const last = math.MaxInt32
	all := func(produced.Hash) bool { return true }
	one := func(s *scene) { s.store(2, at(0, 0)) }
	pear := func(s *scene) { s.store(2, firstOf(1000, "pear")) }
	six := func(s *scene) { s.store(2, at(0, 0), at(0, 1), at(0, 2), at(0, 3), at(0, 4), at(0, 5)) }
	running := func(s *scene) { s.run(2, at(0, 0)) }
	nextEpoch := func(s *scene) { s.connect(3); s.store(2, at(1, 0)) }
	restored := func(s *scene) { s.store(2, at(0, 0)); s.restore(source, at(0, 5), 50) }
	reissued := func(s *scene) {
		s.restore(source, at(0, 0), 50)
		s.restore(source, at(0, 1), 51)
		s.connect(1)
		s.noteIssued(producerEpoch{7, 0}, false)
	}
	appendTimes := func(s *scene, n int32) { // the handler changes each batch, and restores it before the acknowledgment
		for i := range n {
			running, changed := s.run(2, at(0, i)), at(0, i)
			changed.digest = firstOf(2000, "pear").digest
			s.restore(source, changed, 100+int64(i))
			s.acknowledge(2, running, 100+int64(i))
		}
	}
	wentBack := func(s *scene) { s.store(1, at(0, 500)); s.store(2, at(0, 0)) }
	mixed := func(s *scene) { s.noteIssued(producerEpoch{7, 0}, false); wentBack(s) }
	issued := func(second producerEpoch, isRenewal bool) func(*scene) {
		return func(s *scene) { one(s); s.noteIssued(producerEpoch{7, 0}, false); s.noteIssued(second, isRenewal) }
	}

	for name, test := range map[string]struct {
		before func(*scene)
		conn   uint64
		batch  batchID
		want   string
	}{
		"first":               {func(*scene) {}, 1, at(3, 50), "new"},
		"next":                {one, 2, at(0, 1), "new"},
		"next_on_a_new_conn":  {one, 3, at(0, 1), "new"},
		"next_on_an_old_conn": {one, 1, at(0, 1), "new"},
		"next_after_the_wrap": {func(s *scene) { s.store(2, at(0, last)) }, 3, at(0, 0), "new"},

		"resent":                 {one, 2, at(0, 0), "resent {100 9}"},
		"resent_on_an_old_conn":  {one, 1, at(0, 0), "resent {100 9}"},
		"other_time":             {pear, 3, firstOf(1<<40, "pear"), "resent {100 9}"},
		"other_value":            {pear, 3, firstOf(1000, "plum"), "new"},
		"other_time_and_value":   {pear, 3, firstOf(1<<40, "plum"), "new"},
		"other_time_random_IDs":  {func(s *scene) { s.noteIssued(producerEpoch{maxCounted, 0}, false); pear(s) }, 3, firstOf(2000, "pear"), "resent {100 9}"},
		"other_time_counted_IDs": {func(s *scene) { s.noteIssued(producerEpoch{1, 0}, false); pear(s) }, 3, firstOf(2000, "pear"), "new"},
		"same_time_counted_IDs":  {func(s *scene) { s.noteIssued(producerEpoch{1, 0}, false); pear(s) }, 3, firstOf(1000, "pear"), "resent {100 9}"},
		"other_length":           {one, 2, batchID{end: 2}, "new"},
		"fifth_last":             {six, 2, at(0, 1), "resent {101 9}"},
		"sixth_last":             {six, 2, at(0, 0), "new"},
		"sixth_last_old_conn":    {six, 1, at(0, 0), "superseded"},
		"failed":                 {func(s *scene) { s.fail(2, at(0, 0)) }, 3, at(0, 0), "new"},
		"resend_keeps_receipt":   {func(s *scene) { one(s); s.acknowledge(2, s.run(2, at(0, 0)), 5) }, 2, at(0, 0), "resent {100 9}"},

		"gap":                        {one, 2, at(0, 2), "overtakes"},
		"gap_on_a_new_conn":          {one, 3, at(0, 2), "overtakes"},
		"gap_on_an_old_conn":         {one, 1, at(0, 2), "overtakes"},
		"gap_again":                  {func(s *scene) { one(s); s.fail(3, at(0, 2)) }, 3, at(0, 2), "new"},
		"gap_after_another_failure":  {func(s *scene) { one(s); s.fail(3, at(0, 2)); s.fail(2, at(0, 1)) }, 3, at(0, 2), "overtakes"},
		"gap_after_another_receipt":  {func(s *scene) { one(s); s.fail(3, at(0, 3)); s.store(2, at(0, 1)) }, 3, at(0, 3), "overtakes"},
		"gap_again_after_a_restore":  {func(s *scene) { one(s); s.fail(2, at(0, 3)); s.restore(source, at(0, 1), 200) }, 2, at(0, 3), "overtakes"},
		"gap_again_after_a_takeover": {func(s *scene) { one(s); s.fail(2, at(0, 2)); s.restore(source, at(0, 0), 100) }, 2, at(0, 2), "overtakes"},
		"gap_of_the_other_owner": {func(s *scene) {
			s.noteIssued(producerEpoch{7, 0}, false)
			one(s)
			s.fail(1, at(0, 500))
			s.store(2, at(0, 1))
		}, 1, at(0, 500), "new"},
		"gap_after_a_resend":        {func(s *scene) { one(s); s.fail(2, at(0, 1)); s.store(2, at(0, 0)) }, 2, at(0, 2), "overtakes"},
		"gap_after_a_running_one":   {running, 2, at(0, 2), "running"},
		"gap_behind_a_running_one":  {func(s *scene) { one(s); s.fail(3, at(0, 1)); s.run(2, at(0, 1)) }, 2, at(0, 2), "new"},
		"new_epoch_from_0":          {one, 3, at(1, 0), "new"},
		"new_epoch_from_1":          {one, 3, at(1, 1), "overtakes"},
		"new_epoch_on_an_old_conn":  {one, 1, at(1, 0), "new"},
		"new_epoch_behind_running":  {running, 2, at(1, 0), "new"},
		"old_epoch_behind_running":  {func(s *scene) { s.run(2, at(1, 0)) }, 2, at(0, 4), "running"},
		"old_epoch_on_the_same":     {nextEpoch, 2, at(0, 4), "new"},
		"old_epoch_on_a_fenced":     {nextEpoch, 3, at(0, 4), "superseded"},
		"old_epoch_on_a_later_conn": {nextEpoch, 4, at(0, 4), "new"},
		"fence_moves_with_epoch":    {func(s *scene) { one(s); nextEpoch(s) }, 3, at(0, 4), "superseded"},
		"fence_stays_in_an_epoch":   {func(s *scene) { nextEpoch(s); s.connect(4); s.store(2, at(1, 1)) }, 4, at(0, 4), "new"},

		"behind_a_running_one":   {running, 2, at(0, 1), "new"},
		"copy_of_a_running_one":  {running, 2, at(0, 0), "running"},
		"running_on_another":     {running, 3, at(0, 1), "running"},
		"one_of_two_has_ended":   {func(s *scene) { b := s.run(2, at(0, 0)); s.run(2, at(0, 1)); s.finish(2, b) }, 3, at(0, 1), "running"},
		"refused_is_not_running": {func(s *scene) { one(s); s.run(3, at(0, 2)) }, 4, at(0, 1), "new"},

		"restored":                 {restored, 3, at(0, 5), "resent {50 -1}"},
		"stuck_before_a_restore":   {restored, 2, at(0, 3), "superseded"},
		"gap_after_a_restore":      {restored, 2, at(0, 7), "overtakes"},
		"next_after_a_restore":     {restored, 2, at(0, 6), "new"},
		"restored_twice":           {func(s *scene) { six(s); s.restore(source, at(0, 5), 50) }, 2, at(0, 1), "resent {101 9}"},
		"restored_late":            {func(s *scene) { six(s); s.restore(source, at(0, 3), 103) }, 3, at(0, 6), "new"},
		"restored_while_more_run":  {func(s *scene) { s.run(2, at(0, 0)); s.run(2, at(0, 1)); s.restore(source, at(0, 0), 50) }, 2, at(0, 2), "new"},
		"restored_with_a_new_time": {func(s *scene) { appendTimes(s, 5) }, 3, at(0, 0), "resent {100 9}"},
		"restored_in_its_handler":  {func(s *scene) { b := s.run(2, at(0, 0)); s.restore(source, at(0, 0), 50); s.acknowledge(2, b, 60) }, 2, at(0, 0), "resent {60 9}"},
		"truncated_at_it":          {func(s *scene) { one(s); s.forget(100, all) }, 2, at(0, 0), "new"},
		"truncated_behind_it":      {func(s *scene) { one(s); s.forget(101, all) }, 2, at(0, 0), "resent {100 9}"},
		"truncated_elsewhere":      {func(s *scene) { one(s); s.forget(0, func(produced.Hash) bool { return false }) }, 2, at(0, 0), "resent {100 9}"},
		"deleted_without_offset":   {func(s *scene) { s.restore(source, at(0, 0), -1); s.forget(0, all) }, 2, at(0, 0), "new"},
		"new_owner_of_an_ID":       {reissued, 2, at(0, 0), "new"},
		"new_owner_resends":        {func(s *scene) { reissued(s); s.store(2, at(0, 0)) }, 3, at(0, 0), "resent {100 9}"},
		"old_owner_resends":        {reissued, 2, at(0, 1), "resent {51 -1}"},
		"issued_before_a_restore": {func(s *scene) {
			s.connect(1)
			s.noteIssued(producerEpoch{7, 0}, false)
			s.restore(source, at(0, 0), 50)
		}, 2, at(0, 0), "resent {50 -1}"},
		"two_owners_go_on":          {mixed, 1, at(0, 501), "new"},
		"random_ID_has_one_owner":   {wentBack, 1, at(0, 501), "overtakes"},
		"one_of_two_owners_resends": {mixed, 3, at(0, 500), "resent {600 9}"},
		"ID_is_issued_twice":        {issued(producerEpoch{7, 0}, false), 2, at(0, 0), "new"},
		"ID_is_renewed":             {issued(producerEpoch{7, 0}, true), 2, at(0, 0), "resent {100 9}"},
		"ID_gets_another_epoch":     {issued(producerEpoch{7, 1}, false), 2, at(0, 0), "resent {100 9}"},
	} {
		t.Run(name, func(t *testing.T) {
			s := new(scene)
			test.before(s)

			if got, _ := s.start(test.conn, arrivedBatch{batchSource: source, batchID: test.batch, size: batchSize}); got != test.want {
				t.Errorf("the batch is %q, want %q", got, test.want)
			}
		})
	}
}

func TestReceiptDoesNotCoverOtherData(t *testing.T) {
	s := new(scene)
	s.store(1, at(0, 0))

	if got, _ := s.start(1, arrivedBatch{batchSource: source, batchID: at(0, 0), hasCompany: true}); got != "admitted" {
		t.Errorf("the batch is %q, want it to reach the handler", got)
	}
}

func TestReceiptDoesNotReplaceARefusal(t *testing.T) {
	s, verdicts := new(scene), verdictMap{source.partition: {reason: reasonOvertakes}}
	s.store(1, at(0, 0))

	err := s.resendTable.start(1, []arrivedBatch{{batchSource: source, batchID: at(0, 0)}}, verdicts, nil)

	if got := verdicts[source.partition]; got.reason != reasonOvertakes || err != nil {
		t.Errorf("the verdict has become %v (%v)", got, err)
	}
}

func TestBatchThatOnlyASharedIDAdmitsIsNotFollowed(t *testing.T) {
	s := new(scene)
	s.store(1, at(0, 0))
	s.noteIssued(producerEpoch{7, 0}, false)
	s.noteIssued(producerEpoch{7, 0}, false)

	if batches := s.run(2, at(0, 0)); batches[0].isRunning {
		t.Error("the table follows the batch")
	}
}

func TestTryStartStartsAllOrNone(t *testing.T) {
	s, other := new(scene), arrivedBatch{batchSource: batchSource{producer: 8}, batchID: at(0, 0)}
	s.store(1, at(0, 0))

	isStarted := s.tryStart(1, []arrivedBatch{other, {batchSource: source, batchID: at(0, 0)}})

	if got, _ := s.start(2, other); isStarted || got != "new" {
		t.Errorf("tryStart() = %t, and its new batch is then %q", isStarted, got)
	}
}

func TestResentBatchWaitsForItsOriginal(t *testing.T) {
	for name, test := range map[string]struct {
		takes, waits time.Duration
		want         verdict
	}{
		"in_time":  {5*time.Second - 1, 5*time.Second - 1, verdict{reason: reasonResent, receipt: receipt{100, 9}}},
		"too_slow": {time.Minute, 5 * time.Second, verdict{reason: reasonStillRunning}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s, verdicts, started := new(scene), verdictMap{}, time.Now()
				original := s.run(1, at(0, 0))
				next := s.run(1, at(0, 1))
				time.AfterFunc(time.Second, func() { s.finish(1, next) }) // another batch of the producer wakes it too
				defer time.AfterFunc(test.takes, func() { s.acknowledge(1, original, 100) }).Stop()

				err := s.resendTable.start(2, []arrivedBatch{{batchSource: source, batchID: at(0, 0)}}, verdicts, nil)

				if got, waited := verdicts[source.partition], time.Since(started); err != nil || got != test.want || waited != test.waits {
					t.Errorf("got %v, %v after %v, want %v after %v", got, err, waited, test.want, test.waits)
				}
			})
		})
	}
}

func TestFinishWakesEveryWaitingBatch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, started := new(scene), time.Now()
		original := s.run(1, at(0, 0))
		var wg sync.WaitGroup
		for _, conn := range []uint64{2, 3} {
			wg.Go(func() {
				s.resendTable.start(conn, []arrivedBatch{{batchSource: source, batchID: at(0, 0)}}, verdictMap{}, nil)
			})
		}
		synctest.Wait()

		s.acknowledge(1, original, 100)

		if wg.Wait(); time.Since(started) > 0 {
			t.Errorf("a batch has waited for %v", time.Since(started))
		}
	})
}

// Each wake-up takes the table's lock, so the resends to a stalled partition would slow all other producers.
func TestFinishWakesOnlyTheBatchesOfItsSource(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, canceled := new(scene), make(chan struct{})
		defer close(canceled)
		var originals [][]arrivedBatch
		var wakeUps atomic.Int32
		for producer := range int64(100) {
			b := arrivedBatch{batchSource: batchSource{producer: producer}, batchID: at(0, 0)}
			_, original := s.start(1, b)
			originals = append(originals, original)
			go func() {
				s.resendTable.start(2, []arrivedBatch{b}, verdictMap{}, canceled)
				wakeUps.Add(1)
			}()
		}
		synctest.Wait()
		s.sources = recentMap[batchSource, sourceState]{} // so a batch that wakes up finds no reason to wait again

		s.acknowledge(1, originals[0], 100)

		if synctest.Wait(); wakeUps.Load() != 1 {
			t.Errorf("the end of one batch has woken %d resends, want 1", wakeUps.Load())
		}
	})
}

func TestSequenceNumbersWrapAround(t *testing.T) {
	const half = math.MaxInt32 / 2
	for _, test := range []struct {
		a, b int32
		want bool
	}{
		{1, 0, true},
		{0, 0, false},
		{0, 1, false},
		{0, math.MaxInt32, true},
		{math.MaxInt32, 0, false},
		{math.MinInt32, 0, false}, // the end of a batch that has the last number
		{half - 1, 0, true},
		{half, 0, false},
	} {
		if got := isLater(test.a, test.b); got != test.want {
			t.Errorf("isLater(%d, %d) = %t", test.a, test.b, got)
		}
	}
}

func TestRecentMapKeepsOneToTwoGenerations(t *testing.T) {
	var m recentMap[int, bool]
	next := 0
	addKeys := func(n int) {
		for range n {
			m.touch(next)
			next++
		}
	}
	const unused, used = -1, -2
	*m.touch(unused), *m.touch(used) = true, true

	addKeys(2*generationSize - 3)
	wasKept := m.get(unused) && *m.touch(used)
	addKeys(1)

	if !wasKept || m.get(unused) || !m.get(used) {
		t.Errorf("both are kept at first: %t; then the unused key: %t, and the used one: %t", wasKept, m.get(unused), m.get(used))
	}
}
