// Package capture_test checks what kgen-inspect decode finds in a capture of a client's
// connections. It compares the calls with the client's own count, and the
// fields with two Wireshark dissectors.
package capture_test

import (
	"bytes"
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	_ "github.com/kgen-go/kgen/internal/testing/offline"
)

// A counter counts the requests that a client has sent.
type counter struct {
	mu    sync.Mutex
	calls map[string]int // by the lower-case name of the API
}

// OnBrokerWrite implements [kgo.HookBrokerWrite].
func (c *counter) OnBrokerWrite(_ kgo.BrokerMetadata, key int16, _ int, _, _ time.Duration, err error) {
	if err == nil {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.calls[strings.ToLower(kmsg.NameForKey(key))]++ // kmsg writes ID where kgen writes Id
	}
}

const topic = "captured"

// kgen-inspect decode must find exactly the calls that a client has made, and explain
// all their bytes. The client produces, and consumes in a group, with a fake
// broker.
func TestClient(t *testing.T) {
	cluster, err := kfake.NewCluster(kfake.NumBrokers(1), kfake.SeedTopics(2, topic))
	if err != nil {
		t.Fatal(err)
	}
	defer cluster.Close()

	tap, counted := newTap(t), &counter{calls: map[string]int{}}
	runClient(t, cluster.ListenAddrs(), tap, counted)
	tap.close()

	stdout, stderr := runTool(t, "kgen-inspect", "decode", "-pcap", tap.path)
	if stderr != "" {
		t.Errorf("kgen reports problems: %s", stderr)
	}

	found := map[string]int{}
	line := regexp.MustCompile(`^\d\d:\d\d:\d\d\.\d{6} 127\.0\.0\.1:\d+ -> 127\.0\.0\.1:\d+ ` +
		`#\d+ (\w+) v\d+, \d+ bytes, ` +
		`(?:answered after .* with \d+ bytes(?:: [A-Z_]+(?:, [A-Z_]+)*)?|no response)$`)
	for text := range strings.Lines(stdout) {
		match := line.FindStringSubmatch(strings.TrimSuffix(text, "\n"))
		if match == nil {
			t.Errorf("unexpected format: %s", text)
			continue
		}
		found[strings.ToLower(match[1])]++
	}

	if d := cmp.Diff(counted.calls, found); d != "" {
		t.Errorf("calls (-client +kgen):\n%s", d)
	}
	for _, name := range []string{
		"ApiVersions",
		"Metadata",
		"Produce",
		"Fetch",
		"JoinGroup",
		"SyncGroup",
		"OffsetCommit",
		"LeaveGroup",
	} {
		if found[strings.ToLower(name)] == 0 {
			t.Errorf("the client has not called %s, so the test does not cover it", name)
		}
	}

	trees, _ := runTool(t, "kgen-inspect", "decode", "-pcap", tap.path, "-v")
	for i := range messages {
		if want := fmt.Sprintf(`value bytes = "message %d" (varint len=`, i); strings.Count(trees, want) != 2 {
			t.Errorf("message %d occurs %d times, want 2: in a Produce request and a Fetch response",
				i, strings.Count(trees, want))
		}
	}
	if strings.Contains(trees, "unread") || strings.Contains(trees, "^ at 0x") {
		t.Errorf("some bytes are not decoded:\n%s", trees)
	}
}

const messages = 5

// runClient produces records, consumes them in a group, commits the offsets and
// leaves the group.
func runClient(t *testing.T, brokers []string, tap *tap, counted *counter) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	client, err := kgo.NewClient(
		kgo.SeedBrokers(brokers...),
		kgo.Dialer(tap.dial),
		kgo.WithHooks(counted),
		kgo.ConsumerGroup("group"),
		kgo.ConsumeTopics(topic),
		kgo.DisableAutoCommit(),
		kgo.FetchMaxWait(100*time.Millisecond),
	)
	if err != nil {
		t.Fatal(err)
	}

	for i := range messages {
		record := &kgo.Record{Topic: topic, Value: fmt.Appendf(nil, "message %d", i)}
		if err := client.ProduceSync(ctx, record).FirstErr(); err != nil {
			t.Fatal(err)
		}
	}

	for got := 0; got < messages; {
		fetches := client.PollFetches(ctx)
		if err := fetches.Err(); err != nil {
			t.Fatal(err)
		}
		got += fetches.NumRecords()
	}

	if err := client.CommitUncommittedOffsets(ctx); err != nil {
		t.Fatal(err)
	}
	if err := client.LeaveGroupContext(ctx); err != nil {
		t.Fatal(err)
	}
	client.Close()
}

// runTool runs kgen or kgen-inspect in the main module, which has its dependencies.
func runTool(t *testing.T, name string, args ...string) (stdout, stderr string) {
	t.Helper()
	cmd := exec.Command("go", append([]string{"run", "./cmd/" + name}, args...)...)
	cmd.Dir = filepath.Join("..", "..")
	var out, errs bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &errs
	if err := cmd.Run(); err != nil {
		t.Errorf("%s %v: %v", name, args, err)
	}
	return out.String(), errs.String()
}
