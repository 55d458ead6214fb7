package capture

import (
	"fmt"
	"time"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/text/phrase"
	"github.com/kgen-go/kgen/kerror"
)

// ResponseSize returns the size of the response's frame in bytes, even if it is truncated.
func (c *Call) ResponseSize() int {
	return max(len(c.Response), int(layout.ClaimedSize(c.PartialResponse)))
}

// IsAnswered reports whether the capture has the response, or its start.
func (c *Call) IsAnswered() bool { return c.Outcome == Answered || c.PartialResponse != nil }

// Decode decodes frame as the request or the response of the call. It returns nil if frame
// is nil, or if the message is unknown or a token.
func (c *Call) Decode(
	catalog *layout.Catalog, frame []byte, t model.MessageType, opts layout.Options,
) (*layout.Decoded, error) {
	m, version := c.Message, c.Version
	if t == model.Response {
		m, version = catalog.ResponseTo(c.APIKey, version, frame)
	}

	if m == nil || frame == nil || c.Token {
		return nil, nil
	}
	return catalog.Decode(frame, m, version, layout.WholeFrame, opts)
}

// Latency returns the time from the end of the request to the end of the
// response. It returns false if there is no response or the capture has no times.
func (c *Call) Latency() (time.Duration, bool) {
	if !c.IsAnswered() || c.Time.IsZero() || c.ResponseTime.IsZero() {
		return 0, false
	}
	return c.ResponseTime.Sub(c.Time), true
}

// Summary describes the call in one line. A call with a truncated response counts as answered, and is
// marked as incomplete, if the capture has the start of its connection or an earlier whole response on it.
func (c *Call) Summary(catalog *layout.Catalog) string { return c.SummaryWith(catalog, nil) }

// SummaryWith is like Summary, for a caller that has decoded c.Response already. response may be nil.
func (c *Call) SummaryWith(catalog *layout.Catalog, response *layout.Decoded) string {
	at := "no time"
	if !c.Time.IsZero() {
		at = c.Time.UTC().Format("15:04:05.000000")
	}

	line := fmt.Sprintf("%s %s -> %s ", at, c.Client, c.Server)
	if c.Token {
		line += "SASL token"
	} else {
		line += fmt.Sprintf("#%d %s v%d", c.CorrelationID, catalog.APIName(c.APIKey), c.Version)
	}
	line += ", " + phrase.Count(c.RequestSize, "byte")
	if c.Request == nil {
		line += " (incomplete in the capture)"
	}

	if c.IsAnswered() {
		return line + ", " + c.answer(catalog, response)
	}
	return line + ", " + whyUnanswered[c.Outcome]
}

var whyUnanswered = map[Outcome]string{
	NoResponse:  "no response",
	NotExpected: "acks=0, so no response is expected",
	Missing:     "the response is missing in the capture",
	GivenUp:     "no response found before too many requests were pending",
}

// answer describes the response and names its error codes. Those of a malformed response are
// omitted, because they may be other bytes. d is nil unless the response has been decoded.
func (c *Call) answer(catalog *layout.Catalog, d *layout.Decoded) string {
	text, frame := "answered", c.Response
	if latency, known := c.Latency(); known {
		text += fmt.Sprintf(" after %v", latency.Round(time.Microsecond))
	}
	text += " with " + phrase.Count(c.ResponseSize(), "byte")
	if c.PartialResponse != nil {
		text, frame = text+" (incomplete in the capture)", c.PartialResponse
	}

	if d == nil {
		d, _ = c.Decode(catalog, frame, model.Response, layout.Options{NoTree: true})
	}
	if d == nil || (d.Fault != nil && c.PartialResponse == nil) {
		return text
	}
	separator := ": "
	for _, code := range d.ErrorCodes {
		text, separator = text+separator+kerror.Code(code).String(), ", "
	}
	return text
}
