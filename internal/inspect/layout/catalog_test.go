package layout_test

import (
	"errors"
	"io/fs"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/value"
)

// The smallest schemas, for own.
const (
	plainSchema = `{"type": "data", "name": "Plain", "validVersions": "0", "flexibleVersions": "none",
		"fields": [{"name": "Flag", "type": "bool", "versions": "0+", "about": "A flag."}]}`
	requestSchema = `{"apiKey": 1, "type": "request", "name": "PingRequest", "listeners": ["broker"],
		"validVersions": "0-2", "flexibleVersions": "2+", "fields": []}`
	oldHeader = `{"type": "header", "name": "RequestHeader", "validVersions": "0-1", "flexibleVersions": "none", "fields": []}`
	newHeader = `{"type": "header", "name": "RequestHeader", "validVersions": "0-2", "flexibleVersions": "2+", "fields": []}`
)

func setNames(c *layout.Catalog) []string {
	var names []string
	for _, set := range c.Sets {
		names = append(names, set.Name)
	}
	return names
}

// TestLoad: without names, all sets must be loaded, the client protocol first.
func TestLoad(t *testing.T) {
	fsys := files(map[string]string{
		"a/Plain.json":     plainSchema,
		"kafka/Plain.json": plainSchema,
		"z/Plain.json":     plainSchema,
	})

	c, err := layout.Load(fsys)
	if err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff([]string{"kafka", "a", "z"}, setNames(c)); d != "" {
		t.Errorf("all (-want +got):\n%s", d)
	}

	if c, err = layout.Load(fsys, "z", "a"); err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff([]string{"z", "a"}, setNames(c)); d != "" {
		t.Errorf("named ones (-want +got):\n%s", d)
	}

	if _, err := layout.Load(fsys, "none"); err == nil ||
		!strings.Contains(err.Error(), `unknown embedded schemas "none"`) {
		t.Errorf("missing set: found the error %v", err)
	}
	if _, err := layout.Load(files(map[string]string{"bad/Bad.json": `{}`}), "bad"); err == nil ||
		!strings.HasPrefix(err.Error(), "bad: ") {
		t.Errorf("invalid schema: found the error %v", err)
	}
	if _, err := layout.Load(unreadable{}); !errors.Is(err, fs.ErrPermission) {
		t.Errorf("unreadable directory: found the error %v", err)
	}
}

// unreadable is a file system that denies all access.
type unreadable struct{}

func (unreadable) Open(string) (fs.File, error) { return nil, fs.ErrPermission }

// TestMessages: messages must be found by their name and by the name of their
// API.
func TestMessages(t *testing.T) {
	c := own(t, map[string]string{
		"kafka/PingRequest.json": requestSchema,
		// This is not a request, despite its name.
		"kafka/NoteRequest.json": strings.Replace(plainSchema, "Plain", "NoteRequest", 1),
	})

	for name, want := range map[string][]string{
		"Ping":        {"PingRequest"},
		"PingRequest": {"PingRequest"},
		"Note":        nil,
		"NoteRequest": {"NoteRequest"},
		"Pong":        nil,
	} {
		var got []string
		for _, m := range c.Messages(name) {
			got = append(got, m.Name)
		}
		if d := cmp.Diff(want, got); d != "" {
			t.Errorf("%s (-want +got):\n%s", name, d)
		}
	}

	if m := c.ByKey(model.Data, 0); m != nil {
		t.Errorf("ByKey found %s, which has no API key", m.Name)
	}
}

// TestHeaderOfAnotherSet: if the header in the first set does not have the
// version, it must come from the next set.
func TestHeaderOfAnotherSet(t *testing.T) {
	c := own(t, map[string]string{
		"kafka/PingRequest.json":   requestSchema,
		"kafka/RequestHeader.json": oldHeader,
		"more/RequestHeader.json":  newHeader,
	})
	m := find(t, c, "PingRequest")

	for version, set := range map[int16]int{1: 0, 2: 1} {
		if h, err := c.Header(m, version); err != nil || h != c.Sets[set].Message("RequestHeader") {
			t.Errorf("version %d: found header %v, error %v", version, h, err)
		}
	}

	c.Sets = c.Sets[:1]
	const want = "the schemas have no version 2 of RequestHeader"
	if _, err := c.Header(m, 2); err == nil || err.Error() != want {
		t.Errorf("error %v, want %s", err, want)
	}
	if _, err := c.Decode(nil, m, 2, layout.WithHeader, layout.Options{}); err == nil || err.Error() != want {
		t.Errorf("error %v, want %s", err, want)
	}
}

func TestLatestStable(t *testing.T) {
	for _, test := range []struct {
		m    model.Message
		want int16
	}{
		{model.Message{Valid: model.Versions{Low: 1, High: 3}}, 3},
		{model.Message{Valid: model.Versions{Low: 1, High: 3}, Unstable: true}, 2},
		{model.Message{Valid: model.Versions{Low: 1, High: 1}, Unstable: true}, 1}, // the only version
	} {
		if got := layout.LatestStable(&test.m); got != test.want {
			t.Errorf("%s, unstable: %v: %d, want %d", test.m.Valid, test.m.Unstable, got, test.want)
		}
	}
}

// TestUnsupported: decoding and encoding must fail in a version that the
// message does not have, with a header if it has none, and with an invalid
// value.
func TestUnsupported(t *testing.T) {
	c := embedded(t)
	for _, test := range []struct {
		name    string
		version int16
		parts   layout.Parts
		want    string
	}{
		{"HeartbeatRequest", 5, layout.BodyOnly, "HeartbeatRequest has no version 5, only 0-4"},
		{"StopReplicaRequest", 0, layout.BodyOnly,
			"StopReplicaRequest no longer has any version; only its name and API key are reserved"},
		{"LeaderChangeMessage", 0, layout.WithHeader,
			"LeaderChangeMessage is not a request or response, so it has no header"},
	} {
		m := find(t, c, test.name)
		if _, err := c.Decode(nil, m, test.version, test.parts, layout.Options{}); err == nil ||
			err.Error() != test.want {
			t.Errorf("Decode: error %v, want %s", err, test.want)
		}
		if _, err := c.Instance(m, test.version, test.parts, nil, layout.Options{}); err == nil ||
			err.Error() != test.want {
			t.Errorf("Instance: error %v, want %s", err, test.want)
		}
	}

	if _, err := c.Encode(find(t, c, "LeaderChangeMessage"), 0, layout.WithHeader, nil, nil); err == nil {
		t.Error("Encode wrote a header for a message without one")
	}

	m := find(t, c, "HeartbeatRequest")
	body := value.New(m.Body)
	body.Fields[0] = strings.Repeat("g", 32768)
	if _, err := c.Instance(m, 0, layout.BodyOnly, body, layout.Options{}); err == nil {
		t.Error("Instance accepted an invalid value")
	}

	if _, err := c.Page("Heartbeat", c.Messages("Heartbeat"), 5, nil, layout.Options{}); err == nil ||
		err.Error() != "HeartbeatRequest has no version 5, only 0-4" {
		t.Errorf("Page: error %v", err)
	}
}
