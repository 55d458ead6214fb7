//go:build unix

package production_test

import "encoding/binary"

// A fault decides what becomes of the victim of a link. It must close the link's connection
// to the service. That to the client closes when it returns.
type fault func(r *relay, l *link)

// The last fault is not delayRequest, which waits for another.
var allFaults = []fault{loseResponse, killAfterWrite, cutAfterRequest, delayRequest, stallWrite, cutWithinRequest, killDuringWrite}

// An event counts only if its fault has had the intended effect.
const (
	resentAfterLoss  event = "resent after a lost response"
	resentAfterKill  event = "resent to the next process"
	resentAfterCut   event = "resent after a cut"
	deliveredLate    event = "delivered late"
	timedOut         event = "timed out"
	truncatedRequest event = "truncated"
	killedInWrite    event = "killed with a write pending"
)

var allEvents = []event{resentAfterLoss, resentAfterKill, resentAfterCut, deliveredLate, timedOut, truncatedRequest, killedInWrite}

// loseResponse drops the acknowledgment of a stored batch.
func loseResponse(r *relay, l *link) {
	defer l.server.Close()
	if l.send() && l.awaitAcknowledgment() {
		r.expectResend(l.victim, resentAfterLoss)
	}
}

// killAfterWrite is like loseResponse, but the resend reaches a process that knows only what is on disk.
func killAfterWrite(r *relay, l *link) {
	defer l.server.Close()
	if l.send() && l.awaitAcknowledgment() {
		r.expectResend(l.victim, resentAfterKill)
		l.crash()
	}
}

// cutAfterRequest makes the resend arrive while the first attempt waits for its flush.
func cutAfterRequest(r *relay, l *link) {
	defer l.server.Close()
	if l.send() {
		r.expectResend(l.victim, resentAfterCut)
	}
}

// delayRequest delivers a request on its old connection, long after the producer has resent it and gone on.
func delayRequest(r *relay, l *link) {
	r.delay(func() {
		defer l.server.Close()
		if l.send() {
			<-l.acknowledged
			r.note(deliveredLate)
		}
	})
}

// stallWrite lets a write take until the producer gives up on it.
func stallWrite(r *relay, l *link) {
	defer l.server.Close()
	if !l.send() {
		return
	}
	thaw := r.service.freeze()
	defer thaw()
	if l.awaitTimeout() {
		r.note(timedOut)
	}
}

func cutWithinRequest(r *relay, l *link) {
	defer l.server.Close()
	frame := l.victim.frame
	start := append(binary.BigEndian.AppendUint32(nil, uint32(len(frame))), frame[:len(frame)/2]...)
	if _, err := l.server.Write(start); err == nil {
		r.note(truncatedRequest)
	}
}

func killDuringWrite(r *relay, l *link) {
	defer l.server.Close()
	if l.send() {
		l.crash()
		r.note(killedInWrite)
	}
}

func (l *link) crash() {
	l.tracef("kill")
	if err := l.relay.service.crash(); err != nil {
		l.relay.t.Error(err)
	}
}
