// Package poison has a switch for the project's own tests, which cannot import the packages below kapi/internal.
package poison

import "sync/atomic"

// Frames makes every server overwrite the frames that it releases, as it does under the race detector. Those are
// Produce requests, and the responses with records that a gateway has read from its brokers.
var Frames atomic.Bool
