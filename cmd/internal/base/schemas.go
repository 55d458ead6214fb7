package base

import (
	"flag"
	"fmt"
	"io"

	"github.com/kgen-go/kgen/internal/model/diagfmt"
	"github.com/kgen-go/kgen/internal/model/schemacheck"
	"github.com/kgen-go/kgen/internal/schema"
	"github.com/kgen-go/kgen/internal/schema/schemaio"
	"github.com/kgen-go/kgen/internal/text/phrase"
)

// SchemasFlag adds the flag that selects one set of schemas.
func SchemasFlag(flags *flag.FlagSet, sources flag.Value) {
	flags.Var(sources, "schemas", "read schemas from the comma-separated `LIST` of directories, files, "+
		"archives, patterns, git revisions or built-in sets; may be repeated. "+
		`See "kgen help schemas" (default `+DefaultSchemas+")")
}

// HistoryFlag adds the flag that restores old versions.
func HistoryFlag(flags *flag.FlagSet, history *bool) {
	flags.BoolVar(history, "history", false,
		"add the versions that Kafka 4 dropped from APIs that still exist, such as Produce 0-2 and Fetch 0-3")
}

// AcceptFlag adds the flag that downgrades errors to warnings.
func AcceptFlag(flags *flag.FlagSet, accept *List) {
	flags.Var(accept, "accept", "treat some schema errors as warnings. `LIST` selects them by rule ID or by level. "+
		`The default level, "releases", accepts only the errors that occur in Kafka's own schemas; see "`+Program+` help schemas"`)
}

// OverlayFlag adds a flag for schemas that replace others. In a command that
// reads two sets, the phrase "of" says which one it applies to.
func OverlayFlag(flags *flag.FlagSet, overlay flag.Value, name, of string) {
	flags.Var(overlay, name, "read replacement schemas from the files or directories in `LIST`. "+
		"Each one replaces the schema"+of+" that has the same file name")
}

// CheckAccept returns an error if a name is neither a level nor the ID of a rule that -accept can downgrade.
func CheckAccept(names List) error {
	if _, err := schemacheck.ParseAccept(names); err != nil {
		return fmt.Errorf("-accept: %w", err)
	}
	return nil
}

// DefaultSchemas is the set of the client protocol, which most users want.
const DefaultSchemas = schemaio.EmbeddedPrefix + "kafka"

// FailWith prints diagnostics, at least one of which is an error, and a summary.
func FailWith(w io.Writer, found []schema.Diagnostic, format string) error {
	if err := diagfmt.Print(w, found, format); err != nil {
		return err
	}
	if format != FormatJSON { // keep the output valid JSON Lines
		fmt.Fprintf(w, "kgen: %s, nothing written\n", phrase.Count(len(found), "diagnostic"))
	}
	return ErrFound
}
