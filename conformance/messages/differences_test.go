package messages_test

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"errors"
	"os"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/internal/testing/values"
	"github.com/kgen-go/kgen/kwire"
)

// A difference is an intended difference between kgen and Kafka.
// The file testdata/differences.json lists them and is part of the documentation.
type difference struct {
	ID string
	// Mode is one of:
	//
	//   - strict: strict decoding rejects input that Kafka accepts.
	//   - lenient: lenient decoding accepts input that Kafka rejects.
	//   - limit: both modes accept input that is too large for Kafka.
	//   - text: invalid UTF-8 is preserved.
	//   - write: kgen can encode a decoded message that Kafka cannot encode.
	//   - absent: kgen omits a nil slice that the version lacks, where Kafka fails.
	Mode string
	// Error is the error of strict decoding, such as "ErrTagOrder". Detail is a
	// regular expression that matches its text. In the modes lenient, limit and
	// absent, Detail matches Kafka's error.
	Error, Detail string
	Reason        string
	Examples      []example

	detail *regexp.Regexp
	count  int
}

// An example is an input that shows a difference.
type example struct {
	Message string
	Version int16
	Hex     string // may contain spaces
	// Kafka is the value that Kafka reads. In the mode lenient, it is the value
	// that kgen reads, and in the mode absent, the value that kgen encodes as Hex.
	Kafka json.RawMessage
	// Again has the bytes that kgen encodes for the value, in the modes text and
	// write. Kafka encodes other bytes or fails.
	Again string
}

func (e example) question(t *testing.T) question {
	t.Helper()
	return question{e.Message, e.Version, hextest.Bytes(t, e.Hex)}
}

type differences []*difference

func readDifferences(t *testing.T) differences {
	t.Helper()
	text, err := os.ReadFile("testdata/differences.json")
	if err != nil {
		t.Fatal(err)
	}
	var list differences
	if err := json.Unmarshal(text, &list); err != nil {
		t.Fatal(err)
	}

	for _, d := range list {
		d.detail = regexp.MustCompile(d.Detail)
	}
	return list
}

// errorNames has the errors that the file with the differences can name.
var errorNames = map[string]error{
	"ErrShortBuffer": kwire.ErrShortBuffer, "ErrBadLength": kwire.ErrBadLength, "ErrBadVarint": kwire.ErrBadVarint,
	"ErrBadMarker": kwire.ErrBadMarker, "ErrNullNotAllowed": kwire.ErrNullNotAllowed,
	"ErrTagNotInVersion": kwire.ErrTagNotInVersion, "ErrTagOrder": kwire.ErrTagOrder, "ErrTagSize": kwire.ErrTagSize,
	"ErrTrailingBytes": kwire.ErrTrailingBytes,
}

// find returns the difference that explains an error of strict decoding, or nil.
func (list differences) find(err error) *difference {
	for _, d := range list {
		if d.Mode == "strict" && errors.Is(err, errorNames[d.Error]) && d.detail.MatchString(err.Error()) {
			return d
		}
	}
	return nil
}

// findLenient returns the difference that explains an error of Kafka for input
// that lenient decoding accepts, or nil.
func (list differences) findLenient(kafkaError string) *difference {
	for _, d := range list {
		if d.Mode == "lenient" && d.detail.MatchString(kafkaError) {
			return d
		}
	}
	return nil
}

// mode returns the difference with the given mode, which must be text, write or absent:
// these modes have only one difference.
func (list differences) mode(t *testing.T, mode string) *difference {
	for _, d := range list {
		if d.Mode == mode {
			return d
		}
	}
	t.Fatalf("testdata/differences.json has no difference with mode %q", mode)
	return nil
}

// log prints how often each difference has occurred.
func (list differences) log(t *testing.T) {
	for _, d := range list {
		t.Logf("%7d %s", d.count, d.ID)
	}
}

// check decodes a body in both modes and compares the results with Kafka's. It
// counts differences that are on the list and reports all others.
func (list differences) check(t *testing.T, q question, v verdict) {
	t.Helper()
	lenient, strict := messages.New(q.message), messages.New(q.message)
	lenientErr := lenient.DecodeWith(q.body, q.version, kwire.Lenient)
	strictErr := strict.Decode(q.body, q.version)

	if v.Refuses != "" {
		d := list.findLenient(v.Refuses)
		switch {
		case lenientErr == nil && strictErr != nil && d != nil:
			d.count++
		case lenientErr == nil || strictErr == nil:
			t.Errorf("%v: Kafka rejects it (%s), but kgen does not: lenient decoding returns %v, strict decoding %v",
				q, v.Refuses, lenientErr, strictErr)
		}
		return
	}
	if lenientErr != nil {
		t.Errorf("%v: Kafka reads %s, but lenient decoding fails: %v", q, v.Value, lenientErr)
		return
	}

	switch d := list.find(strictErr); {
	case strictErr == nil && !sameEncoding(strict, lenient, q.version):
		t.Errorf("%v: lenient decoding reads %+v, strict %+v", q, lenient, strict)
	case strictErr == nil:
	case d != nil:
		d.count++
	default:
		t.Errorf("%v: Kafka reads %s, but strict decoding fails with an error that is not on the list: %v",
			q, v.Value, strictErr)
	}
	list.checkValue(t, q, v, lenient)
}

// sameEncoding reports whether two messages have the same bytes. Unlike a
// comparison of values, it finds NaN equal to itself.
func sameEncoding(a, b kwire.Message, version int16) bool {
	x, errX := a.Encode(nil, version)
	y, errY := b.Encode(nil, version)
	return errX == nil && errY == nil && bytes.Equal(x, y)
}

