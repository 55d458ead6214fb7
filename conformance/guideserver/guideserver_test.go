// Package guideserver_test builds the server in docs/porting-server.md and examples/mock,
// and sends them requests with franz-go and librdkafka.
package guideserver_test

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/conformance/internal/kgencmd"
	_ "github.com/kgen-go/kgen/internal/testing/offline"
)

const (
	root  = "../.."
	topic = "orders"
)

func TestGuideServer(t *testing.T) {
	addr := startBroker(t, buildBroker(t), "127.0.0.1:0", topic)
	t.Run("Metadata", func(t *testing.T) { checkMetadata(t, addr) })
	for version := range int16(5) {
		t.Run(fmt.Sprintf("FindCoordinator v%d", version), func(t *testing.T) { checkCoordinator(t, addr, version) })
	}
}

func checkMetadata(t *testing.T, addr string) {
	// The client's first ApiVersions request is newer than the server.
	client, err := kgo.NewClient(kgo.SeedBrokers(addr))
	check(t, err)
	defer client.Close()

	ctx, cancel := context.WithTimeout(t.Context(), cluster.Patience)
	defer cancel()
	resp, err := kmsg.NewPtrMetadataRequest().RequestWith(ctx, client)
	check(t, err)
	if len(resp.Brokers) != 1 || len(resp.Topics) != 1 {
		t.Fatalf("Metadata returned %+v, want one broker and one topic", resp)
	}

	node, described := resp.Brokers[0], resp.Topics[0]
	if got := fmt.Sprintf("%s:%d", node.Host, node.Port); got != addr {
		t.Errorf("Metadata returned the address %s, want %s", got, addr)
	}
	if *described.Topic != topic || len(described.Partitions) != 1 {
		t.Fatalf("Metadata returned %+v, want %s with one partition", described, topic)
	}
	if got := described.Partitions[0].Leader; got != node.NodeID {
		t.Errorf("Metadata returned the leader %d, want %d", got, node.NodeID)
	}
}

// checkCoordinator checks that a version of FindCoordinator returns the server's address.
func checkCoordinator(t *testing.T, addr string, version int16) {
	req := kmsg.NewPtrFindCoordinatorRequest()
	req.CoordinatorKey, req.CoordinatorKeys = "billing", []string{"billing"}
	versions := kversion.Stable()
	versions.SetMaxKeyVersion(req.Key(), version)
	client, err := kgo.NewClient(kgo.SeedBrokers(addr), kgo.MaxVersions(versions))
	check(t, err)
	defer client.Close()

	ctx, cancel := context.WithTimeout(t.Context(), cluster.Patience)
	defer cancel()
	resp, err := req.RequestWith(ctx, client.SeedBrokers()[0]) // a broker converts no fields
	check(t, err)
	if resp.Version != version {
		t.Fatalf("the client sent version %d, want %d", resp.Version, version)
	}

	host, port := resp.Host, resp.Port
	if len(resp.Coordinators) == 1 && resp.Coordinators[0].Key == "billing" {
		host, port = resp.Coordinators[0].Host, resp.Coordinators[0].Port
	}
	if got := fmt.Sprintf("%s:%d", host, port); got != addr {
		t.Errorf("FindCoordinator returned %+v, want the address %s", resp, addr)
	}
}

var initCommand = regexp.MustCompile(`(?s)\nkgen (init .*?[^\\])\n`)

// buildBroker follows the guide in a new module, and returns the path of the program.
func buildBroker(t *testing.T) string {
	setup := initCommand.FindStringSubmatch(readPage(t, "porting-server.md"))
	if setup == nil {
		t.Fatal("the guide does not run kgen init")
	}

	module := t.TempDir()
	check(t, os.CopyFS(filepath.Join(module, "broker"), os.DirFS(root+"/examples/_porting")))
	run(t, module, "go", "mod", "init", "example.com/app")
	run(t, module, "sh", "-euc", `"$0" `+setup[1], kgencmd.Build(t))
	run(t, module, "go", "build", "-o", "broker.exe", "./broker")

	if deps := run(t, module, "go", "list", "-deps", "./broker"); strings.Contains(deps, "github.com/kgen-go/kgen") {
		t.Errorf("the broker imports kgen:\n%s", deps)
	}
	return filepath.Join(module, "broker.exe")
}

func readPage(t *testing.T, name string) string {
	text, err := os.ReadFile(filepath.Join(root, "docs", name))
	check(t, err)
	return strings.ReplaceAll(string(text), "\r\n", "\n")
}

func startBroker(t *testing.T, program string, args ...string) (addr string) {
	var log strings.Builder
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Stderr = &log
	out, err := cmd.StdoutPipe()
	check(t, err)
	check(t, cmd.Start())
	t.Cleanup(func() {
		cmd.Wait()
		if t.Failed() {
			t.Logf("broker:\n%s", &log)
		}
	})

	_, err = fmt.Fscanf(out, "listening on %s", &addr)
	check(t, err)
	return addr
}

func run(t *testing.T, dir, name string, args ...string) string {
	t.Helper()
	cmd := exec.Command(name, args...)
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %v\n%s", cmd, err, out)
	}
	return string(out)
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
