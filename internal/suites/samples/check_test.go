package samples

import (
	"bytes"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/schema"
	"github.com/kgen-go/kgen/internal/testing/generated"
	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/kwire"
)

// heartbeat is a kafka.HeartbeatRequest with the fault that a test has chosen.
type heartbeat kafka.HeartbeatRequest

var fault string

func (m *heartbeat) correct() *kafka.HeartbeatRequest { return (*kafka.HeartbeatRequest)(m) }
func (m *heartbeat) Info() kwire.Info                 { return m.correct().Info() }
func (m *heartbeat) SchemaFacts() string              { return m.correct().SchemaFacts() }
func (m *heartbeat) SetDefaults()                     { m.correct().SetDefaults() }

func (m *heartbeat) Encode(dst []byte, version int16) ([]byte, error) {
	stale := bytes.Clone(dst[:cap(dst)])
	b, err := m.correct().Encode(dst, version)
	switch {
	case fault == "expects zeros in the buffer" && len(b) <= len(stale):
		b[len(b)-1] |= stale[len(b)-1]
	case fault == "a wrong byte":
		b[len(b)-1] ^= 1
	case fault == "forgets the buffer":
		b = b[len(dst):]
	}
	return b, err
}

func (m *heartbeat) EncodedSize(version int16) (int, error) {
	n, err := m.correct().EncodedSize(version)
	if fault == "a wrong size" {
		n++
	}
	return n, err
}

func (m *heartbeat) Decode(src []byte, version int16) error { return m.DecodeWith(src, version, 0) }

func (m *heartbeat) DecodeWith(src []byte, version int16, flags kwire.DecodeFlags) error {
	before := m.GroupInstanceId
	err := m.correct().DecodeWith(src, version, flags)
	switch {
	case fault == "a wrong number":
		m.GenerationId++
	case fault == "a field that stays" && version < 3:
		m.GroupInstanceId = before
	case fault == "takes anything":
		return nil
	case fault == "refuses lenient" && flags == kwire.Lenient:
		return kwire.ErrBadLength
	case fault == "panics" && len(src) > 20:
		panic("out of range")
	}
	return err
}

func newChecker(t *testing.T) *checker {
	t.Helper()
	files, set, err := generated.Load(schema.EmbeddedPrefix+"kafka", model.Options{})
	if err != nil {
		t.Fatal(err)
	}

	return &checker{
		pkg:     generated.Package{New: func(string) kwire.Message { return new(heartbeat) }},
		catalog: &layout.Catalog{Sets: []layout.Set{{Name: "kafka", Set: set, Files: files}}},
		m:       messages.Schema("HeartbeatRequest"),
		used:    new(heartbeat),
	}
}

// The checker must detect each fault, and find no problems in correct code.
func TestNotices(t *testing.T) {
	defer func() { fault = "" }()
	for _, test := range []struct{ fault, problem string }{
		{"", ""},
		{"a wrong byte", "encoding returns"},
		{"forgets the buffer", "appending to a buffer returns"},
		{"expects zeros in the buffer", "encoding into a used buffer returns"},
		{"a wrong size", "EncodedSize returns"},
		{"a wrong number", "GenerationId: got "},
		{"a field that stays", "decoded into a used value (flags 0): GroupInstanceId: got "},
		{"takes anything", "bytes returns no error (flags 0)"},
		{"refuses lenient", "decoded (flags 2): bad length"},
		{"panics", "panic: out of range"},
	} {
		c := newChecker(t)
		fault = test.fault
		c.layout(rand.New(rand.NewPCG(1, 2)))

		problems := strings.Join(c.problems, "\n")
		if !strings.Contains(problems, test.problem) || (problems == "") != (test.problem == "") {
			t.Errorf("%s: want the problem %q, got:\n%.2000s", test.fault, test.problem, problems)
		}
		if want := perVersion * 5; c.values != want || c.cuts < 10*want {
			t.Errorf("%s: %d values and %d truncated bodies, want %d values and %d or more bodies",
				test.fault, c.values, c.cuts, want, 10*want)
		}
	}
}

// readFile must detect a value that does not match its bytes.
func TestReadNotices(t *testing.T) {
	for value, want := range map[string]string{
		`{"groupId": "g", "generationId": 1, "memberId": "m"}`: "",
		`{"groupId": "g", "generationId": 2, "memberId": "m"}`: "GenerationId: got 1, want 2",
		`{"groupId": "g", "generationId": 1, "member": "m"}`:   "does not have this field",
	} {
		file := filepath.Join(t.TempDir(), "readings")
		reading := `{"message": "HeartbeatRequest", "version": 0, "sent": "0001670000000100016d", "value": ` + value + "}\n"
		if err := os.WriteFile(file, []byte(reading), 0o644); err != nil {
			t.Fatal(err)
		}

		c := newChecker(t)
		err := readFile([]*checker{c}, file)
		problems := strings.Join(c.problems, "\n")
		if err != nil {
			problems += err.Error()
		}

		if !strings.Contains(problems, want) || (problems == "") != (want == "") {
			t.Errorf("%s: got problems %q, want %q", value, problems, want)
		}
	}
}
