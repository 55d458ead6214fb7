//go:build race

package kapi

// raceDetector turns off writev. The detector knows that a write precedes the peer's read, but
// not that a writev does. It would fail a test that reads a handler's variables after the response.
const raceDetector = true
