package guards

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// maxMessageSize limits the bytes that one message adds to a program.
const maxMessageSize = 100 << 10

// A program that uses one message must not contain the hundreds of others. It
// would if messages were registered at startup.
func TestUnusedMessagesAreNotLinked(t *testing.T) {
	if testing.Short() {
		t.Skip("starts the go command")
	}
	binary := build(t, "onemessage")
	const used = "DeleteRecordsRequest"
	if !links(binary, used) {
		t.Fatalf("%s not found in the binary that uses it", used)
	}
	for _, key := range kafka.Keys() {
		for _, create := range []func(kafka.Key) (kwire.Message, error){kafka.NewRequest, kafka.NewResponse} {
			m, err := create(key)
			if err != nil {
				continue // an API without valid versions
			}
			if name := m.Info().Name; name != used && links(binary, name) {
				t.Errorf("the binary contains methods of %s, which it does not use", name)
			}
		}
	}
}

// Importing kapi must not link messages that only proxies and servers need.
func TestClientLinksOnlyItsMessages(t *testing.T) {
	if testing.Short() {
		t.Skip("starts the go command")
	}
	binary := build(t, "client")
	if !links(binary, "MetadataRequest") {
		t.Fatal("MetadataRequest not found in the binary that uses it")
	}
	for _, name := range []string{"CreateAclsRequest", "VoteResponse", "JoinGroupRequest"} {
		if links(binary, name) {
			t.Errorf("the binary contains methods of %s, which it does not use", name)
		}
	}
}

// links reports whether the binary contains methods of the message. Their names
// are there even without symbols, for stack traces.
func links(binary []byte, message string) bool {
	return bytes.Contains(binary, []byte("gen/kafka.(*"+message+")."))
}

func TestOneMessageIsSmall(t *testing.T) {
	if testing.Short() {
		t.Skip("starts the go command")
	}
	with, without := build(t, "onemessage"), build(t, "headeronly")
	if added := len(with) - len(without); added > maxMessageSize {
		t.Errorf("one message adds %d bytes to a program that has the request header, limit %d", added, maxMessageSize)
	}
}

// build builds a program in testdata with the flags for a release.
func build(t *testing.T, program string, flags ...string) []byte {
	t.Helper()
	out := filepath.Join(t.TempDir(), program)
	args := append([]string{"build", "-trimpath", "-ldflags=-s -w", "-o", out}, flags...)
	cmd := exec.Command("go", append(args, "./testdata/"+program)...)
	if msg, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, msg)
	}
	binary, err := os.ReadFile(out)
	if err != nil {
		t.Fatal(err)
	}
	return binary
}
