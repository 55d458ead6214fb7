package main

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/interop/clientload/internal/clients"
)

// The figures depend on the machine, so this checks only that the calls reach the broker.
func TestClientsMakeCalls(t *testing.T) {
	for _, name := range clients.Names {
		t.Run(name, func(t *testing.T) {
			s, err := broker{workers: 1, service: ms, rtt: 2 * ms}.connect(name)
			if err != nil {
				t.Fatal(err)
			}
			defer s.close()

			if err := errors.Join(s.Produce(t.Context()), s.ListOffsets(t.Context())); err != nil {
				t.Error(err)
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

func TestQuotaMutesEachConnectionUntilItsRequestIsPaid(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var q quota
		q.limit(1)
		a, b := withMute(t.Context(), nil), withMute(t.Context(), nil)
		start := time.Now()

		got := [4]time.Duration{q.charge(a), q.charge(b), q.charge(a), time.Since(start)}

		if want := [4]time.Duration{900 * ms, 1900 * ms, 2000 * ms, 900 * ms}; got != want {
			t.Errorf("got the throttles and the wait %v, want %v", got, want)
		}
	})
}
