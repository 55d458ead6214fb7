package pace

import (
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kreflect"
)

// Clients must wait after the same versions of responses as Kafka's own. The file
// has the first one for each API, and conformance/clients compares it with Kafka.
func TestThrottledVersions(t *testing.T) {
	text, err := os.ReadFile("../../../testdata/throttle.txt")
	if err != nil {
		t.Fatal(err)
	}

	for pair := range strings.FieldsSeq(string(text)) {
		keyText, versionText, _ := strings.Cut(pair, "=")
		number, err := strconv.ParseInt(keyText, 10, 16)
		if err != nil {
			t.Fatal(err)
		}
		first, err := strconv.ParseInt(versionText, 10, 16)
		if err != nil {
			t.Fatal(err)
		}

		key := kafka.Key(number)
		resp, err := kafka.NewResponse(key)
		if err != nil {
			t.Fatal(err)
		}
		byname.Field(resp, "ThrottleTimeMs").SetInt(5)

		if ThrottleTime(resp, int16(first)) == 0 {
			t.Errorf("%s v%d: the client does not wait", key, first)
		}

		schema, err := kreflect.Of(resp)
		if err != nil {
			t.Fatal(err)
		}
		previous := int16(first) - 1
		hasField := previous >= resp.Info().Lowest && schema.Body.Field("ThrottleTimeMs").Versions.Contains(previous)
		if (hasField || apis.ByKey(key).ThrottleFrom > 0) && ThrottleTime(resp, previous) != 0 {
			t.Errorf("%s v%d: the client waits, although the broker has waited before", key, previous)
		}
	}
}
