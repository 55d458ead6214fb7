package clients

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// followerSettings make compaction and retention prompt. A replica copies one batch for each fetch, and
// either broker can coordinate transactions. Quotas apply to a second, instead of ten.
const followerSettings = `
unclean.leader.election.enable=true
replica.fetch.max.bytes=1
transaction.state.log.replication.factor=2
log.cleaner.enable=true
log.cleaner.backoff.ms=100
log.cleaner.dedupe.buffer.size=4194304
log.initial.task.delay.ms=0
log.retention.check.interval.ms=200
quota.window.num=2
`

// Readers get an error when their log has been replaced, and only then.
func TestFollowers(t *testing.T) {
	brokers, err := cluster.StartWith(2, nil, steadyLeaders+followerSettings)
	if err != nil {
		t.Fatal(err)
	}
	defer stopAbruptly(brokers)

	run := func(name string, test func(op operator, c *kapi.Cluster)) {
		t.Run(name, func(t *testing.T) {
			addr := brokers.Brokers[1].Addr
			op, c := operator{t, connect(t.Context(), t, addr)}, connect(t.Context(), t, addr)
			op.c.Patience, c.Patience = cluster.Patience, cluster.Patience
			op.deleteTopic()
			test(op, c)
		})
	}
	var slow sync.WaitGroup // these tests mostly wait, and have their own topics
	slow.Go(func() { t.Run("quota", func(t *testing.T) { testReadersUnderQuota(t, brokers.Brokers[1].Addr) }) })
	slow.Go(func() { t.Run("slow link", func(t *testing.T) { testReaderOnSlowLink(t, brokers.Brokers[1].Addr) }) })
	run("elections", testFollowersOfCleanElections)
	run("compaction", testFollowersOfCompaction)
	slow.Wait()
	run("replacements", testFollowersOfReplacements) // last, because it removes a broker
}

// A follower polls a partition as docs/libraries/client.md says. It continues after the last record,
// and starts over with a new reader after OFFSET_OUT_OF_RANGE.
type follower struct {
	page    int  // the most records that it takes from one Scan, or 0
	watches bool // it scans only up to the end that Offsets returns

	reader *kapi.Reader
	next   int64
}

const lostPosition = "OFFSET_OUT_OF_RANGE"

// poll reads until it finds nothing new. It returns the values, and lostPosition for each such error.
func (f *follower) poll(t *testing.T, c *kapi.Cluster) (got []string) {
	for losses := 0; losses < 3; {
		values, err := f.scan(t, c)
		switch got = append(got, values...); {
		case errors.Is(err, kerror.OffsetOutOfRange.Err()):
			t.Log(err)
			f.reader, f.next, got = nil, 0, append(got, lostPosition)
			losses++
		case err != nil:
			t.Error(err)
			return got
		case len(values) == 0:
			return got
		}
	}
	return got
}

func (f *follower) scan(t *testing.T, c *kapi.Cluster) (values []string, err error) {
	if f.reader == nil {
		f.reader = c.Reader(changingTopic, 0)
	}
	end := int64(math.MaxInt64)
	if f.watches {
		if _, end, err = c.Offsets(t.Context(), changingTopic, 0); err != nil || end <= f.next {
			return nil, err
		}
	}

	fetch := func(offset int64) ([]byte, error) { return f.reader.Fetch(t.Context(), offset) }
	for rec, err := range records.Scan(f.next, fetch) {
		if err != nil {
			return values, err
		}
		f.next, values = rec.Offset+1, append(values, string(rec.Value))
		if len(values) == f.page || f.next >= end {
			break
		}
	}
	return values, nil
}

// wantPolls polls with all followers at once. Each must get the same.
func wantPolls(t *testing.T, c *kapi.Cluster, followers []*follower, event string, want ...string) {
	t.Helper()
	var polls sync.WaitGroup
	for i, f := range followers {
		polls.Go(func() {
			if diff := cmp.Diff(want, f.poll(t, c)); diff != "" {
				t.Errorf("follower %d after %s (-want +got):\n%s", i, event, diff)
			}
		})
	}
	polls.Wait()
}

func testFollowersOfReplacements(op operator, c *kapi.Cluster) {
	const bulk = 100 // more batches than a stalled replica copies
	t, lost := op.t, []string{lostPosition}
	followers := []*follower{{}, {page: 5}, {watches: true}}

	op.createTopic(1)
	wantPolls(t, c, followers, "the creation", op.commit("deleted", 3)...)

	op.deleteTopic()
	op.createTopic(1)
	old := slices.Concat(op.fill("old", bulk), op.commit("old transaction", 3))
	wantPolls(t, c, followers, "the recreation", slices.Concat(lost, old)...)

	// The process of broker 1 must go on, because the controllers need both for a majority.
	op.stallFollowersOf(1)
	op.reassign(1, 2)
	send(op, &kafka.UnregisterBrokerRequest{BrokerId: 1}, kerror.BrokerIdNotRegistered)
	op.awaitLeader(2)
	replaced := op.fill("new", 2*bulk)
	kept := old[:2*bulk-len(replaced)]
	if len(kept) >= bulk {
		t.Fatal("the replica has caught up, so the election has truncated nothing")
	}
	wantPolls(t, c, followers, "the unclean election", slices.Concat(lost, kept, replaced, op.commit("new transaction", 3))...)
	wantPolls(t, c, followers, "another transaction", op.commit("last", 1)...)
}

