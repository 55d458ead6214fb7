package records

import (
	"math"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
)

// dated returns a record for each timestamp, with offsets from 0.
func dated(timestamps ...int64) []Record {
	var recs []Record
	for i, timestamp := range timestamps {
		recs = append(recs, Record{Offset: int64(i), Timestamp: timestamp, Value: []byte("a pear")})
	}
	return recs
}

func timestampsIn(t *testing.T, data []byte) []int64 {
	t.Helper()
	recs, err := collect(data, nil)
	if err != nil {
		t.Fatal(err)
	}

	var timestamps []int64
	for _, rec := range recs {
		timestamps = append(timestamps, rec.Timestamp)
	}
	return timestamps
}

func TestUndatedRecordGetsCurrentTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const now = 946684800000 // the clock of a bubble starts in 2000
		recs := dated(0, 1, time.Time{}.UnixMilli(), NoTimestamp, 0)
		original := slices.Clone(recs)
		want := []int64{now, 1, now, NoTimestamp, now}

		for _, codec := range codecs {
			built, err := Build(&BuilderOptions{Codec: codec}, recs...)
			if err != nil {
				t.Fatal(err)
			}
			appended := withNewBuilder(t, &BuilderOptions{Codec: codec}, recs)

			for name, data := range map[string][]byte{"Build": built, "Append": appended} {
				if diff := cmp.Diff(want, timestampsIn(t, data)); diff != "" {
					t.Errorf("%s with %v (-want +got):\n%s", name, codec, diff)
				}
				if batch, _, _ := ReadBatch(data, nil); batch.MaxTimestamp != now {
					t.Errorf("%s with %v: MaxTimestamp, which retention reads, is %d", name, codec, batch.MaxTimestamp)
				}
			}
		}
		if diff := cmp.Diff(original, recs); diff != "" {
			t.Errorf("the caller's records have changed:\n%s", diff)
		}
	})
}

func TestAppendReadsClockForEachRecord(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBuilder(t, nil)
		for range 2 {
			if err := b.Append(Record{}); err != nil {
				t.Fatal(err)
			}
			time.Sleep(time.Second)
		}

		if diff := cmp.Diff([]int64{946684800000, 946684801000}, timestampsIn(t, finish(t, b))); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
	})
}

func TestTimeBefore1970IsRefused(t *testing.T) {
	landing := time.Date(1969, time.July, 20, 0, 0, 0, 0, time.UTC)
	for _, timestamp := range []int64{-2, landing.UnixMilli(), math.MinInt64} {
		for _, codec := range codecs {
			batch, err := Build(&BuilderOptions{Codec: codec}, dated(5, timestamp)...)
			if batch != nil || err == nil || !strings.Contains(err.Error(), "before 1970") {
				t.Errorf("Build with %v and timestamp %d returns %d bytes and %v", codec, timestamp, len(batch), err)
			}
		}

		b := newBuilder(t, nil)
		if err := b.Append(Record{Timestamp: timestamp}); err == nil || b.Len() != 0 {
			t.Errorf("Append with timestamp %d returns %v, and leaves %d records", timestamp, err, b.Len())
		}
	}
}

func TestStoredRecordsKeepEveryTimestamp(t *testing.T) {
	want := []int64{0, -2, time.Time{}.UnixMilli(), NoTimestamp, 7}
	b := newBuilder(t, nil)
	for _, rec := range dated(want...) {
		if err := b.AppendWithOffset(rec); err != nil {
			t.Fatal(err)
		}
	}
	batch := finish(t, b)
	if diff := cmp.Diff(want, timestampsIn(t, batch)); diff != "" {
		t.Errorf("AppendWithOffset (-want +got):\n%s", diff)
	}

	var log Log
	if _, err := log.Append(batch); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(want, timestampsIn(t, log.From(0, len(batch)))); diff != "" {
		t.Errorf("Log.Append (-want +got):\n%s", diff)
	}
}
