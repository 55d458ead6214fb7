// Package schemas embeds the message schemas of the Apache Kafka protocol.
// Names, types, versions, tags and defaults are those of Kafka 4.4, and do not
// change; the descriptions were written for this project.
//
// Each directory is a schema set, from which kgen generates one package. The
// kafka set holds the messages that clients and brokers exchange, and the
// others hold stored records.
package schemas

import (
	"embed"
	"io/fs"
)

//go:embed */*.json
var files embed.FS

// FS returns the schemas as a file system with one directory per set,
// containing files such as "kafka/FetchRequest.json".
func FS() fs.FS { return files }
