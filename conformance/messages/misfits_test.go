package messages_test

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"io"
	"slices"
	"strconv"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/internal/testing/values"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// A misfit is a value for one version of a message, with Kafka's result of
// writing it in another version.
type misfit struct {
	Message string
	Version int16 // in which it is written
	verdict
}

// If a version cannot carry a value, kgen must do the same as Kafka: return an
// error or omit the value. The exception is the difference with the mode absent.
func TestMisfits(t *testing.T) {
	r := source(t)
	absent := readDifferences(t).mode(t, "absent")

	written, refused := 0, 0
	for range rounds(4, *duration/6) {
		lines := tool(t, "misfits", strconv.FormatUint(uint64(r.Uint32()), 10))
		for d := json.NewDecoder(bytes.NewReader(lines)); ; {
			var f misfit
			if err := d.Decode(&f); err == io.EOF {
				break
			} else if err != nil {
				t.Fatal(err)
			}

			m := messages.New(f.Message)
			if err := values.Fill(m, parseValue(t, f.Message, f.Value)); err != nil {
				t.Fatalf("%s: %v", f.Message, err)
			}

			got, err := m.Encode(nil, f.Version)
			switch {
			case err == nil && rejectsOnlyNilSlices(absent, f, m):
				absent.count++
			case (err != nil) != (f.RefusesAgain != "") || hex.EncodeToString(got) != f.Again:
				t.Errorf("%s v%d %s\nKafka writes %s, error %q\nkgen writes  %x, error %v",
					f.Message, f.Version, f.Value, f.Again, f.RefusesAgain, got, err)
			case err != nil:
				refused++
			default:
				written++
			}
		}
	}

	if written == 0 || refused == 0 {
		t.Error("want both written and rejected values")
	}
	t.Logf("same results: %d values written, %d rejected; %d differ as %s", written, refused, absent.count, absent.ID)
}

// rejectsOnlyNilSlices reports whether Kafka rejects a field that is null in the misfit, and m
// has nothing that the version lacks except nil slices and ignorable fields.
func rejectsOnlyNilSlices(absent *difference, f misfit, m kwire.Message) bool {
	field := absent.detail.FindStringSubmatch(f.RefusesAgain)
	isRequired := func(l kreflect.Lost) bool { return l.Field == nil || !l.Field.Ignorable }
	return field != nil && bytes.Contains(f.Value, []byte(`"`+field[1]+`":null`)) &&
		!slices.ContainsFunc(kreflect.Loss(m, f.Version), isRequired)
}
