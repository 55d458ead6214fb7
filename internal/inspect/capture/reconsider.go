package capture

import "slices"

// This file returns to the server's bytes that the search for a frame has rejected. A
// response is recognized by its request, so a new request may explain them.
//
// Usually one of the next few responses ends the search, so it simply starts over. If that
// keeps failing, as it does when all responses are malformed, the rejected offsets get an
// index. A request then costs only as much as the candidates with its correlation ID:
//
//	rejected bytes   |-- #1, malformed --|-- #2, malformed --|-- #4 --|
//	request #3       no candidate, so nothing is judged
//	request #4       one candidate, at which the search continues

const (
	// maxRestarts is the number of times that a search starts over before it gets an index,
	// which can take much more memory than the bytes.
	maxRestarts = 16
	// indexEntryCost is the memory for an entry of a candidateIndex, in bytes.
	indexEntryCost = 64
)

// A candidateIndex finds the rejected offsets that have a given correlation ID. It stores
// positions: offsets in the buffer as it was when the index was created.
type candidateIndex struct {
	start int // position of the first byte in the buffer
	end   int // position up to which the buffer is indexed
	count int // of the positions in byID

	byID map[int32][]int // the positions with a valid size, in ascending order
	// ruledOut has the position below which no response to such a call begins. It saves
	// decoding the same candidates again if a client reuses a correlation ID.
	ruledOut map[callKind]int
	// unsettled has the IDs whose candidates may get another verdict now: those of new
	// requests, and those of candidates that were incomplete.
	unsettled map[int32]bool
}

// A callKind has all that the verdict on a complete response needs to know of a call.
type callKind struct {
	id           int32
	key, version int16
}

func newCandidateIndex() *candidateIndex {
	return &candidateIndex{byID: map[int32][]int{}, ruledOut: map[callKind]int{}, unsettled: map[int32]bool{}}
}

// cost returns the memory that x counts for in the budget, in bytes.
func (x *candidateIndex) cost() int { return (x.count + len(x.ruledOut)) * indexEntryCost }

// extend indexes the offsets in buffer below scanned.
func (x *candidateIndex) extend(buffer []byte, scanned int) {
	for x.end = max(x.end, x.start); x.end < x.start+scanned; x.end++ {
		if data := buffer[x.end-x.start:]; hasResponseSize(data) {
			id := correlationID(data)
			x.byID[id] = append(x.byID[id], x.end)
			x.count++
		}
	}
}

// reconsider moves s.scanned back, so that no offset below it has a verdict other than no.
func (c *conversation) reconsider(s *side) {
	x := s.index
	if x == nil {
		s.scanned = 0
		s.restarts++
		if s.restarts > maxRestarts {
			s.index = newCandidateIndex()
		}
		return
	}

	before := x.cost()
	x.extend(s.data, s.scanned)

	unsettled := x.unsettled
	x.unsettled = map[int32]bool{}
	for id := range unsettled {
		if call := c.pending[id]; call != nil {
			c.reconsiderFor(s, call)
		}
	}
	c.addHeld(x.cost() - before)
}

// reconsiderFor moves s.scanned back to the first offset that may have the response to call.
func (c *conversation) reconsiderFor(s *side, call *Call) {
	x := s.index
	kind := callKind{id: call.CorrelationID, key: call.APIKey, version: call.Version}
	positions := x.byID[kind.id]
	first, _ := slices.BinarySearch(positions, max(x.start, x.ruledOut[kind]))

	for _, position := range positions[first:] {
		at := position - x.start
		if at >= s.scanned {
			return
		}
		if c.searchResponse(s, at) != no {
			s.scanned = at
			return
		}
		if !x.unsettled[kind.id] {
			x.ruledOut[kind] = position + 1
		}
	}
}

// searchResponse is judgeResponse for the search. It notes in the index, if there is one,
// that the rejection of an incomplete candidate is not final.
func (c *conversation) searchResponse(s *side, at int) verdict {
	c.out.searched++
	v := c.judgeResponse(s, at)
	if v != no || s.index == nil {
		return v
	}

	data := s.data[at:]
	if call := c.callAnsweredBy(data); call != nil && len(data) < frameSize(data) {
		s.index.unsettled[call.CorrelationID] = true
	}
	return no
}

// advanceIndex records that n bytes have left the buffer of s. It drops an index that is
// mostly about such bytes, and the next request starts a new one.
func (c *conversation) advanceIndex(s *side, n int) {
	if s.index == nil {
		return
	}

	s.index.start += n
	if s.index.start > maxUnidentified || len(s.data) == 0 {
		c.dropIndex(s)
	}
}

// dropIndex returns the memory of the index of s, if it has one, to the budget.
func (c *conversation) dropIndex(s *side) {
	if s.index != nil {
		c.addHeld(-s.index.cost())
		s.index = nil
	}
}
