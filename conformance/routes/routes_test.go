// Package routes checks that kapi.Route names the broker to which Kafka's own
// programs send each request. It compares the routes with:
//
//   - the bytecode of the admin client, which names a node provider or a
//     strategy for each request;
//   - the classes that send the other requests, listed in testdata/senders.txt;
//   - the responses of a cluster with three brokers.
//
// It also tests Cluster.SetRoute on that cluster.
package routes

import (
	"archive/zip"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/java"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
)

// providers has the admin client's classes that choose a broker.
var providers = map[string]kapi.Target{
	"ControllerNodeProvider":               kapi.Controller,
	"LeastLoadedNodeProvider":              kapi.AnyBroker,
	"LeastLoadedBrokerOrActiveKController": kapi.AnyBroker,
	"MetadataUpdateNodeIdProvider":         kapi.AnyBroker,
	"ConstantNodeIdProvider":               kapi.ParticularBroker,
	"PartitionLeaderStrategy":              kapi.PartitionLeader,
	"StaticBrokerStrategy":                 kapi.ParticularBroker,
	"AllBrokersStrategy":                   kapi.ParticularBroker,
}

// Route must return a target to which KafkaAdminClient sends the request. Some
// requests have two: DescribeConfigs goes to a particular broker if it is about
// one, and otherwise to any broker.
func TestAdminClient(t *testing.T) {
	sent := adminRoutes(t)
	if len(sent) < 45 {
		t.Errorf("found %d requests in the admin client, want at least 45", len(sent))
	}
	for api, targets := range sent {
		if route := kapi.Route(keyOf(t, api)); !targets[route] {
			t.Errorf("%s: Route returns %s, but the admin client sends it to %v",
				api, route, slices.Sorted(maps.Keys(targets)))
		}
	}

	// Check that the bytecode is understood, with targets from Kafka's
	// documentation.
	for api, want := range map[string]kapi.Target{
		"CreateTopics":         kapi.Controller,
		"DescribeProducers":    kapi.PartitionLeader,
		"DeleteGroups":         kapi.GroupCoordinator,
		"DescribeTransactions": kapi.TransactionCoordinator,
		"ListTransactions":     kapi.ParticularBroker,
	} {
		if !sent[api][want] {
			t.Errorf("%s: found the targets %v in the bytecode, want %s", api, sent[api], want)
		}
	}
}

// Each API that the admin client does not use must be in testdata/senders.txt,
// with the same target as in Route and a class that refers to the request.
func TestEveryRoute(t *testing.T) {
	sent := adminRoutes(t)
	text, err := os.ReadFile("testdata/senders.txt")
	if err != nil {
		t.Fatal(err)
	}

	classes := allClasses(t)
	listed := map[string]bool{}
	for line := range strings.Lines(string(text)) {
		words := strings.Fields(line)
		if words[0] == "#" {
			continue
		}
		api, target, class := words[0], strings.ReplaceAll(words[1], "-", " "), words[2]
		listed[api] = true
		if route := kapi.Route(keyOf(t, api)); route.String() != target {
			t.Errorf("%s: Route returns %s, but testdata/senders.txt has %s", api, route, target)
		}

		request := strings.Replace(api, "OffsetFor", "OffsetsFor", 1) + "Request"
		if class != "-" && !strings.Contains(classes(class), request) {
			t.Errorf("%s: class %s is missing or does not refer to %s", api, class, request)
		}
	}

	for _, key := range kafka.Keys() {
		if _, found := kafka.RequestInfo(key); found && !listed[key.String()] && sent[key.String()] == nil {
			t.Errorf("%s: the admin client does not send it; add it to testdata/senders.txt", key)
		}
	}
}

func keyOf(t *testing.T, api string) kafka.Key {
	t.Helper()
	for _, key := range kafka.Keys() {
		if key.String() == api {
			return key
		}
	}
	t.Fatalf("unknown API %s", api)
	return 0
}

// A class is the output of javap for a class.
type class struct{ name, body string }

var (
	classPattern = regexp.MustCompile(`(?ms)^[^\n]*\bclass org\.apache\.kafka\.clients\.admin\.(?:internals\.)?([\w$]+)[^\n]*\{\n(.*?)^\}`)
	sentPattern  = regexp.MustCompile(`common/requests/(\w+?)Request\$Builder`)
	newPattern   = regexp.MustCompile(`(new|invokespecial) +#\d+ +// (?:class|Method) org/apache/kafka/clients/admin/([\w$]+)`)
	strategy     = regexp.MustCompile(`clients/admin/internals/(\w+Strategy)\b`)
	coordinator  = regexp.MustCompile(`CoordinatorType\.(GROUP|TRANSACTION)\b`)
)

