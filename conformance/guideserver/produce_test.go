package guideserver_test

import (
	"path/filepath"
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/python"
)

// librdkafka chooses its record format by the APIs that a server advertises.
func TestLibrdkafkaWritesToProduceServer(t *testing.T) {
	packages := python.Install(t, "../librdkafka/testdata/requirements.txt")
	mock := filepath.Join(t.TempDir(), "mock.exe")
	run(t, root, "go", "build", "-o", mock, "./examples/mock")
	addr := startBroker(t, mock, "-listen", "127.0.0.1:0")

	packages.Run(t, "testdata/produce.py", addr, topic)
}