// checkValue compares a decoded message with the value that Kafka has read, and
// the bytes that both encode for it.
func (list differences) checkValue(t *testing.T, q question, v verdict, m kwire.Message) {
	t.Helper()
	again, err := m.Encode(nil, q.version)
	if v.RefusesAgain != "" {
		if err == nil {
			list.mode(t, "write").count++
		}
		// Kafka rejects tagged fields with duplicate numbers, for example. The
		// JSON in v.Value cannot represent them, so there is nothing to
		// compare.
		return
	}

	if replaceInvalid(reflect.ValueOf(m).Elem()) {
		list.mode(t, "text").count++
		v.Value = json.RawMessage(collapse(string(v.Value)))
	} else if err != nil || hex.EncodeToString(again) != v.Again {
		t.Errorf("%v: encoded again: Kafka writes %s, kgen %x, %v", q, v.Again, again, err)
	}

	if strings.Contains(string(v.Value), `":"hex:7ff`) || strings.Contains(string(v.Value), `":"hex:fff`) {
		return // JSON has no NaN and no infinity; the bytes were compared above
	}
	for _, wrong := range values.Compare(m, parseValue(t, q.message, v.Value)) {
		t.Errorf("%v: %s", q, wrong)
	}
}

// Both Kafka and kgen must behave as the examples of each difference show.
func TestDifferences(t *testing.T) {
	kafka := newOracle(t, "decode")
	list := readDifferences(t)
	for _, d := range list {
		// The inputs of limits are long; TestLimits makes them.
		if d.Reason == "" || (len(d.Examples) == 0 && d.Mode != "limit") {
			t.Errorf("%s: the reason or the example is missing", d.ID)
		}
		for _, e := range d.Examples {
			q := e.question(t)
			v := kafka.ask([]question{q})[0]
			if d.Mode == "absent" {
				checkOmitted(t, d, e, v)
				continue
			}

			before := d.count
			list.check(t, q, v)
			if d.count == before {
				t.Errorf("%s: the example %v does not show the difference", d.ID, q)
			}

			switch d.Mode {
			case "strict":
				sameValue(t, d.ID, e, v.Value)
			case "lenient":
				if v.Refuses == "" {
					t.Errorf("%s: Kafka reads %s, want an error", d.ID, v.Value)
				}
			default:
				sameValue(t, d.ID, e, v.Value)
				checkAgain(t, d, e, v)
			}
		}
	}
}

// sameValue compares the value that Kafka has read with the value in an example.
func sameValue(t *testing.T, id string, e example, got json.RawMessage) {
	t.Helper()
	m := messages.New(e.Message)
	if err := values.Fill(m, parseValue(t, e.Message, e.Kafka)); err != nil {
		t.Fatal(err)
	}

	if len(got) == 0 {
		t.Errorf("%s: Kafka returns no value", id)
		return
	}
	for _, wrong := range values.Compare(m, parseValue(t, e.Message, got)) {
		t.Errorf("%s: Kafka reads %s: %s", id, got, wrong)
	}
}

// checkOmitted checks that kgen encodes the value in the example, and that Kafka reads the result.
func checkOmitted(t *testing.T, d *difference, e example, v verdict) {
	t.Helper()
	m := messages.New(e.Message)
	if err := values.Fill(m, parseValue(t, e.Message, e.Kafka)); err != nil {
		t.Fatal(err)
	}

	got, err := m.Encode(nil, e.Version)
	if want := e.question(t).body; err != nil || !bytes.Equal(got, want) || v.Again != hex.EncodeToString(want) {
		t.Errorf("%s: kgen writes %x, %v, and Kafka rewrites it as %s, want %x", d.ID, got, err, v.Again, want)
	}
}

// checkAgain checks that kgen encodes the bytes in the example and Kafka does
// not.
func checkAgain(t *testing.T, d *difference, e example, v verdict) {
	t.Helper()
	want := strings.ReplaceAll(e.Again, " ", "")
	m := messages.New(e.Message)
	if err := m.DecodeWith(e.question(t).body, e.Version, kwire.Lenient); err != nil {
		t.Fatal(err)
	}

	got, err := m.Encode(nil, e.Version)
	if err != nil || hex.EncodeToString(got) != want || v.Again == want {
		t.Errorf("%s: kgen writes %x, %v, want %s; Kafka writes %s, want something else", d.ID, got, err, want, v.Again)
	}
}

// replaceInvalid replaces each sequence of invalid UTF-8 in v with one U+FFFD. It
// reports whether there were any.
func replaceInvalid(v reflect.Value) (found bool) {
	switch v.Kind() {
	case reflect.String:
		if valid := collapse(strings.ToValidUTF8(v.String(), "\ufffd")); valid != v.String() {
			v.SetString(valid)
			return true
		}
	case reflect.Pointer:
		return !v.IsNil() && v.Type() != reflect.TypeFor[*kwire.Tags]() && replaceInvalid(v.Elem())
	case reflect.Slice:
		for i := range v.Len() {
			found = replaceInvalid(v.Index(i)) || found
		}
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[kwire.Tags]() {
			return false
		}
		for _, field := range v.Fields() {
			found = replaceInvalid(field) || found
		}
	}
	return found
}

var replacements = regexp.MustCompile("\ufffd+")

// collapse replaces each sequence of U+FFFD with a single one. This is needed
// because Java and Go insert different numbers of them for the same bytes.
func collapse(s string) string { return replacements.ReplaceAllString(s, "\ufffd") }
