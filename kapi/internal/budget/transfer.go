package budget

import (
	"fmt"
	"io"
	"sync/atomic"
	"time"

	"github.com/kgen-go/kgen/kapi/internal/stall"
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
func (a *Account) Supervise(t Transfer) io.Writer {
	s := &supervisor{Transfer: t, budget: a.budget, held: a.held}
	if t.Limit > 0 {
		s.giveUpAt = t.Timer.Now().Add(t.Limit)
	}
	return s
}

type supervisor struct {
	Transfer
	budget    *Budget
	held      shares
	giveUpAt  time.Time // or zero
	left      int       // the bytes until the timer starts over
	isEvicted atomic.Bool
}

func (s *supervisor) Write(data []byte) (done int, err error) {
	for done < len(data) && err == nil {
		if s.left == 0 {
			s.restartTimer()
		}
		var n int
		n, err = s.Move(data[done:min(len(data), done+s.left)])
		done, s.left = done+n, s.left-n
	}
	if err != nil && s.isEvicted.Load() {
		err = errHolderStalled
	}
	return done, err
}

func (s *supervisor) restartTimer() {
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
func (s *supervisor) keepsOthersWaiting() bool {
	holdsFrames, holdsDecoded := s.held.frame > 0 || s.Overlaps, s.held.decoded > 0 || s.Overlaps
	return holdsFrames && s.budget.frames.hasLine() || holdsDecoded && s.budget.decoded.hasLine()
}
