// Package errcodes finds the error codes of a response, with one cached tree for each type.
// It touches only messages, and changes none.
package errcodes
