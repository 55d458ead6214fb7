package main

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/kwire/records"
)

const (
	segment0 = "00000000000000000000.log"
	segment2 = "00000000000000000002.log"
	segment4 = "00000000000000000004.log"
)

func TestOpenStorage(t *testing.T) {
	batch := string(twoRecords)
	corrupt := batch[:30] + "X" + batch[31:]
	tests := []struct {
		name     string
		files    map[string]string
		restored []int64 // the offsets of the batches
		wantErr  string
	}{
		{"several segments", map[string]string{segment0: batch + batch, segment4: batch}, []int64{0, 2, 4}, ""},
		{"oldest segment removed", map[string]string{segment4: batch}, []int64{4}, ""},
		{"empty last segment", map[string]string{segment0: batch, segment2: ""}, []int64{0}, ""},
		{"torn length", map[string]string{segment0: batch + batch[:11]}, []int64{0}, ""},
		{"torn batch", map[string]string{segment0: batch + batch[:len(batch)-1]}, []int64{0}, ""},
		{"torn first batch", map[string]string{segment0: batch, segment2: batch[:40]}, []int64{0}, ""},
		{"zeros after a power failure", map[string]string{segment0: batch + batch[:40] + strings.Repeat("\x00", 4096)}, []int64{0}, ""},
		{"a file for each batch", map[string]string{
			"00000000000000000000-00000000000000000002.batch": batch,
			"00000000000000000002-00000000000000000004.batch": batch,
			"2QX4PBZ7LJ3V6WCHN5TKR2YDGA.upload":               batch,
		}, []int64{0, 2}, ""},
		{"a file for each batch, with bytes behind it", map[string]string{
			"00000000000000000000-00000000000000000002.batch": batch + batch[:8] + "\x01" + batch[9:] + strings.Repeat("x", 2<<20),
		}, []int64{0}, ""},
		{"a file for each batch, and the last is corrupt", map[string]string{
			"00000000000000000000-00000000000000000002.batch": corrupt,
		}, nil, "is corrupt after 0 bytes"},
		{"corrupt batch before a good one", map[string]string{segment0: batch + corrupt + batch}, nil, "is corrupt after 75 bytes"},
		{"corrupt length before a good batch", map[string]string{segment0: batch[:9] + "\x01" + batch[10:] + batch}, nil, "is corrupt after 0 bytes"},
		{"missing segment", map[string]string{segment0: batch, segment4: batch}, nil, "records are missing"},
		{"truncated older segment", map[string]string{segment0: batch + batch[:40], segment4: batch}, nil, "records are missing"},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			dir := t.TempDir()
			for name, content := range tt.files {
				must(0, os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600))
			}

			var restored []int64
			s, err := openStorage(dir, 0, func(offset int64, _ []byte) { restored = append(restored, offset) })

			if tt.wantErr != "" {
				if err == nil || !strings.Contains(err.Error(), tt.wantErr) {
					t.Fatalf("got the error %v, want %q", err, tt.wantErr)
				}
				for name, content := range tt.files {
					if string(must(os.ReadFile(filepath.Join(dir, name)))) != content {
						t.Errorf("%s has changed", name)
					}
				}
				return
			}
			if diff := cmp.Diff(tt.restored, restored); diff != "" || err != nil {
				t.Fatalf("error %v; restored batches (-want +got):\n%s", err, diff)
			}

			for name := range tt.files {
				if size := len(must(os.ReadFile(filepath.Join(dir, name)))); size%len(batch) != 0 {
					t.Errorf("%s still has a torn batch, and %d bytes", name, size)
				}
			}

			// The log goes on from there, and opens again.
			next := store(t, s, twoRecords)
			s.close()
			var want []int64
			for _, offset := range append(tt.restored, tt.restored[len(tt.restored)-1]+2) {
				want = append(want, offset, offset+1)
			}
			if diff := cmp.Diff(want, readAll(t, open(t, dir))); diff != "" {
				t.Errorf("after a batch at %d, the offsets differ (-want +got):\n%s", next, diff)
			}
		})
	}
}

// Each of these looks like a write that a crash has torn.
func TestDamageToAcknowledgedBatchesIsNotDropped(t *testing.T) {
	size := len(twoRecords)
	for name, damage := range map[string]func([]byte) []byte{
		"last batch": func(data []byte) []byte { data[2*size+30] ^= 1; return data },
		"truncated":  func(data []byte) []byte { return data[:2*size] },
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			s, path := open(t, dir), filepath.Join(dir, segment0)
			for range 3 {
				store(t, s, twoRecords)
			}
			s.close()
			damaged := damage(must(os.ReadFile(path)))
			must(0, os.WriteFile(path, damaged, 0o600))

			s, err := openStorage(dir, 0, func(int64, []byte) {})

			if err == nil {
				defer s.close()
				t.Fatalf("opened a log of %d records, although 6 were acknowledged", s.view().end())
			}
			if !strings.Contains(err.Error(), "records are missing") || !slices.Equal(must(os.ReadFile(path)), damaged) {
				t.Errorf("got the error %v, want one about missing records, and an unchanged file", err)
			}

			must(0, os.Remove(filepath.Join(dir, "checkpoint"))) // as the error suggests
			open(t, dir)
		})
	}
}

