package capture

// ReadWithLimit is [Read] with another memory limit, in bytes.
var ReadWithLimit = read

// Held returns the memory in use, in bytes.
func (l *Live) Held() int { return l.out.held }

// Limit changes the memory limit, in bytes.
func (l *Live) Limit(n int) { l.out.limit = n }
