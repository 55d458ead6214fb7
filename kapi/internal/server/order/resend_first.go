package order

import "math"

// This file has the rule for the first batch that the server gets from an unknown producer. A producer is unknown
// in a partition until a handler acknowledges one of its batches (but see noteOutcome) or one is restored,
// and again after an eviction.
//
// A producer starts at 0, so a higher first number leaves a gap. The missing batches may be on their way to a
// former leader, and must then be stored first. But they may also have expired long ago. The server cannot tell,
// so it refuses the batch, and waits for the producer to resend from its first unacknowledged one.
//
// Here a producer sends 6 and 7, and loses both responses with connection A. Like franz-go, it starts
// connection B with the later batch. In the second case, another node has stored 6 in the meantime:
//
//	connection      A        A        B        B        B
//
//	6 returns       6        7        7        6        7
//	                refused  refused  refused  served   served
//
//	6 is elsewhere  6        7        7        7        7
//	                refused  refused  refused  refused  served
//
// So a batch gets through in one of two ways:
//
//   - It has the lowest number that was refused. That counts on any connection, because a busy Cluster
//     resends on another one.
//   - It comes on the connection of the latest failure, and the last batch that the table has refused was a
//     resend, like the fourth batch in the second case. Only the connection's backlog then decides, because the
//     lowest number may never return, and Platformatic's client resends in any order. The first resend of a
//     higher number must still be refused, because librdkafka can resend a later batch first.
//
// The rule has two exceptions. It does not apply in the versions of Produce that KafkaJS uses, and
// a server without peers refuses nobody whom it has not refused before.

// lastVersionOfKafkaJS is that of Produce. After a refusal, KafkaJS can resend stored records under new numbers.
const lastVersionOfKafkaJS = 7

// A brokerCount is what a server's responses to Metadata reveal about its peers.
type brokerCount struct {
	hasHandler bool
	most       int // in any response, because a node may list only itself while the others are down
}

// note takes how many brokers the handler has listed, or 0 for a handler that has just been registered.
func (c *brokerCount) note(listed int) { c.hasHandler, c.most = true, max(c.most, listed) }

// mayHavePeers is true until the handler lists a broker, because a node that has
// just started can take over a partition before any client asks it for Metadata.
func (c brokerCount) mayHavePeers() bool { return c.hasHandler && c.most != 1 }

// A gapHistory sums up the batches of a source that the table has refused for a gap.
// It omits those that a connection's backlog has refused.
type gapHistory struct {
	lowest    int32 // of their sequence numbers, or 0 if there are none; noteOutcome can advance it
	wasResend bool  // the last one came on the connection of the latest failure
}

// awaitsFirst reports whether the source's next batch would be the first of an unknown producer.
// While a handler has a batch, the next one must follow that one instead.
func (s *sourceState) awaitsFirst() bool { return !s.isKnown && s.running == 0 }

// mayStartWith reports whether a batch that has arrived on conn may be the first of an unknown producer.
func (s *sourceState) mayStartWith(b *arrivedBatch, conn uint64, brokers brokerCount) bool {
	switch {
	case b.start == 0, b.version <= lastVersionOfKafkaJS:
		return true
	case s.gaps.lowest == 0:
		return !brokers.mayHavePeers()
	}

	backlogDecides := s.gaps.wasResend && conn == s.failedOn
	return b.start == s.gaps.lowest || backlogDecides
}

// noteGap takes a batch that the table refuses. It must precede [resendTable.finish], which makes that refusal the latest failure.
func (s *sourceState) noteGap(b *arrivedBatch, conn uint64) {
	if s.gaps.lowest == 0 || isLater(s.gaps.lowest, b.start) {
		s.gaps.lowest = b.start
	}
	s.gaps.wasResend = conn == s.failedOn
}

// noteOutcome takes a batch that a handler has finished.
//
// A handler can acknowledge one without a receipt, as with DUPLICATE_SEQUENCE_NUMBER. The table then has no stored batch
// that would reveal a gap. So a producer that has had batches refused stays unknown, and may go on with the next number.
func (s *sourceState) noteOutcome(b *arrivedBatch) {
	switch {
	case !b.outcome.isAcknowledged:
	case b.outcome.hasReceipt, s.gaps.lowest == 0:
		s.isKnown = true
	default:
		s.gaps = gapHistory{lowest: b.end & math.MaxInt32}
	}
}
