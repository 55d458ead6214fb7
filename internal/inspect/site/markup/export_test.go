package markup

import (
	"bytes"

	"github.com/kgen-go/kgen/internal/inspect/layout"
)

// ExplainCapture is like Explain for a capture, with other values for maxList and maxKept.
func ExplainCapture(catalog *layout.Catalog, data []byte, html, kept int) (*Answer, error) {
	var out bytes.Buffer
	deferred, err := explainCapture(&out, catalog, data, listLimits{html: html, kept: kept})
	return &Answer{HTML: out.String(), Deferred: deferred}, err
}
