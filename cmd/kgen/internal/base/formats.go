package base

import (
	"github.com/kgen-go/kgen/internal/compare/report"
	"github.com/kgen-go/kgen/internal/model/findings"
)

// The values of -format and -report.
const (
	FormatText     = findings.Text
	FormatJSON     = findings.JSON
	FormatGitHub   = findings.GitHub
	FormatSARIF    = findings.SARIF
	FormatMarkdown = report.Markdown
	FormatHTML     = report.HTML
	FormatHex      = "hex"
	FormatRaw      = "raw"
	FormatBase64   = "base64"
)
