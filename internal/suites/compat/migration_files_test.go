package compat

import (
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/testing/messages"
)

// bareBodies describes the inputs of kgen encode -message, which do not say what they hold.
var bareBodies = map[string]struct {
	message string
	version int16
}{
	"heartbeat.json": {"HeartbeatRequest", 0},
}

// migrateFiles migrates the output of kgen decode and the input of kgen encode in a module. It
// returns the names of the files that it has rewritten, and the problems with their keys.
func migrateFiles(t *testing.T, dir string, renames []rename) (rewritten []string, lost []problem) {
	t.Helper()
	names, err := fs.Glob(os.DirFS(dir), "*.json")
	check(t, err)

	for _, name := range names {
		path := filepath.Join(dir, name)
		values, err := jsonValues(readFile(t, path))
		check(t, err)

		m := migration{renames: renames, dialect: kafkaJSON}
		var text strings.Builder
		for _, value := range values {
			if bare, isBare := bareBodies[name]; isBare {
				m.apply(value, messages.Schema(bare.message), bare.version)
			} else {
				m.applyToOutput(t, value)
			}
			check(t, json.NewEncoder(&text).Encode(value))
		}

		if m.hasRenamed || len(m.lost) > 0 {
			writeFile(t, path, text.String())
			rewritten = append(rewritten, name)
			lost = append(lost, m.lost...)
		}
	}
	return rewritten, lost
}

// applyToOutput migrates a line from kgen decode, which is a message or a call.
func (m *migration) applyToOutput(t *testing.T, value any) {
	object, isObject := value.(map[string]any)
	if !isObject {
		return
	}
	m.applyToOutput(t, object["request"])
	m.applyToOutput(t, object["response"])

	storedName, _ := object["message"].(string)
	name := currentName(storedName, m.renames)
	if name != storedName {
		object["message"] = name
		m.hasRenamed = true
	}

	schema := messages.Schema(name)
	if schema == nil {
		return // not one of Kafka's messages
	}
	number, err := object["version"].(json.Number).Int64()
	check(t, err)
	version := int16(number)

	m.apply(object["body"], schema, version)
	switch schema.Type {
	case model.Request:
		m.apply(object["header"], messages.Schema("RequestHeader"), schema.HeaderVersion(version))
	case model.Response:
		m.apply(object["header"], messages.Schema("ResponseHeader"), schema.HeaderVersion(version))
	}
}
