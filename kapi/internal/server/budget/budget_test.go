package budget

import (
	"context"
	"math"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

const MiB = 1 << 20

func (b *Budget) used() shares { return shares{b.frames.used, b.decoded.used, b.responses.used} }

func TestPoolSizes(t *testing.T) {
	for name, test := range map[string]struct {
		limit                 int64
		maxFrame, maxElements int
		frames, others        int64
	}{
		"default":          {0, 100 * MiB, 500_000, 256 * MiB, 256 * MiB},
		"explicit":         {64 * MiB, 100 * MiB, 500_000, 32 * MiB, 32 * MiB},
		"none":             {-1, 100 * MiB, 500_000, math.MaxInt64 / 2, math.MaxInt64 / 2},
		"small_frames":     {0, 10 * MiB, 1000, 40 * MiB, 40 * MiB},
		"tiny_frames":      {0, MiB, 1000, 32 * MiB, 32 * MiB},
		"many_elements":    {0, MiB, 100_000, 32 * MiB, 51_200_000},
		"endless_elements": {0, MiB, math.MaxInt32, 32 * MiB, 256_000_000},
	} {
		t.Run(name, func(t *testing.T) {
			b := New(test.limit, test.maxFrame, test.maxElements)

			got := [...]int64{b.frames.limit, b.decoded.limit, b.responses.limit}
			if want := [...]int64{test.frames, test.others, test.others}; got != want {
				t.Errorf("got the pools %v, want %v", got, want)
			}
		})
	}
}

func TestCharges(t *testing.T) {
	ctx := context.Background()
	for name, test := range map[string]struct {
		charge func(*Account)
		want   shares
	}{
		"frame":            {func(a *Account) { a.ChargeFrame(ctx, 2*MiB) }, shares{frame: 2 * MiB}},
		"free_decoding":    {func(a *Account) { a.ChargeDecoding(ctx, 4096, LargeFrame) }, shares{}},
		"many_elements":    {func(a *Account) { a.ChargeDecoding(ctx, 4097, 10) }, shares{decoded: 4097*512 + 30}},
		"much_text":        {func(a *Account) { a.ChargeDecoding(ctx, 0, LargeFrame+1) }, shares{decoded: 3 * (LargeFrame + 1)}},
		"second_decoding":  {func(a *Account) { a.ChargeDecoding(ctx, 20_000, 0); a.ChargeDecoding(ctx, 40_000, 0) }, shares{decoded: 40_000 * 512}},
		"usual_overlap":    {func(a *Account) { a.ChargeOverlap(1000, 256) }, shares{frame: CostPerOverlap + 1000}},
		"wordy_overlap":    {func(a *Account) { a.ChargeOverlap(1000, 257) }, shares{frame: CostPerOverlap + 1100}},
		"wordiest_overlap": {func(a *Account) { a.ChargeOverlap(MiB, MiB) }, shares{frame: CostPerOverlap + 3*MiB}},
		"large_overlap":    {func(a *Account) { a.ChargeFrame(ctx, 2*MiB); a.ChargeOverlap(2*MiB, MiB) }, shares{frame: 2 * MiB}},
		"free_records":     {func(a *Account) { a.GrantRecords(MiB) }, shares{}},
		"more_records":     {func(a *Account) { a.GrantRecords(MiB + 1) }, shares{response: 1}},
		"free_response":    {func(a *Account) { a.ChargeResponse(LargeFrame) }, shares{}},
		"large_response":   {func(a *Account) { a.ChargeResponse(LargeFrame + 1) }, shares{response: 1}},
		"unused_grant":     {func(a *Account) { a.GrantRecords(5 * MiB); a.ChargeResponse(100) }, shares{}},
	} {
		t.Run(name, func(t *testing.T) {
			whole := New(32*MiB, 0, 0)
			part := new(Part).Of(whole)
			a, unlimited := part.Open(), Account{}

			test.charge(&a)
			test.charge(&unlimited)

			if a.held != test.want || part.used() != test.want || whole.used() != test.want || a.HoldsShare() != (test.want != shares{}) {
				t.Errorf("the account holds %v, its part %v and the whole %v, want %v", a.held, part.used(), whole.used(), test.want)
			}
			if a.Close(); a.HoldsShare() || unlimited.HoldsShare() || part.used() != (shares{}) || whole.used() != (shares{}) {
				t.Errorf("after Close, the part holds %v and the whole %v", part.used(), whole.used())
			}
		})
	}
}

func TestOverlapNeedsRoomInThePartAndInTheWhole(t *testing.T) {
	whole := New(800*MiB, 0, 0) // 400 for frames
	var parts [2]Part
	for i, step := range []struct {
		budget *Budget
		size   int // in MiB
		want   bool
	}{
		{parts[0].Of(whole), 60, true},
		{parts[0].Of(whole), 41, false},
		{parts[0].Of(whole), 40, true},
		{whole, 250, true},
		{parts[1].Of(whole), 51, false},
		{parts[1].Of(whole), 50, true},
	} {
		a := step.budget.Open()
		if got := a.ChargeOverlap(step.size*MiB-CostPerOverlap, 0); got != step.want || a.HoldsShare() != got {
			t.Errorf("step %d: ChargeOverlap(%d) = %t", i, step.size, got)
		}
	}
}

func TestEachConsumerGetsHalfOfTheRoom(t *testing.T) {
	b := New(16*MiB, 0, 0)
	var got []int64
	for _, wanted := range []int64{100 * MiB, 2 * MiB, 100 * MiB, 10} {
		a := b.Open()
		got = append(got, a.GrantRecords(wanted))
	}

	if diff := cmp.Diff([]int64{5 * MiB, 2 * MiB, 2.5 * MiB, MiB}, got); diff != "" {
		t.Errorf("room (-want +got):\n%s", diff)
	}
	if n := b.responses.shortages.Load(); n != 2 {
		t.Errorf("counted %d shortages, want 2", n)
	}
}

func TestOverdrawnPoolStillGrantsTheFreeRecords(t *testing.T) {
	b := New(2*MiB, 0, 0)
	large, next := b.Open(), b.Open()
	large.ChargeResponse(10 * MiB)

	if room := next.GrantRecords(5 * MiB); room != MiB {
		t.Errorf("got room for %d bytes, want 1 MiB", room)
	}
}

func TestAbandonedWaitForDecodingHoldsNothing(t *testing.T) {
	b := New(2*MiB, 0, 0)
	holder, waiter := b.Open(), b.Open()
	holder.ChargeDecoding(t.Context(), 5000, 0)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()

	err := waiter.ChargeDecoding(ctx, 5000, 0)

	if err == nil || waiter.HoldsShare() || b.decoded.hasLine() {
		t.Errorf("got the error %v, the shares %v and the line %v", err, waiter.held, b.decoded.line)
	}
}

func TestOnlyGrowthBeyondThePoolIsAShortage(t *testing.T) {
	p, held := &responsePool{limit: 100}, int64(0)
	var got []uint64
	for _, size := range []int64{100, 101, 150, 150, 120} {
		p.resize(&held, size)
		got = append(got, p.shortages.Load())
	}

	if diff := cmp.Diff([]uint64{0, 1, 2, 2, 2}, got); diff != "" {
		t.Errorf("shortages (-want +got):\n%s", diff)
	}
}

func TestResponseThatCannotBeCutIsDroppedOnlyFarBeyondThePool(t *testing.T) {
	for name, test := range map[string]struct {
		pool   int64
		wanted int // responses of 64 MiB
	}{
		"small":   {pool: MiB, wanted: 8},
		"default": {pool: 256 * MiB, wanted: 8},
		"large":   {pool: 1024 * MiB, wanted: 32},
	} {
		t.Run(name, func(t *testing.T) {
			p, held := &responsePool{limit: test.pool}, make([]int64, test.wanted+1)
			for i := range test.wanted {
				if err := p.resize(&held[i], 64*MiB); err != nil {
					t.Fatalf("response %d: %v", i, err)
				}
			}

			err := p.resize(&held[test.wanted], 64*MiB)

			if err == nil || !strings.Contains(err.Error(), "Server.MemoryBudget") {
				t.Errorf("one more response gets %v, want an error that names the setting", err)
			}
			if err := p.resize(&held[test.wanted], 0); err != nil {
				t.Errorf("a response that needs no share: %v", err)
			}
			p.giveBack(&held[0])
			if err := p.resize(&held[test.wanted], 64*MiB); err != nil {
				t.Errorf("after another has been sent: %v", err)
			}
		})
	}
}
