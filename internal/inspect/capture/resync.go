package capture

// This file finds the start of a frame in bytes that may begin anywhere, as they do at the
// start of a capture and after a gap. Frames have no marker, so the search asks at each
// offset whether one begins there; verdict.go has the rules.
//
//	|-- last 6 bytes of request #3 --|-- request #4 --|-- request #5 ...
//	 no   no   no   no   no   no      yes
//
// The six bytes are discarded, and the side is synced: from here on, each size leads to
// the next frame. The first request of a connection also shows which side is the client.

// maxUnidentified limits the bytes that a side keeps after a search without result.
const maxUnidentified = 64 << 10

// resync searches the buffer of s for the next frame, and discards what is before it. It
// reports whether s is then synced. If not, the next call continues the search.
func (c *conversation) resync(s *side) bool {
	if c.isServer(s) && s.requestsAtScan != c.requests {
		c.reconsider(s)
		s.requestsAtScan = c.requests
	}

	switch c.scan(s) {
	case no:
		c.trimUnidentified(s)
		return false
	case unsure:
		c.discard(s, s.scanned) // the next search starts with the same candidate
		return false
	}

	c.discard(s, s.scanned)
	c.dropIndex(s)
	s.synced, s.restarts = true, 0
	if c.client == nil {
		c.adoptClient(s)
	}
	return true
}

// scan advances s.scanned to the first offset whose verdict is yes or unsure, and returns
// that verdict. It returns no if too few bytes are left to judge.
func (c *conversation) scan(s *side) verdict {
	// Until the client is known, both sides are searched for requests.
	judge, need := c.judgeRequest, clientIDStart
	if c.isServer(s) {
		judge, need = c.searchResponse, responseIDEnd
	}

	for ; s.scanned+need <= len(s.data); s.scanned++ {
		if v := judge(s, s.scanned); v != no {
			return v
		}
	}
	return no
}

// trimUnidentified limits the buffer of s, in which no frame was found.
func (c *conversation) trimUnidentified(s *side) {
	keep := maxUnidentified // it may hold responses to requests that are yet to be found
	if s == c.client {
		keep = clientIDStart // only an incomplete header can still become a request
	}

	if extra := len(s.data) - keep; extra > 0 {
		c.discard(s, extra)
		s.fromStart = false
	}
}

// adoptClient makes s the client, and reads what the other side has buffered as responses.
func (c *conversation) adoptClient(s *side) {
	c.client = s

	server := c.server()
	server.synced = server.fromStart // a connection begins with a frame
	c.readFrames(server)
}

// readWithoutWaiting is like readFrames before a gap or the end of the connection. No more
// bytes can confirm an incomplete candidate, so the search rejects it and looks behind it.
//
// The mode is a field of the conversation because it also applies to the server's bytes,
// which are searched again for each request that is found.
func (c *conversation) readWithoutWaiting(s *side) {
	// Judge the last offset once more: a late SYN changes the evidence without adding bytes.
	s.scanned = max(s.scanned-1, 0)

	c.cannotWait = true
	c.readFrames(s)
	c.cannotWait = false
}
