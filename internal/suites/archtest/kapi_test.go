package archtest

import (
	"os"
	"slices"
	"strings"
	"testing"
)

// The layers of kapi, as names of packages below kapi/internal. CONTRIBUTING.md has the map.
var (
	kapiShared  = strings.Fields("apis auth binding byname errcodes fault itemlist lazy legacy needs produced rawbatch respond sasl sockets")
	kapiClient  = strings.Fields("brokerlist dialrace gravest line pace pages position retry routes sequence split unnamed")
	kapiServer  = strings.Fields("budget connstate framepool order outframe overlap race repeats resend stall")
	kapiGateway = strings.Fields("addresses confine link members names offer ports")

	// Only these may import package net, for connections or for its errors and addresses.
	kapiNetwork = strings.Fields("brokerlist budget connstate fault link outframe ports sockets")
)

// belowKapi is what kapi and its packages may import from the rest of the module.
var belowKapi = []string{
	"kwire", "kwire/codec", "kreflect", "kframe", "kerror", "kenum",
	"gen/kafka", "internal/byaddress", "internal/kafkadata/...", "internal/poison", "internal/text/printable",
}

// A package may import its own layer and the shared one. A gateway is a server, so it may import that layer too.
func init() {
	addRows := func(layer []string, lower ...string) {
		for _, pkg := range inKapi(layer) {
			layers[pkg] = slices.Concat(belowKapi, inKapi(layer), inKapi(lower))
		}
	}
	addRows(kapiShared)
	addRows(kapiClient, kapiShared...)
	addRows(kapiServer, kapiShared...)
	addRows(kapiGateway, slices.Concat(kapiShared, kapiServer)...)

	layers["kapi"] = slices.Concat(belowKapi, inKapi(kapiMechanisms()))
}

func kapiMechanisms() []string { return slices.Concat(kapiShared, kapiClient, kapiServer, kapiGateway) }

func inKapi(names []string) (paths []string) {
	for _, name := range names {
		paths = append(paths, "kapi/internal/"+name)
	}
	return paths
}

// A state machine without sockets can have a table test.
func TestMostOfKapiKnowsNoNetwork(t *testing.T) {
	for _, pair := range goList(t, "-f", `{{range .Imports}}{{$.Name}}:{{.}} {{end}}`, module+"/kapi/internal/...") {
		name, path, _ := strings.Cut(pair, ":")
		if matches("net/...", path) && slices.Contains(kapiMechanisms(), name) && !slices.Contains(kapiNetwork, name) {
			t.Errorf("kapi/internal/%s imports %s", name, path)
		}
	}
}

func TestMapHasEveryPackageOfKapi(t *testing.T) {
	page, err := os.ReadFile("../../../CONTRIBUTING.md")
	if err != nil {
		t.Fatal(err)
	}

	for _, name := range kapiMechanisms() {
		if !slices.Contains(strings.Fields(string(page)), name+"/") {
			t.Errorf("the map in CONTRIBUTING.md lacks kapi/internal/%s", name)
		}
	}
}
