package fault

import (
	"fmt"

	"github.com/kgen-go/kgen/internal/text/printable"
)

// A peer's text must not break the line of an error or control a terminal. That applies to
// addresses and to the names of topics and groups too, because they can come from responses.
// Format such text with %q, with printable.Line, or with the functions in this file.

// PartitionLabel identifies a partition in an error message, as in "orders-0".
func PartitionLabel(topic string, partition int32) string {
	return fmt.Sprintf("%s-%d", printable.Line(topic), partition)
}

// Escaped returns err if its text is printable. Otherwise it wraps err in an error that escapes the text.
// It is for errors that are already formatted, such as those of other packages.
func Escaped(err error) error {
	if err == nil || IsPrintable(err.Error()) {
		return err
	}
	return &escapedError{err}
}

func IsPrintable(text string) bool { return printable.Line(text) == text }

type escapedError struct{ err error }

func (e *escapedError) Error() string { return printable.Line(e.err.Error()) }
func (e *escapedError) Unwrap() error { return e.err }
