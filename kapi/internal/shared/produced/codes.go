package produced

import (
	"slices"

	"github.com/kgen-go/kgen/internal/byaddress"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// Codes point to the error codes in a prefilled response, topic by topic. They can be read while a goroutine of
// the handler still fills in that response. Its lists cannot, because a read could see half of a new slice.
type Codes []byaddress.Column[kerror.Code]

// AppendCodes adds those of resp, if that is a Produce response. No handler must have resp yet.
func AppendCodes(codes Codes, resp kwire.Message) Codes {
	l := layoutOf(resp)
	if !l.hasResults() {
		return codes
	}

	topics := l.Topics.In(resp)
	codes = slices.Grow(codes, topics.Len())
	for i := range topics.Len() {
		codes = append(codes, l.code.Of(l.Partitions.In(topics.At(i))))
	}
	return codes
}

// HasFailure reports whether any code is set. If a goroutine sets one meanwhile, Go's memory model
// yields either its old value or its new one, and the caller must be correct with both.
//
//go:norace
func (codes Codes) HasFailure() bool {
	for _, topic := range codes {
		for i := range topic.Len() {
			if *topic.At(i) != kerror.None {
				return true
			}
		}
	}
	return false
}
