package capture

import (
	"fmt"
	"strings"
)

// This file reports orphans: responses for which no request will ever wait, usually
// because the capture began after their requests were sent:
//
//	responses with correlation IDs 7, 8: their requests are not in the capture
//
// If the server's frame boundaries are known, an orphan is read like any response, and waits
// in conversation.unmatched until it is given up. If not, the search for a frame discards
// it, because its correlation ID is not pending. An orphanRun recognizes those.

// maxListed limits the correlation IDs in a note.
const maxListed = 5

// giveUpUnmatched stops waiting for the requests of the n oldest unmatched responses.
func (c *conversation) giveUpUnmatched(n int) {
	var ids []int32
	for _, r := range c.unmatched[:n] {
		ids = append(ids, correlationID(r.frame))
	}
	c.removeUnmatched(0, n)

	switch {
	case c.client.gaps == 0:
		c.noteOrphans(ids)
	case c.client.gap != nil:
		c.client.gap.lostRequests += n
	default:
		// An earlier note has said that data of the client is missing.
	}
}

// An orphanRun tests the guess that all the discarded bytes of a side are whole responses,
// back to back. They may be too large to keep, so it only hops from one size to the next:
//
//	|-- response #7 --|-- response #8 --|-- response #9, which is pending
//	|------- discarded -------|-- buffer ...
//	                          |- next ->|
//
// The guess is confirmed if the last hop ends exactly where the discarded bytes do.
type orphanRun struct {
	ids []int32 // the first correlation IDs, and one more if not all can be listed
	// next is the offset in the buffer at which the next response should begin. It becomes
	// negative for good if other bytes are discarded there, which refutes the guess.
	next int
}

// extendOrphanRun follows the run of s through the first n bytes of its buffer, which
// the caller is about to remove.
func (c *conversation) extendOrphanRun(s *side, n int) {
	if s.gaps > 0 {
		return // sizes cannot be followed across a gap
	}

	run := &s.orphans
	for 0 <= run.next && run.next < n && c.looksLikeOrphan(s.data[run.next:]) {
		frame := s.data[run.next:]
		listed := run.ids[:min(len(run.ids), maxListed)]
		run.ids = append(listed, correlationID(frame))
		run.next += frameSize(frame)
	}
	run.next -= n
}

// looksLikeOrphan reports whether data may begin with a response that no request awaits.
func (c *conversation) looksLikeOrphan(data []byte) bool {
	if len(data) < responseIDEnd {
		return false
	}
	size := sizeEnd + sizeField(data)
	return responseIDEnd <= size && size <= maxFrame && c.pending[correlationID(data)] == nil
}

// takeOrphanRun ends the run of the server s, at the end of the connection. If the run is
// confirmed, it returns the correlation IDs, and their bytes no longer count as unread.
func (c *conversation) takeOrphanRun(s *side) []int32 {
	unframed := 0 // buffered bytes in which the search has found no frame
	if !s.synced {
		unframed = len(s.data)
	}
	c.extendOrphanRun(s, unframed)

	if confirmed := s.gaps == 0 && s.orphans.next == 0; !confirmed {
		return nil
	}
	c.consume(s, unframed)
	s.discarded = 0
	return s.orphans.ids
}

// An idRange is an inclusive range of correlation IDs.
type idRange struct{ first, last int32 }

// rememberAcks0 records a Produce request with acks=0. It never becomes pending, but some
// services do answer it. Correlation IDs increase, so the first and the last are enough.
func (c *conversation) rememberAcks0(id int32) {
	if c.acks0 == nil {
		c.acks0 = &idRange{first: id}
	}
	c.acks0.last = id
}

// noteOrphans writes a note for the orphans that answer requests with acks=0, and one for the others.
func (c *conversation) noteOrphans(ids []int32) {
	var absent, acks0 []string
	for _, id := range ids {
		if c.acks0 != nil && c.acks0.first <= id && id <= c.acks0.last {
			acks0 = append(acks0, fmt.Sprint(id))
		} else {
			absent = append(absent, fmt.Sprint(id))
		}
	}

	c.noteResponses(absent,
		"its request is not in the capture",
		"their requests are not in the capture")
	c.noteResponses(acks0,
		"unexpected, because its request has acks=0",
		"unexpected, because their requests have acks=0")
}

// noteResponses writes a note with the text for one response or for many, if there are any.
func (c *conversation) noteResponses(ids []string, one, many string) {
	if len(ids) > maxListed {
		ids = append(ids[:maxListed], "...")
	}

	switch name := c.name(c.server()); {
	case len(ids) == 1:
		c.out.note("%s: response with correlation ID %s: %s", name, ids[0], one)
	case len(ids) > 1:
		c.out.note("%s: responses with correlation IDs %s: %s", name, strings.Join(ids, ", "), many)
	}
}
