package recipe

import (
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/schema"
)

func TestOnlyKafkasJarsHideWarnings(t *testing.T) {
	for jar, want := range map[string]bool{
		"kafka-clients-4.4.0.jar":                true,
		"kafka-clients.jar":                      true,
		"../libs/kafka-metadata-3.9.1.jar":       true,
		`libs\kafka-group-coordinator-4.0.0.jar`: true,
		"main:kafka_2.13-3.0.0.jar":              true,
		"bin.tgz!libs/kafka-clients-4.4.0.jar":   true,
		"kafka-acme-1.0.jar":                     false,
		"kafka_acme-1.0.jar":                     false,
		"acme-kafka-clients-4.4.0.jar":           false,
		"kafka-clients-acme-1.0.jar":             false,
		"kafka-clients-4.4.0-acme.jar":           false,
		"kafka-clients-4.4.0/acme.jar":           false,
	} {
		t.Run(strings.ReplaceAll(jar, `\`, "/"), func(t *testing.T) {
			d := schema.Diagnostic{Path: jar + "!common/message/Note.json", Rule: "field-never-valid", Warning: true}
			if got := (Log{Writes: true}).hides(d); got != want {
				t.Errorf("hides(%v) = %t, want %t", d, got, want)
			}
		})
	}
}
