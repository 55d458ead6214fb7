package layouts_test

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/suites/layouts"
)

const (
	onlyControllers = "only controllers serve the API, and the guide has those of brokers"
	notAnAPI        = "the message is neither a request nor a response"
)

// undocumented has the APIs and other messages of gen/kafka that the guide omits, with the reason.
// The tests in internal/suites/vectors compare them with Kafka's classes.
var undocumented = map[string]string{
	"AllocateProducerIds":    onlyControllers,
	"AlterPartition":         onlyControllers,
	"AssignReplicasToDirs":   onlyControllers,
	"BeginQuorumEpoch":       onlyControllers,
	"BrokerHeartbeat":        onlyControllers,
	"BrokerRegistration":     onlyControllers,
	"ControllerRegistration": onlyControllers,
	"EndQuorumEpoch":         onlyControllers,
	"Envelope":               onlyControllers,
	"FetchSnapshot":          onlyControllers,
	"UpdateRaftVoter":        onlyControllers,
	"Vote":                   onlyControllers,

	"AbortedTxn":                   notAnAPI,
	"ConsumerProtocolAssignment":   notAnAPI,
	"ConsumerProtocolSubscription": notAnAPI,
	"ControlRecordTypeSchema":      notAnAPI,
	"DefaultPrincipalData":         notAnAPI,
	"EndTxnMarker":                 notAnAPI,
	"KRaftVersionRecord":           notAnAPI,
	"LeaderChangeMessage":          notAnAPI,
	"SnapshotFooterRecord":         notAnAPI,
	"SnapshotHeaderRecord":         notAnAPI,
	"VotersRecord":                 notAnAPI,
}

// Every version in gen/kafka must have a documented layout, or a reason in undocumented.
func TestLayoutCoverage(t *testing.T) {
	documented := map[string]layouts.Range{}
	for _, m := range parse(t, stored) {
		documented[m.Name] = m.Versions
	}

	excused := map[string]bool{}
	count, keys := 0, map[int16]bool{}
	for _, name := range generatedMessages(t) {
		info := kafka.NewMessage(name).Info()
		entry := strings.TrimSuffix(strings.TrimSuffix(name, "Request"), "Response")
		if undocumented[entry] != "" && documented[name].Empty() {
			excused[entry] = true
			continue
		}

		for version := int(info.Lowest); version <= int(info.Highest); version++ {
			if !documented[name].Has(version) {
				t.Errorf("%s v%d is neither in layouts.txt nor in undocumented", name, version)
			} else if info.APIKey != layouts.None {
				count++
				keys[info.APIKey] = true
			}
		}
	}
	t.Logf("%d documented layouts of %d APIs", count, len(keys))

	for entry, reason := range undocumented {
		if !excused[entry] {
			t.Errorf("%s is documented or not in gen/kafka; remove it from undocumented", entry)
		}

		request := kafka.NewMessage(entry + "Request")
		isAPI := request != nil
		if isAPI && (reason == notAnAPI || reason == onlyControllers && request.Info().HasListener("broker")) {
			t.Errorf("%s is in undocumented, but it is not true that %s", entry, reason)
		}
	}
}

// generatedMessages returns the names that kafka.NewMessage accepts. The package does not list them.
func generatedMessages(t *testing.T) []string {
	t.Helper()
	source, err := os.ReadFile("../../../gen/kafka/registry.go")
	if err != nil {
		t.Fatal(err)
	}

	var names []string
	for _, match := range regexp.MustCompile(`case "(\w+)":`).FindAllSubmatch(source, -1) {
		names = append(names, string(match[1]))
	}
	return names
}
