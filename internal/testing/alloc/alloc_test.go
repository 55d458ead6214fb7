package alloc

import "testing"

var kept [][]byte

func TestExceeds(t *testing.T) {
	var meter Meter
	allocate := func(pieces, size int) func() {
		return func() {
			kept = nil
			for range pieces {
				kept = append(kept, make([]byte, size))
			}
		}
	}

	if n, exceeds := meter.Exceeds(100<<10, allocate(1, 200<<10)); !exceeds || n < 200<<10 {
		t.Errorf("one slice of 200 KiB: got %d bytes, %v, want 204800 or more, true", n, exceeds)
	}
	if n, exceeds := meter.Exceeds(100<<10, allocate(2000, 100)); !exceeds || n < 200000 {
		t.Errorf("2000 slices of 100 bytes: got %d bytes, %v, want 200000 or more, true", n, exceeds)
	}

	for _, f := range []func(){allocate(0, 0), allocate(1, 80<<10), allocate(500, 100)} {
		if n, exceeds := meter.Exceeds(100<<10, f); exceeds {
			t.Errorf("%d bytes exceed 100 KiB", n)
		}
	}
}

func TestMinBytesIgnoresSporadicAllocations(t *testing.T) {
	kept = make([][]byte, 2)
	calls := 0

	got := MinBytes(func() {
		kept[0] = make([]byte, 512)
		if calls%3 == 0 {
			kept[1] = make([]byte, 5000)
		}
		calls++
	})

	if got != 512 {
		t.Errorf("got %d bytes, want 512", got)
	}
}

func TestMinPerRunIgnoresOnlySporadicAllocations(t *testing.T) {
	const runs = 5
	for name, test := range map[string]struct {
		always int
		burst  int // during the first measurement
	}{
		"none":    {},
		"burst":   {burst: 20},
		"steady":  {always: 1},
		"mixture": {always: 2, burst: 20},
	} {
		t.Run(name, func(t *testing.T) {
			kept = make([][]byte, 1)
			calls := 0

			got := MinPerRun(runs, func() {
				count := test.always
				if calls++; calls == runs {
					count += test.burst
				}
				for range count {
					kept[0] = make([]byte, 512)
				}
			})

			if got != float64(test.always) {
				t.Errorf("got %v allocations, want %d", got, test.always)
			}
		})
	}
}

func TestInUseIgnoresGarbage(t *testing.T) {
	kept = nil
	before := InUse()

	kept = [][]byte{make([]byte, 4<<20), make([]byte, 16<<20)}
	kept[1] = nil

	if got := InUse() - before; got < 3<<20 || got > 5<<20 {
		t.Errorf("got %d bytes, want about 4 MiB", got)
	}
}
