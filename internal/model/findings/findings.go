// Package findings prints the findings about schemas, in forms for people and for
// programs.
package findings

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/schema"
	"github.com/kgen-go/kgen/internal/text/printable"
)

// The formats.
const (
	Text   = "text"   // lines that editors can jump from
	JSON   = "json"   // an object on each line
	GitHub = "github" // annotations for GitHub Actions
	SARIF  = "sarif"  // the Static Analysis Results Interchange Format, version 2.1.0
)

// Print prints findings in the given format.
func Print(w io.Writer, findings []schema.Finding, format string) error {
	return PrintWithRules(w, findings, format, model.Rules())
}

// PrintWithRules is like [Print] but takes the rules to list in a SARIF log.
func PrintWithRules(w io.Writer, findings []schema.Finding, format string, rules []model.Rule) error {
	if format == SARIF {
		return printSARIF(w, findings, rules)
	}
	for _, f := range findings {
		line := f.String()
		switch format {
		case JSON:
			text, err := json.Marshal(newJSONFinding(f))
			if err != nil {
				return err
			}
			line = string(text)
		case GitHub:
			line = gitHubCommand(f)
		}
		if _, err := fmt.Fprintln(w, line); err != nil {
			return err
		}
	}
	return nil
}

// jsonFinding is a finding as a line of JSON. Scripts rely on its keys.
type jsonFinding struct {
	Path    string     `json:"path"`
	Line    int        `json:"line"`
	Col     int        `json:"col"` // in bytes, from 1
	Rule    string     `json:"rule"`
	Message string     `json:"message"`
	Warning bool       `json:"warning"`
	Also    *jsonPlace `json:"also,omitempty"`
}

type jsonPlace struct {
	Path string `json:"path"`
	Line int    `json:"line"`
	Col  int    `json:"col"`
	Note string `json:"note"`
}

func newJSONFinding(f schema.Finding) jsonFinding {
	pos := jumpable(f.Pos)
	j := jsonFinding{f.Path, pos.Line, pos.Col, f.Rule, f.Message, f.Warning, nil}
	if a := f.Also; a != nil {
		pos := jumpable(a.Pos)
		j.Also = &jsonPlace{a.Path, pos.Line, pos.Col, a.Note}
	}
	return j
}

// jumpable returns pos, or the start of the file for a finding about all of it.
func jumpable(pos schema.Pos) schema.Pos {
	if !pos.IsValid() {
		return schema.Pos{Line: 1, Col: 1}
	}
	return pos
}

// GitHub's runner decodes these escapes in the text and in the values of a command.
var (
	gitHubText  = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A")
	gitHubValue = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A", ":", "%3A", ",", "%2C")
)

// gitHubCommand returns the command that makes GitHub Actions show a finding at its
// line.
func gitHubCommand(f schema.Finding) string {
	level := "error"
	if f.Warning {
		level = "warning"
	}
	text := f.Message
	if a := f.Also; a != nil {
		text += fmt.Sprintf(" (%s at %s:%s)", a.Note, a.Path, jumpable(a.Pos))
	}
	if f.Rule != "" {
		text += " [" + f.Rule + "]"
	}
	pos := jumpable(f.Pos)
	return fmt.Sprintf("::%s file=%s,line=%d,col=%d::%s", level, printable.Line(gitHubValue.Replace(f.Path)),
		pos.Line, pos.Col, printable.Line(gitHubText.Replace(text)))
}
