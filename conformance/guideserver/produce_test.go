package guideserver_test

import (
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/python"
)

// librdkafka chooses its record format by the APIs that a server advertises.
func TestLibrdkafkaWritesToProduceServer(t *testing.T) {
	packages := python.Install(t, "../librdkafka/testdata/requirements.txt")
	addr := startBroker(t, buildPageProgram(t, "mock/main.go", onFreePort))
	packages.Run(t, "testdata/produce.py", addr, topic)
}
