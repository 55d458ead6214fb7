package kapi

import "context"

// A semaphore admits as many holders as the channel has capacity, and waiters in order of
// arrival. A nil semaphore admits everyone.
type semaphore chan struct{}

// holders returns the number of callers that have entered and not left. It is 0 if sem is nil.
func (sem semaphore) holders() int { return len(sem) }

// tryEnter enters sem if that needs no wait, and reports whether it did.
func (sem semaphore) tryEnter() bool {
	select {
	case sem <- struct{}{}:
		return true
	default:
		return sem == nil
	}
}

func (sem semaphore) leave() {
	if sem != nil {
		<-sem
	}
}

// enter waits until sem admits the caller, unless the call is interrupted. If it returns nil,
// the caller must leave sem later.
func (s *session) enter(ctx context.Context, sem semaphore) error {
	if err := s.interrupted(ctx); err != nil || sem.tryEnter() {
		return err
	}

	select {
	case sem <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	case <-s.life.Done():
		return errClusterClosed
	}
}
