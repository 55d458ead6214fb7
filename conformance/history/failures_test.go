package history_test

import (
	"bytes"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/java"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/program"
	"github.com/kgen-go/kgen/internal/testvector"
)

// kreflect.ErrorResponse must respond like getErrorResponse in the versions that only
// Kafka 3.9 has; see testdata/failures. Package clients compares the current versions.
func TestErrorResponses(t *testing.T) {
	useKafka3(t)
	stored, err := testvector.ReadFile(storedFile)
	check(t, err)

	var requests bytes.Buffer
	apis, versions := map[string]bool{}, map[string]string{}
	for _, v := range stored {
		if api, isRequest := strings.CutSuffix(v.Message, "Request"); isRequest {
			prefix := fmt.Sprintf("\n%d %d ", kafka.NewMessage(v.Message).Info().APIKey, v.Version)
			fmt.Fprintf(&requests, "%s%x\n", prefix[1:], []byte(v.Hex))
			apis[api], versions[prefix] = true, fmt.Sprintf("%s v%d", api, v.Version)
		}
	}

	module, err := program.New(t.TempDir())
	check(t, err)
	check(t, os.CopyFS(module.Dir, os.DirFS("testdata/failures")))

	input := filepath.Join(module.Dir, "requests.txt")
	check(t, os.WriteFile(input, requests.Bytes(), 0o644))
	responses, err := java.Output(t.Context(), "256m", "FailureTool", input)
	check(t, err)
	for prefix, name := range versions {
		if !strings.Contains("\n"+string(responses), prefix) {
			t.Errorf("Kafka rejects all requests for %s", name)
		}
	}

	t.Logf("comparing %d responses in %d versions", bytes.Count(responses, []byte("\n")), len(versions))
	check(t, os.WriteFile(filepath.Join(module.Dir, "responses.txt"), responses, 0o644))
	check(t, module.Go("run", "github.com/kgen-go/kgen/cmd/kgen", "-out", "wire", "-history",
		"-only", strings.Join(slices.Sorted(maps.Keys(apis)), ",")))
	check(t, module.Go("test", "-vet=off", "."))
}