// Some leaders write nothing, so the next one lacks their epoch. One follower starts under such a leader.
func testFollowersOfCleanElections(op operator, c *kapi.Cluster) {
	t, followers := op.t, []*follower{{}}
	leader := int32(1)
	elect := func() {
		leader = 3 - leader
		op.reassign(leader, 3-leader)
		op.electPreferred(leader)
	}

	op.createTopic(1, 2)
	wantPolls(t, c, followers, "the creation", op.fill("first", 2)...)
	elect()
	followers = append(followers, &follower{next: 2})
	wantPolls(t, c, followers, "an election")
	emptyEpoch := op.leaderEpoch()
	elect()
	op.wantMissing(emptyEpoch)
	wantPolls(t, c, followers, "an empty epoch")
	wantPolls(t, c, followers, "a write", op.fill("second", 3)...)

	op.deleteRecords(3)
	elect()
	wantPolls(t, c, followers, "DeleteRecords")
	wantPolls(t, c, followers, "DeleteRecords and a write", op.fill("third", 4)...)

	op.configureTopic("retention.ms", "1")
	op.await(func() error {
		if start, _, err := op.c.Offsets(t.Context(), changingTopic, 0); start != 4 {
			return fmt.Errorf("the partition starts at %d, error %v", start, err)
		}
		return nil
	})
	elect()
	wantPolls(t, c, followers, "retention")
}

// Compaction removes the followers' last record and the one after it. A broker that then copies the log
// knows nothing of that record's epoch.
func testFollowersOfCompaction(op operator, c *kapi.Cluster) {
	t, first, second := op.t, []*follower{{}}, []*follower{{}}
	op.c.Limits = kapi.Versions{kafka.KeyInitProducerId: {Lowest: 99, Highest: 99}} // compaction would keep a producer's last batch
	write := func(key string) string {
		batch, err := records.Build(nil, records.Record{Key: []byte(key), Value: []byte(key)})
		if err == nil {
			_, err = op.c.Produce(t.Context(), changingTopic, 0, batch)
		}
		if err != nil {
			t.Fatal(err)
		}
		return key
	}
	moveTo := func(broker int32) {
		op.reassign(broker)
		op.awaitLeader(broker)
	}

	op.createTopic(1)
	write("kept")
	moveTo(2)
	write("updated")
	wantPolls(t, c, slices.Concat(first, second), "the first writes", "kept", "updated")
	compactedEpoch := op.leaderEpoch()

	moveTo(1)
	write("updated")
	rest := []string{write("updated")}
	op.configureTopic("min.cleanable.dirty.ratio", "0")
	op.configureTopic("segment.ms", "1")
	op.configureTopic("cleanup.policy", "compact,delete")
	op.await(func() error {
		if got := new(follower).poll(t, c); !slices.Equal(got[1:], rest) {
			rest = append(rest, write(fmt.Sprint("filler", len(rest)))) // ends the active segment
			return fmt.Errorf("the log still has %q", got)
		}
		return nil
	})

	moveTo(2)
	op.wantMissing(compactedEpoch)
	wantPolls(t, c, first, "compaction", rest...)

	op.deleteRecords(2)
	op.wantMissing(compactedEpoch)
	wantPolls(t, c, second, "compaction and DeleteRecords", rest...)
}

// commit writes n transactions of one record, and returns their values.
func (op operator) commit(prefix string, n int) (values []string) {
	op.t.Helper()
	for i := range n {
		value := fmt.Sprint(prefix, i)
		op.await(func() error { return transaction(op.t, op.c, "followed", changingTopic, value) })
		values = append(values, value)
	}
	return values
}

func (op operator) deleteRecords(before int64) {
	req := kafka.NewDeleteRecordsRequest()
	topic := kwire.Add(&req.Topics)
	topic.Name, kwire.Add(&topic.Partitions).Offset = changingTopic, before
	send(op, req, kerror.None)
}

// leaderEpoch returns the current epoch, once both brokers agree on it.
func (op operator) leaderEpoch() (epoch int32) {
	req := kafka.NewMetadataRequest()
	kwire.Add(&req.Topics).Name = kwire.StringOf(changingTopic)
	op.await(func() error {
		responses, err := kapi.AskAll(op.t.Context(), op.c, req)
		if err != nil {
			return err
		}
		if epoch = responses[1].Topics[0].Partitions[0].LeaderEpoch; epoch != responses[2].Topics[0].Partitions[0].LeaderEpoch {
			return errors.New("the brokers report different epochs")
		}
		return nil
	})
	return epoch
}

// wantMissing checks that the leader lacks an epoch but has a lower one, as it would in a restored log.
func (op operator) wantMissing(epoch int32) {
	op.t.Helper()
	req := kafka.NewOffsetForLeaderEpochRequest()
	topic := kwire.Add(&req.Topics)
	asked := kwire.Add(&topic.Partitions)
	topic.Topic, asked.LeaderEpoch, asked.CurrentLeaderEpoch = changingTopic, epoch, op.leaderEpoch()
	if got := send(op, req, kerror.None).Topics[0].Partitions[0].LeaderEpoch; got >= epoch {
		op.t.Errorf("the leader reports epoch %d for epoch %d, want a lower one", got, epoch)
	}
}
