package capture

import (
	"fmt"
	"time"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/text/phrase"
)

// Latency returns the time from the end of the request to the end of the
// response. It returns false if there is no response or the capture has no times.
func (c *Call) Latency() (time.Duration, bool) {
	if c.Outcome != Answered || c.Time.IsZero() || c.ResponseTime.IsZero() {
		return 0, false
	}
	return c.ResponseTime.Sub(c.Time), true
}

// Summary describes the call in one line.
func (c *Call) Summary(catalog *layout.Catalog) string {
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
	switch c.Outcome {
	case Answered:
		line += ", answered"
		if latency, known := c.Latency(); known {
			line += fmt.Sprintf(" after %v", latency.Round(time.Microsecond))
		}
		return line + " with " + phrase.Count(len(c.Response), "byte")
	case NotExpected:
		return line + ", acks=0, so no response is expected"
	case Missing:
		return line + ", the response is missing in the capture"
	case GivenUp:
		return line + ", no response found before too many requests were pending"
	}
	return line + ", no response"
}
