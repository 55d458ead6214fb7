package summary_test

import (
	"encoding/binary"
	"testing"
	"time"

	"github.com/kgen-go/kgen/internal/inspect/capture"
	"github.com/kgen-go/kgen/internal/inspect/summary"
	"github.com/kgen-go/kgen/internal/testing/alloc"
)

// TestMemory counts calls with every API key, every error code and latencies of
// all sizes. The memory must stay below the limit, and the totals must be
// right.
func TestMemory(t *testing.T) {
	known := catalog(t)
	heartbeat := known.Message("HeartbeatRequest")
	before := alloc.InUse()
	s := summary.New(known, func(string) {})

	const n = 1 << 16
	at := time.Unix(1, 0)
	for i := range n {
		unknown := &capture.Call{
			APIKey:       int16(i),
			Version:      int16(i >> 3),
			RequestSize:  12,
			Time:         at,
			ResponseTime: at.Add(time.Duration(i) << (i % 40)),
			Outcome:      capture.Answered,
		}
		resp := framed(number(1) + string(binary.BigEndian.AppendUint16(nil, uint16(i))))
		failed := &capture.Call{
			APIKey:       12,
			Message:      heartbeat,
			RequestSize:  12,
			Response:     resp,
			Time:         at,
			ResponseTime: at,
			Outcome:      capture.Answered,
		}
		for _, c := range []*capture.Call{unknown, failed} {
			if err := s.Call(c); err != nil {
				t.Fatal(err)
			}
		}
	}

	if used := alloc.InUse() - before; used > 16<<20 {
		t.Errorf("%d KB in use, want at most 16 MiB", used>>10)
	}

	r := s.Report()
	calls, errors := 0, 0
	for _, c := range r.Calls {
		calls += c.Count
	}
	for _, e := range r.Errors {
		errors += e.Count
	}

	if calls != 2*n || errors != n-1 {
		t.Errorf("%d calls and %d errors, want %d and %d", calls, errors, 2*n, n-1)
	}
	if len(r.Calls) > 1100 || len(r.Errors) > 1200 {
		t.Errorf("%d entries for calls and %d for errors, want at most 1100 and 1200", len(r.Calls), len(r.Errors))
	}
}
