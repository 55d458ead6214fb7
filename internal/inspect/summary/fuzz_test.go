package summary_test

import (
	"encoding/json"
	"io"
	"testing"
	"time"

	"github.com/kgen-go/kgen/internal/inspect/capture"
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/inspect/summary"
	"github.com/kgen-go/kgen/internal/testing/compresstest"
)

// FuzzCall counts a call with random frames. The report must contain one call,
// and writing it must succeed.
func FuzzCall(f *testing.F) {
	known := catalog(f)
	for _, name := range []string{"Produce", "Fetch", "Metadata", "Heartbeat", "ShareFetch"} {
		var frames [2][]byte
		for i, message := range []string{name + "Request", name + "Response"} {
			m := known.Message(message)
			d, err := known.Instance(m, m.Valid.High, layout.WholeFrame, nil, layout.Options{})
			if err != nil {
				f.Fatal(err)
			}
			frames[i] = d.Bytes
		}
		f.Add(frames[0], frames[1], int64(1000))
	}
	for _, malformed := range compresstest.MalformedFrames {
		f.Add(malformed.ProduceFrame(), []byte(nil), int64(1000))
	}

	f.Fuzz(func(t *testing.T, request, response []byte, after int64) {
		m, version, err := known.Identify(request, layout.WholeFrame)
		if err != nil {
			return
		}

		s := summary.New(known, func(string) {})
		at := time.Unix(1, 0)
		call := &capture.Call{
			Request:      request,
			Response:     response,
			RequestSize:  len(request),
			Message:      m,
			Version:      version,
			APIKey:       int16(m.APIKey),
			Outcome:      capture.Answered,
			Time:         at,
			ResponseTime: at.Add(time.Duration(after)),
		}

		if err := s.Call(call); err != nil {
			t.Fatal(err)
		}

		r := s.Report()
		if len(r.Calls) != 1 || r.Calls[0].Count != 1 || r.Calls[0].RequestBytes != int64(len(request)) {
			t.Errorf("found the calls %+v, want one", r.Calls)
		}
		if _, err := json.Marshal(r); err != nil {
			t.Error(err)
		}
		if err := r.WriteText(io.Discard); err != nil {
			t.Error(err)
		}
	})
}