func TestDirectoryServesOneProcess(t *testing.T) {
	dir := t.TempDir()
	open(t, dir)

	if _, err := openStorage(dir, 0, nil); err == nil || !strings.Contains(err.Error(), "another server") {
		t.Errorf("got the error %v, want one about another server", err)
	}
}

func TestFullSegmentIsFollowedByAnother(t *testing.T) {
	dir := t.TempDir()
	s := open(t, dir)
	store(t, s, twoRecords)
	s.size = segmentSize

	store(t, s, twoRecords)

	if got := offsetsIn(t, must(os.ReadFile(filepath.Join(dir, segment2)))); !slices.Equal(got, []int64{2, 3}) {
		t.Errorf("the new segment has the offsets %v, want 2 and 3", got)
	}
	if got := readAll(t, s); !slices.Equal(got, []int64{0, 1, 2, 3}) {
		t.Errorf("read the offsets %v, want 0 to 3", got)
	}
}

func TestBatchesShareTheNextFlushAndAreHiddenUntilThen(t *testing.T) {
	s := open(t, t.TempDir())
	started, outcome := holdFlushes(s)
	s.append(twoRecords, headerOf(twoRecords))
	<-started

	var last *flush
	for range 10 {
		_, last = s.append(twoRecords, headerOf(twoRecords))
	}
	ends := []int64{s.view().end()}
	outcome <- nil
	<-started
	ends = append(ends, s.view().end())
	outcome <- nil
	ends = append(ends, must(s, last.wait()).view().end())

	if diff := cmp.Diff([]int64{0, 2, 22}, ends); diff != "" {
		t.Errorf("the end before, between and after two flushes (-want +got):\n%s", diff)
	}
}

func TestNothingIsStoredBehindAFailedFlush(t *testing.T) {
	dir, errDisk := t.TempDir(), errors.New("disk on fire")
	s := open(t, dir)
	store(t, s, twoRecords)
	started, outcome := holdFlushes(s)
	_, failing := s.append(twoRecords, headerOf(twoRecords))
	<-started
	_, behind := s.append(twoRecords, headerOf(twoRecords))

	outcome <- errDisk
	close(outcome) // the disk has recovered

	if !errors.Is(failing.wait(), errDisk) || !errors.Is(behind.wait(), errDisk) {
		t.Errorf("got the errors %v and %v, want %v", failing.err, behind.err, errDisk)
	}
	s.close()
	if got := readAll(t, open(t, dir)); !slices.Equal(got, []int64{0, 1}) {
		t.Errorf("read the offsets %v, want 0 and 1", got)
	}
}

func TestCorruptBatchIsNotServed(t *testing.T) {
	s := open(t, t.TempDir())
	store(t, s, twoRecords)
	must(s.segment.WriteAt([]byte("X"), 30))

	if _, err := s.view().read(0, maxFetch); !errors.Is(err, records.ErrChecksum) {
		t.Errorf("got the error %v, want %v", err, records.ErrChecksum)
	}
}

func open(t *testing.T, dir string) *storage {
	s := must(openStorage(dir, 0, func(int64, []byte) {}))
	t.Cleanup(func() { s.close() })
	return s
}

// holdFlushes makes each flush announce itself, and wait for its outcome.
func holdFlushes(s *storage) (started chan struct{}, outcome chan error) {
	started, outcome = make(chan struct{}, 100), make(chan error)
	s.syncFile = func(*os.File) error {
		started <- struct{}{}
		return <-outcome
	}
	return started, outcome
}

func store(t *testing.T, s *storage, batch []byte) int64 {
	t.Helper()
	offset, flush := s.append(batch, headerOf(batch))
	if err := flush.wait(); err != nil {
		t.Fatal(err)
	}
	return offset
}

func readAll(t *testing.T, s *storage) (offsets []int64) {
	t.Helper()
	log := s.view()
	for next := log.start; next < log.end(); next = offsets[len(offsets)-1] + 1 {
		offsets = append(offsets, offsetsIn(t, must(log.read(next, maxFetch)))...)
	}
	return offsets
}
