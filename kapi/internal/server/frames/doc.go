// Package frames owns the memory that the connections of a server or a gateway share for their frames.
// A [Reader] reads a frame into a [Buffer] that is reused, and a [Frame] is an encoded message to send.
//
// It reads messages without changing them, and touches a connection only to read or write one frame.
package frames
