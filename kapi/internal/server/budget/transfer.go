package budget

import (
	"fmt"
	"net"
	"sync/atomic"
	"time"

	"github.com/kgen-go/kgen/kapi/internal/server/stall"
)

// holderPatience is how long a client may take to transfer LargeFrame bytes while others lack its
// share. A limit for the whole transfer would end all of them once a shared link is busy enough.
const holderPatience = 5 * time.Second

var errHolderStalled = fmt.Errorf("the client has transferred less than 1 MiB in %v, while others wait for Server.MemoryBudget", holderPatience)

// A Transfer reads the request or writes the response of a call that holds a share.
type Transfer struct {
	Move  func([]byte) (int, error) // reads or writes all of its argument, or fails
	Timer *stall.Timer              // interrupts Move; the caller must stop it afterward
	Limit time.Duration             // for the whole transfer, even if nobody waits; zero means none

	// Overlaps means that the call also keeps the later calls of its connection from giving back their shares.
	Overlaps bool
}

// Supervise returns a writer that passes its data to t.Move. If the client is too slow for those who
// wait for the shares in a, it loses its connection before they lose theirs.
func (a *Account) Supervise(t Transfer) *Supervisor {
	s := &Supervisor{Transfer: t, budget: a.budget, held: a.held}
	if t.Limit > 0 {
		s.giveUpAt = t.Timer.Now().Add(t.Limit)
	}
	return s
}

// A Supervisor times one transfer.
type Supervisor struct {
	Transfer
	budget    *Budget
	held      shares
	giveUpAt  time.Time // or zero
	left      int       // the bytes until the timer starts over
	isEvicted atomic.Bool
}

func (s *Supervisor) Write(data []byte) (done int, err error) {
	for done < len(data) && err == nil {
		if s.left == 0 {
			s.restartTimer()
		}
		var n int
		n, err = s.Move(data[done:min(len(data), done+s.left)])
		done, s.left = done+n, s.left-n
	}
	return done, s.explain(err)
}

// WriteParts makes the whole transfer with move in place of Move, for a socket that takes many parts at once. It consumes parts.
func (s *Supervisor) WriteParts(parts net.Buffers, move func(net.Buffers) error) (err error) {
	var step net.Buffers
	for len(parts) > 0 && err == nil {
		step = step[:0]
		for s.restartTimer(); s.left > 0 && len(parts) > 0; {
			n := min(s.left, len(parts[0]))
			step, s.left = append(step, parts[0][:n]), s.left-n
			if parts[0] = parts[0][n:]; len(parts[0]) == 0 {
				parts = parts[1:]
			}
		}
		err = move(step)
	}
	return s.explain(err)
}

// explain returns the reason for the result of a move.
func (s *Supervisor) explain(err error) error {
	if err != nil && s.isEvicted.Load() {
		return errHolderStalled
	}
	return err
}

func (s *Supervisor) restartTimer() {
	s.left = LargeFrame
	shortages := s.budget.responses.shortages.Load()
	s.Timer.StartUnless(holderPatience, func() (isExcused bool) {
		if s.keepsOthersWaiting() || s.held.response > 0 && s.budget.responses.shortages.Load() > shortages {
			s.isEvicted.Store(true)
			return false
		}
		return s.giveUpAt.IsZero() || time.Now().Before(s.giveUpAt)
	})
}

// keepsOthersWaiting reports whether a pool has a line that the call holds up.
func (s *Supervisor) keepsOthersWaiting() bool {
	holdsFrames, holdsDecoded := s.held.frame > 0 || s.Overlaps, s.held.decoded > 0 || s.Overlaps
	return holdsFrames && s.budget.frames.hasLine() || holdsDecoded && s.budget.decoded.hasLine()
}
