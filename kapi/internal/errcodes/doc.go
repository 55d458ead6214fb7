// Package errcodes finds the error codes of a response, with one cached tree for each type.
// It only reads messages.
package errcodes
