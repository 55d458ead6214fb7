package fault

import (
	"errors"
	"fmt"

	"github.com/kgen-go/kgen/internal/text/printable"
	"github.com/kgen-go/kgen/kerror"
)

// FromCode returns a code and the broker's message, which may be empty, as an error.
func FromCode(code kerror.Code, message string) error {
	if code == kerror.None || message == "" {
		return code.Err()
	}
	return fmt.Errorf("%w: %s", code.Err(), printable.Line(message))
}

// Code returns the Kafka error code in err, or None.
func Code(err error) kerror.Code {
	if err == nil {
		return kerror.None
	}
	var coded *kerror.Error
	if !errors.As(err, &coded) {
		return kerror.None
	}
	return coded.Code
}
