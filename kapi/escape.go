package kapi

import (
	"fmt"

	"github.com/kgen-go/kgen/internal/text/printable"
)

// A peer's text must not break the line of an error or control a terminal. That applies to
// addresses and to the names of topics and groups too, because they can come from responses.
// Format such text with %q, with printable.Line, or with the functions in this file.

// partitionLabel identifies a partition in an error message, as in "orders-0".
func partitionLabel(topic string, partition int32) string {
	return fmt.Sprintf("%s-%d", printable.Line(topic), partition)
}

// escaped returns err if its text is printable. Otherwise it wraps err in an error that escapes the text.
// It is for errors that are already formatted, such as those of other packages.
func escaped(err error) error {
	if err == nil || isPrintable(errorText(err)) {
		return err
	}
	return &escapedError{err}
}

// errorText returns err.Error(), or "" if that panics, as it can for a nil pointer. Package fmt
// tolerates the panic too, but would prefer a Format method, whose text can differ.
func errorText(err error) string {
	defer func() { _ = recover() }()
	return err.Error()
}

func isPrintable(text string) bool { return printable.Line(text) == text }

type escapedError struct{ err error }

func (e *escapedError) Error() string { return printable.Line(e.err.Error()) }
func (e *escapedError) Unwrap() error { return e.err }
