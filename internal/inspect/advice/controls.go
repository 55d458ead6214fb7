package advice

import (
	"strconv"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/text/phrase"
)

// Controls has the words for what the user can set: the flags of the command, or the fields of the page.
type Controls struct {
	// Message and Version are the names of those controls. In advice, a value follows them.
	Message, Version string
	// Parts says how to select each choice of parts. It lacks one that needs no setting.
	Parts map[layout.Parts]string
	// Join combines the settings for a message, its parts and its version. Any of them may be empty.
	Join func(message, parts, version string) string
	// Set and Unset are the verbs for giving a control a value, and for giving it none.
	Set, Unset string

	// NameMessage is the advice for bytes that may be another message than a request with its header.
	NameMessage string
	// OlderSchemas is the advice for a request that Kafka has removed from the protocol.
	OlderSchemas string
	// OtherSchemas is the advice for an API key or a version that the schemas lack.
	OtherSchemas string
}

// versions returns the setting for a choice of versions, such as "-version 0 or 1".
func (c *Controls) versions(list []int16) string {
	var versions []string
	for _, version := range list {
		versions = append(versions, strconv.Itoa(int(version)))
	}
	return c.Version + " " + phrase.Or(versions)
}
