package main

import (
	"context"
	"testing"
	"time"

	"github.com/kgen-go/kgen/interop/clientload/internal/clients"
)

// The figures depend on the machine, so this checks only that the loads reach the broker.
func TestClientsMakeCalls(t *testing.T) {
	for _, name := range clients.Names {
		t.Run(name, func(t *testing.T) {
			s, err := broker{workers: 1, service: ms, rtt: 2 * ms}.connect(name)
			if err != nil {
				t.Fatal(err)
			}
			defer s.close()

			if dials, failed := amongOthers(s, 2*ms, false); dials == 0 || failed > 0 {
				t.Errorf("got %d dials and %d failed calls, want some and none", dials, failed)
			}
		})
	}
}

func TestWindowCountsOnlySuccessesWhileOpen(t *testing.T) {
	now := time.Now()
	open := &window{from: now.Add(-time.Hour), to: now.Add(time.Hour)}
	warming := newWindow(time.Hour)

	for _, w := range []*window{open, warming} {
		w.count(nil)
		w.count(context.Canceled)
	}

	if got, want := [2]float64{open.rate(), warming.rate()}, [2]float64{1.0 / 7200, 0}; got != want {
		t.Errorf("got the rates %v, want %v", got, want)
	}
}
