package kapi

import "time"

// If a failed request ends the connection of an idempotent producer, that resends every batch whose
// response it has not read. This file keeps stored batches from being among them.

// reconnectPause is how long new connections wait after that. If librdkafka has lost its last connection,
// it reconnects and resends at once, but a few milliseconds later drops the new connection too, and starts
// over from its bootstrap servers. The batches that it has sent in between would be stored twice.
//
// Responding with a retriable code instead of closing is not safe. Only a new connection helps if the error
// belongs to the old one, as in a gateway that has lost its broker, so the producer would give up its records.
const reconnectPause = 200 * time.Millisecond

// prepareForResend runs when no request of the connection is left.
func (c *serverConn) prepareForResend() {
	endedInRequest := c.active || c.aborted.Load()
	if !endedInRequest || !c.hasSequences {
		return
	}

	c.drain() // so that linger lets the earlier responses arrive
	resumeAt := time.Now().Add(reconnectPause)
	c.server.resumeAt.Store(&resumeAt)
}

// awaitResume delays a new connection, which may be that of such a producer.
func (s *Server) awaitResume() {
	if resumeAt := s.resumeAt.Load(); resumeAt != nil {
		time.Sleep(time.Until(*resumeAt))
	}
}
