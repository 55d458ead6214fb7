package messages_test

import (
	"encoding/hex"
	"encoding/json"
	"flag"
	"iter"
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"testing"
	"time"

	gen "github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/internal/suites/vectors"
	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/internal/testing/randomschema"
	"github.com/kgen-go/kgen/internal/testing/randomvalue"
	"github.com/kgen-go/kgen/internal/testing/values"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

var (
	duration = flag.Duration("duration", 0, "keep comparing random values and corrupt bytes for about this long")
	seed     = flag.Uint64("seed", 0,
		"seed of the random values; 0 means KGEN_SEED, or the default seed if that is not set")
)

// source returns a source of random numbers and logs its seed.
func source(t *testing.T) *rand.Rand {
	t.Helper()
	s := *seed
	if s == 0 {
		var err error
		if s, err = randomschema.Seed(); err != nil {
			t.Fatal(err)
		}
	}
	t.Logf("to repeat this run, pass -seed %d", s)
	return rand.New(rand.NewPCG(s, 0))
}

// rounds yields n times, and then until d has elapsed since the first round. With d = 0,
// a test sees the same inputs on fast and slow machines.
func rounds(n int, d time.Duration) iter.Seq[int] {
	return func(yield func(int) bool) {
		start := time.Now()
		for i := 0; i < n || time.Since(start) < d; i++ {
			if !yield(i) {
				return
			}
		}
	}
}

// bodies returns the bytes of a random value for each version of each message.
func bodies(t *testing.T, r *rand.Rand) []question {
	t.Helper()
	schemas, err := messages.Schemas()
	if err != nil {
		t.Fatal(err)
	}

	var all []question
	for _, s := range schemas {
		m := messages.New(s.Name)
		for v := s.Valid.Low; v <= s.Valid.High; v++ {
			randomvalue.Fill(r, m, s, v)
			body, err := m.Encode(nil, v)
			if err != nil {
				t.Fatal(err)
			}
			all = append(all, question{s.Name, v, body})
		}
	}
	return all
}

// Kafka must read the messages that generated code writes, and write the same
// bytes again. The value that Kafka reads must be the same, and so must the
// JSON from Kafka's converters and from kreflect.
func TestKafkaReadsOurs(t *testing.T) {
	kafka := newOracle(t, "decode-json")
	r := source(t)

	compared, converted := 0, 0
	for range rounds(30, *duration/3) {
		questions := bodies(t, r)
		for i, v := range kafka.ask(questions) {
			q := questions[i]
			if v.Refuses != "" || v.RefusesAgain != "" || v.Left > 0 || v.Again != hex.EncodeToString(q.body) {
				t.Fatalf("%v: Kafka must read this and write the same bytes; it returns %+v", q, v)
			}

			// Compare the value too: both sides could lose the same field when
			// writing.
			m := messages.New(q.message)
			if err := m.Decode(q.body, q.version); err != nil {
				t.Fatalf("%v: %v", q, err)
			}
			for _, difference := range values.Compare(m, parseValue(t, q.message, v.Value)) {
				t.Errorf("%v: %s", q, difference)
			}

			if string(v.JSON) == "null" || hasRecords(m) {
				continue
			}
			for _, difference := range values.CompareKnown(m, parseValue(t, q.message, v.JSON)) {
				t.Errorf("%v: Kafka's converter: %s", q, difference)
			}
			sameJSON(t, q, m, v.JSON)
			converted++
		}
		compared += len(questions)
	}
	t.Logf("compared %d values of %d versions, %d of them also as JSON", compared, len(bodies(t, r)), converted)
}

// sameJSON checks that kreflect writes exactly the JSON of Kafka's converter,
// and reads it as the same message. Unknown tagged fields are removed first,
// because Kafka's JSON does not have them.
func sameJSON(t *testing.T, q question, m kwire.Message, want json.RawMessage) {
	t.Helper()
	known := kreflect.Clone(m)
	removeTags(reflect.ValueOf(known))
	got, err := kreflect.AppendJSON(nil, known, q.version)
	if err != nil || string(got) != string(want) {
		t.Errorf("%v: %v\nkgen writes  %s\nKafka writes %s", q, err, got, want)
	}

	again := messages.New(q.message)
	if err := kreflect.ParseJSON(again, want, q.version); err != nil || !kreflect.Equal(known, again, q.version) {
		t.Errorf("%v: ParseJSON returns a different message for %s: %v", q, want, err)
	}
}

// removeTags removes all unknown tagged fields in v.
func removeTags(v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer:
		if !v.IsNil() {
			removeTags(v.Elem())
		}
	case reflect.Slice:
		for i := range v.Len() {
			removeTags(v.Index(i))
		}
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[kwire.Tags]() {
			v.SetZero()
			return
		}
		for i := range v.NumField() {
			if v.Type().Field(i).IsExported() {
				removeTags(v.Field(i))
			}
		}
	}
}

// hasRecords reports whether a message has fields of type records. Kafka's
// converters omit their content.
func hasRecords(m kwire.Message) bool {
	switch m.(type) {
	case *gen.ProduceRequest, *gen.FetchResponse, *gen.ShareFetchResponse, *gen.FetchSnapshotResponse:
		return true
	}
	return false
}

// Generated code must read the messages that Kafka writes, and write the same
// bytes again. TestStoredVectors uses only one seed, this test uses others.
func TestReadKafkasMessages(t *testing.T) {
	r := source(t)
	compared := 0
	for range rounds(1, *duration/6) {
		list := parse(t, tool(t, "vectors", strconv.FormatUint(uint64(r.Uint32()), 10)))
		wrong, err := vectors.Check(messages.Packages, list)
		if err != nil {
			t.Fatal(err)
		}
		for _, problem := range wrong {
			t.Error(problem)
		}
		compared += len(list)
	}
	t.Logf("compared %d values", compared)
}

// Lenient decoding must accept the same corrupt bytes as Kafka and read the same
// values. Strict decoding must reject those for which the list has a difference.
func TestCorruptBytes(t *testing.T) {
	kafka := newOracle(t, "decode")
	r := source(t)
	known := readDifferences(t)

	accepted, compared := 0, 0
	for range rounds(130, *duration/2) {
		questions := bodies(t, r)
		for i := range questions {
			questions[i].body = corrupt(r, slices.Clone(questions[i].body))
		}

		for i, v := range kafka.ask(questions) {
			if v.Refuses == "" {
				accepted++
			}
			known.check(t, questions[i], v)
		}
		compared += len(questions)
	}

	t.Logf("compared %d corrupt bodies; Kafka accepts %d of them", compared, accepted)
	known.log(t)
}

// parseValue parses the value of a message from JSON.
func parseValue(t *testing.T, message string, text json.RawMessage) *value.Struct {
	t.Helper()
	parsed, err := value.FromPartialJSON(messages.Schema(message), text)
	if err != nil {
		t.Fatal(err)
	}
	return parsed
}
