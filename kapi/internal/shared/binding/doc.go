// Package binding checks that the type of a message has the fields that a client needs, and keeps
// harmful values out of requests. It changes only copies of the caller's messages, and does no I/O.
package binding