// sends returns the APIs whose requests a class builds.
func (c class) sends() []string {
	var apis []string
	for _, m := range sentPattern.FindAllStringSubmatch(c.body, -1) {
		if m[1] != "Abstract" { // their common base class
			apis = append(apis, m[1])
		}
	}
	return apis
}

// adminRoutes returns the targets of each request in the admin client.
func adminRoutes(t *testing.T) map[string]map[kapi.Target]bool {
	t.Helper()
	routes := map[string]map[kapi.Target]bool{}
	add := func(apis []string, target kapi.Target) {
		for _, api := range apis {
			if routes[api] == nil {
				routes[api] = map[kapi.Target]bool{}
			}
			routes[api][target] = true
		}
	}

	classes := disassemble(t)
	calls := map[string][]string{}
	for _, c := range classes {
		if strings.HasPrefix(c.name, "KafkaAdminClient$") {
			calls[c.name] = c.sends()
		}
	}

	for _, c := range classes {
		// A method creates a provider first, and then the call that uses it.
		for method := range strings.SplitSeq(c.body, "\n\n") {
			var targets []kapi.Target
			for _, m := range newPattern.FindAllStringSubmatch(method, -1) {
				_, name, _ := strings.Cut(m[2], "$")
				if target, isProvider := providers[name]; isProvider && m[1] == "new" {
					targets = append(targets, target)
				} else if len(calls[m[2]]) > 0 && m[1] == "invokespecial" {
					for _, target := range targets {
						add(calls[m[2]], target)
					}
					targets = nil
				}
			}
		}

		if !strings.HasSuffix(c.name, "Handler") {
			continue
		}
		// A handler names the strategy that finds the broker.
		for _, m := range strategy.FindAllStringSubmatch(c.body, -1) {
			if target, found := providers[m[1]]; found {
				add(c.sends(), target)
			}
		}
		for _, m := range coordinator.FindAllStringSubmatch(c.body, -1) {
			add(c.sends(), map[string]kapi.Target{
				"GROUP":       kapi.GroupCoordinator,
				"TRANSACTION": kapi.TransactionCoordinator,
			}[m[1]])
		}
	}
	return routes
}

// disassemble returns the classes of the admin client.
func disassemble(t *testing.T) []class {
	t.Helper()
	jar := clientsJar(t)
	r, err := zip.OpenReader(jar)
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()

	args := []string{"-c", "-p", "-cp", jar}
	for _, f := range r.File {
		name, isClass := strings.CutSuffix(f.Name, ".class")
		dir, base := filepath.Split(name)
		if isClass && (dir == "org/apache/kafka/clients/admin/" && strings.HasPrefix(base, "KafkaAdminClient") ||
			dir == "org/apache/kafka/clients/admin/internals/") {
			args = append(args, name)
		}
	}

	out, err := exec.Command("javap", args...).Output()
	if err != nil {
		t.Fatalf("running javap, which is part of the JDK: %v", err)
	}

	var list []class
	for _, m := range classPattern.FindAllStringSubmatch(string(out), -1) {
		list = append(list, class{m[1], m[2]})
	}
	return list
}

func clientsJar(t *testing.T) string {
	t.Helper()
	jar, err := java.Jar("kafka-clients")
	if err != nil {
		t.Fatal(err)
	}
	return jar
}

// allClasses returns a function that reads a class from any of Kafka's jars.
// Names have no org/apache/kafka/, but classes in the package kafka have
// kafka/. The function returns an empty string if there is no such class.
func allClasses(t *testing.T) func(name string) string {
	t.Helper()
	jars, err := filepath.Glob(filepath.Join(filepath.Dir(clientsJar(t)), "kafka*.jar"))
	if err != nil {
		t.Fatal(err)
	}

	found := map[string]*zip.File{}
	for _, jar := range jars {
		r, err := zip.OpenReader(jar)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { r.Close() })
		for _, f := range r.File {
			found[strings.TrimPrefix(f.Name, "org/apache/kafka/")] = f
		}
	}

	return func(name string) string {
		f := found[name+".class"]
		if f == nil {
			return ""
		}
		r, err := f.Open()
		if err != nil {
			t.Fatal(err)
		}
		defer r.Close()
		content, err := io.ReadAll(r)
		if err != nil {
			t.Fatal(err)
		}
		return string(content)
	}
}
