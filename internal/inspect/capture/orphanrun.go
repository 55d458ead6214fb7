package capture

// An orphanRun recognizes whole responses among the bytes that the search for a frame discards.
//
// The search accepts only a response to a pending request. So if a capture begins after
// requests #7 and #8 were sent, their responses, the orphans, are discarded. They may be too
// large to keep, so the run sees them piece by piece, and hops from one size to the next:
//
//	|-- #7, 20 bytes --|-- #8, 30 bytes --|-- #9, which is pending ...
//	|-- 35 bytes discarded ------|            IDs 7 and 8; remaining is 15
//	                             |-- 15 --|   remaining is 0
//
// If the last hop ends exactly where the discarded bytes do, they were whole responses.
type orphanRun struct {
	remaining int  // bytes of the last response that have not been discarded yet
	refuted   bool // a hop has ended at something other than an orphan

	count    int     // responses so far
	firstIDs []int32 // correlation IDs of the first maxListed responses
	lastID   int32
}

// add counts a response with the given correlation ID.
func (r *orphanRun) add(id int32) {
	r.count++
	r.lastID = id
	if r.count <= maxListed {
		r.firstIDs = append(r.firstIDs, id)
	}
}

// sampleIDs returns the correlation IDs of the first maxListed responses and of the last one.
func (r *orphanRun) sampleIDs() []int32 {
	if r.count > maxListed {
		return append(r.firstIDs, r.lastID)
	}
	return r.firstIDs
}

// isWhole reports whether all the bytes so far are whole responses.
func (r *orphanRun) isWhole() bool { return !r.refuted && r.remaining == 0 }

// extendOrphanRun adds the first n bytes in the buffer of s to its run. They must still be
// in the buffer, because a header that begins among them may end after them.
func (c *conversation) extendOrphanRun(s *side, n int) {
	run := &s.orphans
	if run.refuted || s.gaps > 0 { // sizes cannot be followed across a gap
		return
	}

	next := run.remaining // offset of the next response
	for next < n {
		data := s.data[next:]
		if !c.looksLikeOrphan(data) {
			run.refuted = true
			return
		}
		run.add(correlationID(data))
		next += frameSize(data)
	}
	run.remaining = next - n
}

// looksLikeOrphan reports whether data may begin with a response that no request awaits.
func (c *conversation) looksLikeOrphan(data []byte) bool {
	if len(data) < responseIDEnd {
		return false
	}
	size := sizeEnd + sizeField(data)
	return responseIDEnd <= size && size <= maxFrame && c.pending[correlationID(data)] == nil
}

// finishOrphanRun completes the server's run. Call it once, at the end of the connection.
// If the run is whole, it returns the IDs for noteOrphans, and clears the bytes that
// reportUnread would otherwise report as well. If not, it returns nil.
func (c *conversation) finishOrphanRun(server *side) []int32 {
	// A search that has found no frame still holds the last bytes that it rejected.
	rejected := 0
	if !server.synced {
		rejected = len(server.data)
	}
	c.extendOrphanRun(server, rejected)

	if server.gaps > 0 || !server.orphans.isWhole() {
		return nil
	}

	c.consume(server, rejected)
	server.discarded = 0
	return server.orphans.sampleIDs()
}
