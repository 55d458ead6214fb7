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
// Such a response waits in conversation.unmatched until it is given up. For those that
// arrive before the server's frame boundaries are known, see orphanRun.

// maxListed limits the correlation IDs in a note.
const maxListed = 5

// giveUpUnmatched stops waiting for the requests of the n oldest unmatched responses.
// If some of the client's bytes are missing, the requests are assumed to be among them.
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
		c.client.gap.lostRequests += n // for the note about the gap, which is still to come
	default:
		// An earlier note has said that data of the client is missing.
	}
}

// noteOrphans writes a note for the orphans that answer requests with acks=0, and one for
// the others. Kafka does not answer such requests, but some compatible services do.
func (c *conversation) noteOrphans(ids []int32) {
	var absent, acks0 []string
	for _, id := range ids {
		if c.acks0.contains(id) {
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
