// TestSarama copies the files of this directory into sarama, next to the generated code.

package sarama

import (
	"bytes"
	"compress/gzip"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"
)

// A vector is a line of the file that internal/suites/vectors/README.md describes.
type vector struct {
	Message, Kind, Hex, Frame string
	Version                   int16
	N                         int
	APIKey, HeaderVersion     *int16
	JSON                      map[string]any
}

func (v vector) String() string {
	return fmt.Sprintf("%s v%d %s %d", v.Message, v.Version, v.Kind, v.N)
}

func (v vector) hasUnknownTags() bool {
	return strings.Contains(fmt.Sprint(v.JSON), "_unknownTaggedFields")
}

func readVectors(t *testing.T) []vector {
	file, err := os.Open("vectors.jsonl.gz")
	must(t, err)
	defer file.Close()
	text, err := gzip.NewReader(file)
	must(t, err)

	lines := json.NewDecoder(text)
	lines.UseNumber()
	var vectors []vector
	for lines.More() {
		var v vector
		must(t, lines.Decode(&v))
		vectors = append(vectors, v)
	}
	return vectors
}

// An allocator returns an empty body.
type allocator func(m *message, version int16) protocolBody

// registered allocates a body as sarama does, which for generated APIs needs the edits by hand.
func registered(m *message, version int16) protocolBody {
	if m.Type == "request" {
		return allocateBody(m.Key, version)
	}
	return allocateResponseBody(m.Key, version)
}

func twin(m *message, version int16) protocolBody {
	return allocateTwin(m.Name, version)
}

func TestVectorsOfMissingAPIs(t *testing.T) {
	checkVectors(t, readModel(t, "missing.json"), registered)
}

func TestVectorsOfTwins(t *testing.T) {
	checkVectors(t, readModel(t, "twins.json"), twin)
}

// checkVectors checks all vectors of the messages. Each version must have some.
func checkVectors(t *testing.T, messages []*message, allocate allocator) {
	type messageVersion struct {
		name    string
		version int16
	}
	vectors := map[messageVersion][]vector{}
	for _, v := range readVectors(t) {
		key := messageVersion{v.Message, v.Version}
		vectors[key] = append(vectors[key], v)
	}

	var versions, decoded, encoded int
	for _, m := range messages {
		for version := m.Lowest; version <= m.Highest; version++ {
			newBody := func() protocolBody { return allocate(m, version) }
			if newBody() == nil {
				t.Fatalf("sarama cannot allocate %s", m.Name)
			}
			list := vectors[messageVersion{m.Name, version}]
			if len(list) == 0 {
				t.Errorf("%s v%d has no vectors", m.Name, version)
			}

			versions++
			checkZeroValue(t, newBody)
			reused := newBody()
			for _, v := range list {
				data, err := hex.DecodeString(v.Hex)
				must(t, err)
				body := newBody()
				checkDecoding(t, m, v, data, body)
				checkDecoding(t, m, v, data, reused) // nothing may remain of the previous vector
				decoded++
				if v.Kind == "lowest" {
					checkTruncation(t, v, data, newBody)
				}
				if !v.hasUnknownTags() { // sarama drops them
					checkEncoding(t, m, v, data, body)
					encoded++
				}
			}
		}
	}

	t.Logf("%d messages in %d versions: decoded %d vectors, and encoded the %d without unknown tags",
		len(messages), versions, decoded, encoded)
}

func checkDecoding(t *testing.T, m *message, v vector, data []byte, body protocolBody) {
	if err := versionedDecode(data, body, v.Version, nil); err != nil {
		t.Errorf("%v: decode: %v", v, err)
		return
	}
	if err := compareValues(m, v, body); err != nil {
		t.Errorf("%v: decode: %v", v, err)
	}
	if got, want := body.headerVersion(), *v.HeaderVersion; got != want {
		t.Errorf("%v: headerVersion() = %d, want %d", v, got, want)
	}
	if v.APIKey != nil && body.key() != *v.APIKey {
		t.Errorf("%v: key() = %d, want %d", v, body.key(), *v.APIKey)
	}
}

func checkEncoding(t *testing.T, m *message, v vector, want []byte, body protocolBody) {
	if got, err := encode(body, nil); err != nil || !bytes.Equal(got, want) {
		t.Errorf("%v: encode = %x, %v, want %x", v, got, err, want)
	}
	if v.Frame == "" || m.Type != "request" {
		return
	}
	if got, err := encode(&request{body: body}, nil); err != nil || hex.EncodeToString(got) != v.Frame {
		t.Errorf("%v: encode of the frame = %x, %v, want %s", v, got, err, v.Frame)
	}
}

func checkTruncation(t *testing.T, v vector, data []byte, newBody func() protocolBody) {
	for n := range data {
		if versionedDecode(data[:n], newBody(), v.Version, nil) == nil {
			t.Errorf("%v: decode of the first %d bytes succeeded, want an error", v, n)
		}
	}
}

// checkZeroValue checks that nil slices and pointers encode.
func checkZeroValue(t *testing.T, newBody func() protocolBody) {
	body := newBody()
	data, err := encode(body, nil)
	if err == nil {
		err = versionedDecode(data, newBody(), body.version(), nil)
	}
	if err != nil {
		t.Errorf("round trip of a zero %T v%d: %v", body, body.version(), err)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
