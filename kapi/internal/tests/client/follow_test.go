package client_test

import (
	"errors"
	"math"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire/records"
)

// A follower polls partition t-0 as docs/libraries/client.md says. It continues where its Scan has stopped,
// and starts over with a new reader after OFFSET_OUT_OF_RANGE.
type follower struct {
	page    int  // the most records that it takes from one Scan, or 0
	watches bool // it scans only up to the end that Offsets returns

	reader *kapi.Reader
	next   int64
	story  []string // the values that it has read, and "!" for each error
}

// poll reads until it finds nothing new.
func (f *follower) poll(t *testing.T, c *kapi.Cluster) {
	t.Helper()
	for before := -1; before < len(f.story) && len(f.story) < 100; {
		before = len(f.story)
		if f.reader == nil {
			f.reader = c.Reader("t", 0)
		}

		if err := f.scan(t, c); errors.Is(err, kerror.OffsetOutOfRange.Err()) {
			f.reader, f.next, f.story = nil, 0, append(f.story, "!")
		} else if err != nil {
			t.Fatal(err)
		}
	}
}

func (f *follower) scan(t *testing.T, c *kapi.Cluster) (err error) {
	end := int64(math.MaxInt64)
	if f.watches {
		if _, end, err = c.Offsets(t.Context(), "t", 0); err != nil || end <= f.next {
			return err
		}
	}

	fetch := func(offset int64) ([]byte, error) {
		f.next = offset
		return f.reader.Fetch(t.Context(), offset)
	}
	taken := 0
	for rec, err := range records.Scan(f.next, fetch) {
		if err != nil {
			return err
		}
		f.next, f.story = rec.Offset+1, append(f.story, string(rec.Value))
		if taken++; taken == f.page || f.next >= end {
			break
		}
	}
	return nil
}

func (f *follower) want(t *testing.T, want string) {
	t.Helper()
	if got := strings.Join(f.story, " "); got != want {
		t.Errorf("the follower got %q, want %q", got, want)
	}
}

func TestFollowerOfTransactionsSurvivesDeletedMarker(t *testing.T) {
	l := newFakeLeader()
	c, f := l.connect(t, 0), follower{}
	l.commit("a")
	f.poll(t, c)

	l.update(func() { l.start = l.end() })
	l.commit("b")
	f.poll(t, c)

	f.want(t, "a b")
}

// After each record comes a marker.
func TestFollowerOfTransactionsNoticesRecreatedTopic(t *testing.T) {
	for name, test := range map[string]struct {
		start int64
		page  int
		want  string
	}{
		"from the start":       {0, 0, "a b ! x y z"},
		"in pages":             {0, 1, "a b ! x y z"},
		"from a stored offset": {3, 0, "! x y z"},
	} {
		t.Run(name, func(t *testing.T) {
			l := newFakeLeader()
			c, f := l.connect(t, 0), follower{next: test.start, page: test.page}
			l.commit("a b")
			f.poll(t, c)

			l.recreate("")
			l.commit("x y z")
			f.poll(t, c)

			f.want(t, test.want)
		})
	}
}

// At one poll, the new topic ends where the follower stands.
func TestFollowerThatWatchesTheEndNoticesRecreatedTopic(t *testing.T) {
	l := newFakeLeader()
	c, f := l.connect(t, 0), follower{watches: true}
	l.add("a b")
	f.poll(t, c)

	l.recreate("")
	for _, value := range []string{"x", "y", "z"} {
		l.add(value)
		f.poll(t, c)
	}

	f.want(t, "a b ! x y z")
}

// In the new topic, the follower stops at the same offsets as in the old one, but inside a batch.
func TestFollowerThatTakesPagesStartsOverOnlyOnce(t *testing.T) {
	l := newFakeLeader()
	c, f := l.connect(t, 0), follower{page: 2}
	l.add("a b c d")
	f.poll(t, c)

	l.recreate("")
	produceValues(t, c, "v", "w", "x", "y", "z")
	f.poll(t, c)

	f.want(t, "a b c d ! v w x y z")
}

func TestFollowerThatStartsOverLeavesOthersTheirError(t *testing.T) {
	for name, test := range logReplacements {
		t.Run(name, func(t *testing.T) {
			l := newFakeLeader()
			c := l.connect(t, 0)
			var first, second follower
			l.add("a b c")
			first.poll(t, c)
			second.poll(t, c)

			test.replace(l, "x y z")
			first.poll(t, c)
			second.poll(t, c)

			first.want(t, "a b c ! a x y z")
			second.want(t, "a b c ! a x y z")
		})
	}
}

func TestNewFollowerLeavesPausedOneItsError(t *testing.T) {
	l := newFakeLeader()
	c := l.connect(t, 0)
	paused, newcomer := follower{}, follower{next: 2}
	l.add("a b c")
	paused.poll(t, c)

	l.recreate("v w x y z")
	newcomer.poll(t, c)
	paused.poll(t, c)

	newcomer.want(t, "x y z")
	paused.want(t, "a b c ! v w x y z")
}
