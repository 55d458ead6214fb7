package archtest

import (
	"slices"
	"strings"
	"testing"
)

// Only these packages below kapi/internal may import package net, for connections or for its errors and addresses.
var kapiNetwork = strings.Fields("brokerlist budget connstate fault frames link ports sockets")

// kapiLayers returns patterns for the named layers of kapi, and for what any layer may import from the rest of the module.
func kapiLayers(names ...string) []string {
	patterns := []string{
		"kwire", "kwire/codec", "kreflect", "kframe", "kerror", "kenum",
		"gen/kafka", "internal/byaddress", "internal/kafkadata/...", "internal/poison",
		"internal/text/printable", "internal/text/schemafacts", "internal/vector",
	}
	for _, name := range names {
		patterns = append(patterns, "kapi/internal/"+name+"/...")
	}
	return patterns
}

// A state machine without sockets can have a table test.
func TestMostOfKapiKnowsNoNetwork(t *testing.T) {
	for _, layer := range []string{"shared", "client", "server", "gateway"} {
		for _, pair := range goList(t, "-f", `{{range .Imports}}{{$.Name}}:{{.}} {{end}}`, module+"/kapi/internal/"+layer+"/...") {
			name, path, _ := strings.Cut(pair, ":")
			if matches("net/...", path) && !slices.Contains(kapiNetwork, name) {
				t.Errorf("kapi/internal/%s/%s imports %s", layer, name, path)
			}
		}
	}
}
