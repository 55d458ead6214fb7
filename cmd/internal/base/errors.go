package base

import (
	"io/fs"
	"os"
	"strings"

	"github.com/kgen-go/kgen/internal/text/printable"
)

// ErrorText returns the text of err, with the paths in errors of the operating system escaped.
//
// An error can have several lines, so whoever prints it cannot tell which line breaks belong to a path.
// Code that puts a path into an error therefore escapes it with [printable.Line], but package os does not.
func ErrorText(err error) string {
	text := err.Error()
	for _, cause := range causes(err) {
		switch cause.(type) {
		case *fs.PathError, *os.LinkError:
			text = strings.ReplaceAll(text, cause.Error(), printable.Line(cause.Error()))
		}
	}
	return text
}

// causes returns err and all errors that it wraps or joins.
func causes(err error) []error {
	all := []error{err}
	switch err := err.(type) {
	case nil:
		return nil
	case interface{ Unwrap() error }:
		all = append(all, causes(err.Unwrap())...)
	case interface{ Unwrap() []error }:
		for _, inner := range err.Unwrap() {
			all = append(all, causes(inner)...)
		}
	}
	return all
}
