package pace

import (
	"sync"
	"time"

	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kwire"
)

// maxThrottle caps the delay that one response can impose. The field allows 24 days.
const maxThrottle = 5 * time.Minute

// A Throttle tracks how long a broker has told the client to pause. It is safe for
// concurrent use.
type Throttle struct {
	mu    sync.Mutex
	until time.Time
}

// Extend makes the pause last for at least d from now.
func (t *Throttle) Extend(d time.Duration) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if until := time.Now().Add(d); until.After(t.until) {
		t.until = until
	}
}

// End returns when the last pause ends or has ended, or the zero time if there was none.
func (t *Throttle) End() time.Time {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.until
}

// Remaining returns how long the pause lasts from now. It is not positive if there is none.
func (t *Throttle) Remaining() time.Duration {
	if end := t.End(); !end.IsZero() {
		return time.Until(end)
	}
	return 0
}

// ThrottleTime returns how long a client must pause after a response.
func ThrottleTime(resp kwire.Message, version int16) time.Duration {
	wait := apis.Milliseconds(byname.Field(resp, "ThrottleTimeMs"))
	if wait == 0 || version < apis.Of(resp).ThrottleFrom {
		return 0
	}
	return min(wait, maxThrottle)
}
