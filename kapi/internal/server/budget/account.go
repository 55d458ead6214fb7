package budget

import "context"

const (
	// LargeFrame is the size above which a request or a response needs a share. It leaves room for the
	// 1 MiB that producers send by default.
	LargeFrame = 1<<20 + 64<<10

	// FreeElements is how many elements a request may have without waiting for the budget.
	FreeElements = 4096

	// freeFetch is the bytes of records that any response may have. It also has its first batch, whatever the size.
	freeFetch = 1 << 20

	// CostPerElement and the other costs estimate the memory of a request, its prefilled response
	// and the encoding of that.
	CostPerElement  = 512
	costPerTextByte = 3   // for each byte that is not in records, which are never copied
	costPerTinyByte = 100 // for the same bytes, if they are all elements of a Produce request

	usualText = 256 // the header of a Produce request, and a few partitions

	// CostPerOverlap is for the stack of a request's goroutine, and the rounding of its frame.
	CostPerOverlap = 16 << 10
)

// An Account has the shares of one call. The zero value has no budget: it grants everything, and holds nothing.
type Account struct {
	budget *Budget
	held   shares
}

// shares are the bytes that a call holds of each pool.
type shares struct{ frame, decoded, response int64 }

// Open returns an empty account.
func (b *Budget) Open() Account { return Account{budget: b} }

// HoldsShare reports whether the call holds anything.
func (a *Account) HoldsShare() bool { return a.held != shares{} }

// IsAwaited reports whether other calls wait for a pool of which this one holds a share.
func (a *Account) IsAwaited() bool {
	return a.held.frame > 0 && a.budget.frames.hasLine() || a.held.decoded > 0 && a.budget.decoded.hasLine()
}

// ChargeFrame waits until the budget has room for a large frame.
func (a *Account) ChargeFrame(ctx context.Context, size int) error {
	if a.budget == nil {
		return nil
	}
	if err := a.budget.frames.take(ctx, int64(size)); err != nil {
		return err
	}
	a.held.frame = int64(size)
	return nil
}

// ChargeDecoding replaces the share for decoding, and waits until the budget has room for the new one.
func (a *Account) ChargeDecoding(ctx context.Context, elements, textBytes int) error {
	if elements <= FreeElements && textBytes <= LargeFrame || a.budget == nil {
		return nil
	}

	cost := int64(elements)*CostPerElement + int64(textBytes)*costPerTextByte
	a.budget.decoded.giveBack(&a.held.decoded)
	if err := a.budget.decoded.take(ctx, cost); err != nil {
		return err
	}
	a.held.decoded = cost
	return nil
}

// ChargeOverlap charges a small Produce request for staying in memory while the next ones are read. It takes
// the memory of the frame, and its bytes that are not in records. It reports whether the budget has room.
func (a *Account) ChargeOverlap(frameBytes, textBytes int) bool {
	if a.HoldsShare() || a.budget == nil {
		return true
	}

	size := CostPerOverlap + int64(frameBytes) + min(int64(max(0, textBytes-usualText))*costPerTinyByte, FreeElements*CostPerElement)
	if !a.budget.frames.tryTake(size) {
		return false
	}
	a.held.frame = size
	return true
}

// GrantRecords reserves memory for the wanted bytes of records, and returns how many a response may have.
// The result can exceed a small wish. Call it at most once.
func (a *Account) GrantRecords(wanted int64) (room int64) {
	if a.budget == nil {
		return wanted
	}
	a.held.response = a.budget.responses.grant(wanted - freeFetch)
	return freeFetch + a.held.response
}

// ChargeResponse replaces the share for the response, now that its size is known.
func (a *Account) ChargeResponse(size int) error {
	if size <= LargeFrame && a.held.response == 0 || a.budget == nil {
		return nil
	}
	return a.budget.responses.resize(&a.held.response, int64(max(0, size-LargeFrame)))
}

// Close gives back all shares.
func (a *Account) Close() {
	if a.HoldsShare() {
		a.budget.frames.giveBack(&a.held.frame)
		a.budget.decoded.giveBack(&a.held.decoded)
		a.budget.responses.giveBack(&a.held.response)
	}
}
