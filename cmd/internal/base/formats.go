package base

import (
	"github.com/kgen-go/kgen/internal/compare/report"
	"github.com/kgen-go/kgen/internal/model/diagfmt"
)

// The values of -format and -report.
const (
	FormatText     = diagfmt.Text
	FormatJSON     = diagfmt.JSON
	FormatGitHub   = diagfmt.GitHub
	FormatSARIF    = diagfmt.SARIF
	FormatMarkdown = report.Markdown
	FormatHTML     = report.HTML
	FormatHex      = "hex"
	FormatRaw      = "raw"
	FormatBase64   = "base64"
)
