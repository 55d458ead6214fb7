package inspectcmd

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/cmd/internal/load"
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/internal/testing/randomschema"
	"github.com/kgen-go/kgen/internal/testing/randomvalue"
)

// twoReadings names the classes of input that can be valid in two forms. Only for these may
// decode print another value than the one that was encoded, and then only with a note.
var twoReadings = map[string]string{
	"coordinator-key: body, prefix":   "the type reads as the length of a string",
	"coordinator-value: body, prefix": "the version reads as the start of a number, and its end as tagged fields",
	"data: body, prefix":              "the same, or the versions differ in size by two bytes",
	"metadata: body, prefix":          "the varints read as the start of a number, or as a string and its length",
	"request: body, header":           "a body starts with the request's own API key and version",
	"request: body, frame":            "a body starts with its own size, API key and version",
	"response: body, header":          "the correlation ID reads as a field, such as the throttle time",
	"response: body, frame":           "the size reads as a field",
}

// A reading is one way to read bytes. form is the value of "parts" in JSON.
type reading struct {
	message, form string
	version       int16
}

// A sample is a random value in one form.
type sample struct {
	reading
	m    *model.Message
	src  []byte
	json string // of the body
}

// TestEveryFormDecodesOrGetsItsFlags decodes random values of every built-in message in every
// form. KGEN_SEED selects other values.
func TestEveryFormDecodesOrGetsItsFlags(t *testing.T) {
	seed, err := randomschema.Seed()
	if err != nil {
		t.Fatal(err)
	}
	catalog := builtIn(t)

	rnd := rand.New(rand.NewPCG(seed, 0))
	total, classes := 0, map[string]int{}
	for _, set := range catalog.Sets {
		for _, m := range set.Messages {
			for _, version := range sampledVersions(rnd, m) {
				for _, s := range samples(t, rnd, m, version) {
					total++
					if class := checkSample(t, catalog, s); class != "" {
						classes[class]++
					}
				}
			}
		}
	}

	t.Logf("seed %d: %d inputs; with two readings: %v", seed, total, classes)
}

func builtIn(t *testing.T) *layout.Catalog {
	t.Helper()
	catalog, err := loadForDecoding(load.ReadOptions{}, base.Stdio{Err: io.Discard})
	if err != nil {
		t.Fatal(err)
	}
	return catalog
}

// sampledVersions returns each version of m three times, or a single one with -short.
func sampledVersions(rnd *rand.Rand, m *model.Message) (list []int16) {
	for version := m.Valid.Low; m.Valid.Contains(version); version++ {
		list = append(list, version, version, version)
	}
	if testing.Short() && len(list) > 0 {
		return []int16{list[rnd.IntN(len(list))]}
	}
	return list
}

// samples returns a random value of m in each of its forms, except as an empty input.
func samples(t *testing.T, rnd *rand.Rand, m *model.Message, version int16) (list []sample) {
	t.Helper()
	v := randomvalue.Message(rnd, m, version)
	emptyRecords(v)
	body, err := value.Append(nil, m, v, version)
	if err != nil {
		t.Fatalf("Append(%s v%d): %v", m.Name, version, err)
	}
	text, err := value.JSON(m, v, version)
	if err != nil {
		t.Fatalf("JSON(%s v%d): %v", m.Name, version, err)
	}

	add := func(form string, before []byte) {
		if src := slices.Concat(before, body); len(src) > 0 {
			list = append(list, sample{reading{m.Name, form, version}, m, src, string(escapeControls(text))})
		}
	}

	add("body", nil)
	if m.Type == model.Request || m.Type == model.Response {
		header := randomHeader(rnd, m, version)
		add("header", header)
		add("frame", append(binary.BigEndian.AppendUint32(nil, uint32(len(header)+len(body))), header...))
	} else if m.Type != model.Header {
		add("prefix", storedPrefix(m, version))
	}
	return list
}

// emptyRecords empties the records in v, because random bytes are not valid batches.
func emptyRecords(v any) {
	switch v := v.(type) {
	case []any:
		for _, element := range v {
			emptyRecords(element)
		}
	case *value.Struct:
		for i := 0; v != nil && i < len(v.Fields); i++ {
			if _, isBytes := v.Fields[i].([]byte); isBytes && v.Type.Fields[i].Type.Kind == model.Records {
				v.Fields[i] = []byte{}
			}
			emptyRecords(v.Fields[i])
		}
	}
}

// randomHeader returns a header as Kafka's protocol guide lays it out. Most correlation IDs are small,
// and many read as an API key and a version.
func randomHeader(rnd *rand.Rand, m *model.Message, version int16) []byte {
	id := binary.BigEndian.AppendUint32(nil, rnd.Uint32()>>[]int{1, 13, 16, 27, 29}[rnd.IntN(5)])
	if m.Type == model.Response {
		return append(id, make([]byte, m.HeaderVersion(version))...) // version 1 has tagged fields
	}
	client := []string{"\xff\xff", "\x00\x00", "\x00\x03app"}[rnd.IntN(3)]
	tags := make([]byte, m.HeaderVersion(version)-1)
	return slices.Concat([]byte{0, byte(m.APIKey), 0, byte(version)}, id, []byte(client), tags)
}

// storedPrefix returns the bytes that Kafka stores before m. Types and versions are below 128.
func storedPrefix(m *model.Message, version int16) []byte {
	switch m.Type {
	case model.Metadata:
		return []byte{1, byte(m.APIKey), byte(version)}
	case model.CoordinatorKey:
		return []byte{0, byte(m.APIKey)}
	}
	return []byte{0, byte(version)}
}

// checkSample decodes s with only -message and, if it is a request or a response, without flags.
// It returns the class of s if decode has reported two readings.
func checkSample(t *testing.T, catalog *layout.Catalog, s sample) (class string) {
	t.Helper()
	if s.m.Type == model.Request {
		checkWithoutFlags(t, catalog, s)
	}
	if s.m.Type == model.Response {
		checkResponseWithoutFlags(t, catalog, s)
	}

	r := decodeBytes(catalog, s.src, "-message", s.message)
	valid, hinted := validReadings(catalog, s.m, s.src), r.hinted(s.message)
	if !r.shows(s) && !slices.Contains(hinted, s.reading) {
		t.Errorf("%v: decode -message of %x gives neither the value nor its flags: %+v", s.reading, s.src, r)
	}
	for _, hint := range hinted {
		if !slices.Contains(valid, hint) {
			t.Errorf("%v: decode -message of %x suggests %v, which is not valid: %s", s.reading, s.src, hint, r.stderr)
		}
	}

	isWrong := r.status == 0 && !r.shows(s)
	if !isWrong && !strings.Contains(r.stderr, "ambiguous") && !strings.Contains(r.stderr, "also valid") {
		return ""
	}
	for _, form := range []string{"prefix", "header", "frame"} {
		if hasForm(valid, "body") && hasForm(valid, form) {
			class = fmt.Sprintf("%s: body, %s", s.m.Type, form)
		}
	}
	if twoReadings[class] == "" {
		t.Errorf("%v: decode -message calls %x ambiguous, but its readings are %v: %s",
			s.reading, s.src, valid, r.stderr)
	}
	return class
}

// checkWithoutFlags checks a request. A body does not identify itself, so it may be valid as too
// many messages to list, or start with its own size like a frame.
func checkWithoutFlags(t *testing.T, catalog *layout.Catalog, s sample) {
	t.Helper()
	r := decodeBytes(catalog, s.src)
	var ok bool
	switch s.form {
	case "frame":
		ok = r.shows(s)
	case "header":
		ok = strings.Contains(r.stderr, "a valid "+s.message+" with -header")
	case "body":
		looksFramed := layout.ClaimedSize(s.src) == int64(len(s.src))
		ok = slices.Contains(r.hinted(""), s.reading) ||
			strings.Contains(r.stderr, "use -message") ||
			(looksFramed && r.status != 0)
	}
	if !ok {
		t.Errorf("%v: decode of %x gives neither the value nor its flags: %+v", s.reading, s.src, r)
	}
}

// checkResponseWithoutFlags checks that a response gets its flags, or the advice to use -message if
// it is valid as too many messages to list. It may get neither only if it is also a valid request.
func checkResponseWithoutFlags(t *testing.T, catalog *layout.Catalog, s sample) {
	t.Helper()
	r := decodeBytes(catalog, s.src)
	if r.status != 0 && !slices.Contains(r.hinted(""), s.reading) && !strings.Contains(r.stderr, "use -message") {
		t.Errorf("%v: decode of %x does not give its flags: %+v", s.reading, s.src, r)
	}
}

func hasForm(list []reading, form string) bool {
	return slices.ContainsFunc(list, func(r reading) bool { return r.form == form })
}

// validReadings tries every form and version of m, without the search under test.

func validReadings(catalog *layout.Catalog, m *model.Message, src []byte) (list []reading) {
	for version := m.Valid.Low; m.Valid.Contains(version); version++ {
		try := func(form string, src []byte, parts layout.Parts) {
			if d, err := catalog.Decode(src, m, version, parts, layout.Options{NoTree: true}); err == nil && d.OK() {
				list = append(list, reading{m.Name, form, version})
			}
		}
		try("body", src, layout.BodyOnly)
		try("header", src, layout.WithHeader)
		try("frame", src[:layout.FrameSize(src)], layout.WholeFrame)
		if body, found := strings.CutPrefix(string(src), string(storedPrefix(m, version))); found {
			try("prefix", []byte(body), layout.BodyOnly)
		}
	}
	return list
}

// A result is the outcome of kgen-inspect decode.
type result struct {
	stdout, stderr string
	status         int
}

// decodeBytes runs kgen-inspect decode -format json on src, with schemas that are already loaded.
func decodeBytes(catalog *layout.Catalog, src []byte, flags ...string) result {
	var stdout, stderr strings.Builder
	opts := &decodeOptions{}
	err := base.Parse("decode", opts, append([]string{"-in", "raw", "-format", "json"}, flags...))
	if err == nil {
		err = printMessages(opts, catalog, base.Stdio{Out: &stdout, Err: &stderr}, src)
	}

	switch {
	case err == nil:
		return result{stdout.String(), stderr.String(), 0}
	case errors.Is(err, base.ErrFound):
		return result{stdout.String(), stderr.String(), 1}
	}
	return result{stdout.String(), stderr.String() + err.Error(), 2}
}

// shows reports whether decode has succeeded with the value of s.
func (r result) shows(s sample) bool {
	var got struct {
		Message, Parts string
		Version        int16
		Body           json.RawMessage
	}
	err := json.Unmarshal([]byte(r.stdout), &got)
	return err == nil && r.status == 0 &&
		reading{got.Message, got.Parts, got.Version} == s.reading && string(got.Body) == s.json
}

var hintedFlags = regexp.MustCompile(`(?:-message (\w+) )?(-frame |-header |remove them and use )?` +
	`-version (\d+(?:(?:,|,? or) \d+)*)`)

// hinted returns the readings whose flags are on standard error. message is the value of -message.
func (r result) hinted(message string) (list []reading) {
	forms := map[string]string{"": "body", "-frame ": "frame", "-header ": "header", "remove them and use ": "prefix"}
	for _, match := range hintedFlags.FindAllStringSubmatch(r.stderr, -1) {
		for word := range strings.FieldsSeq(match[3]) {
			if version, err := strconv.Atoi(strings.TrimSuffix(word, ",")); err == nil {
				list = append(list, reading{message + match[1], forms[match[2]], int16(version)})
			}
		}
	}
	return list
}

// Trying every schema is slow, so it is done once, for the first frame that is in doubt.
func TestOnlyTheFirstFramesAreSearched(t *testing.T) {
	const apiVersions = "\x00\x00\x00\x0a\x00\x12\x00\x00\x00\x00\x00\x01\xff\xff"
	const heartbeatResponse = "\x00\x00\x00\x06\x00\x00\x00\x05\x00\x1b" // reads as Produce v5
	catalog := builtIn(t)
	for responses, want := range map[int]int{3: 3, 100: 32} {
		r := decodeBytes(catalog, []byte(apiVersions+strings.Repeat(heartbeatResponse, responses)))
		if got := strings.Count(r.stderr, "-message HeartbeatResponse"); got != want {
			t.Errorf("decode of a request and %d other responses gives %d hints, want %d: %s",
				responses, got, want, r.stderr)
		}
	}
}

// With its own four bytes, this size overflows a 32-bit int.
func TestLargestFrameSizeIsTruncated(t *testing.T) {
	r := decodeBytes(builtIn(t), []byte("\x7f\xff\xff\xff\x00\x12\x00\x00\x00\x00\x00\x01\xff\xff"))
	if r.status != 1 || !strings.Contains(r.stdout+r.stderr, "truncated frame") {
		t.Errorf("decode of a frame that claims 2 GiB = %+v, want a truncated frame and status 1", r)
	}
}

// Searches for hints stop at 64 KiB, but the choice of a prefix does not depend on the size.
func TestHintsStopAt64KiB(t *testing.T) {
	catalog := builtIn(t)
	// SaslAuthenticate v0 without its size.
	request := func(size int) []byte {
		start := binary.BigEndian.AppendUint32([]byte("\x00\x24\x00\x00\x00\x00\x00\x01\xff\xff"), uint32(size-14))
		return append(start, make([]byte, size-14)...)
	}
	// A subscription v0 to no topics, with its prefix and user data.
	subscription := func(size int) []byte {
		return append(binary.BigEndian.AppendUint32(make([]byte, 6), uint32(size-10)), make([]byte, size-10)...)
	}

	for _, size := range []int{64 << 10, 64<<10 + 1} {
		want := size <= 64<<10
		if r := decodeBytes(catalog, request(size)); strings.Contains(r.stderr, "-header") != want {
			t.Errorf("decode of a request of %d bytes: %s; want a hint: %v", size, r.stderr, want)
		}
		r := decodeBytes(catalog, subscription(size), "-message", "ConsumerProtocolSubscription", "-version", "0")
		if strings.Contains(r.stderr, "prefix") != want {
			t.Errorf("decode -version of a subscription of %d bytes: %s; want a hint: %v", size, r.stderr, want)
		}
		r = decodeBytes(catalog, subscription(size), "-message", "ConsumerProtocolSubscription")
		if !strings.Contains(r.stdout, `"parts":"prefix"`) {
			t.Errorf("decode of a subscription of %d bytes does not read the prefix: %s", size, r.stderr)
		}
	}
}

// The general advice needs no search, so it has no limit of size. It is not repeated for later frames.
func TestLargeResponseGetsTheGeneralAdvice(t *testing.T) {
	// FetchResponse v0 with correlation ID 5, which reads as Produce v5. It has 20,000 empty topics.
	const topics, topicSize = 20_000, 6
	frame := binary.BigEndian.AppendUint32(nil, 8+topics*topicSize)
	frame = binary.BigEndian.AppendUint32(frame, 5)
	frame = binary.BigEndian.AppendUint32(frame, topics)
	frame = append(frame, make([]byte, topics*topicSize)...)

	if r := decodeBytes(builtIn(t), frame); !strings.Contains(r.stderr, "use -message") {
		t.Errorf("decode of a response of %d bytes prints %q, want the advice to use -message", len(frame), r.stderr)
	}
	r := decodeBytes(builtIn(t), slices.Repeat(frame, 3))
	if n := strings.Count(r.stderr, "use -message"); n != 1 {
		t.Errorf("decode of three large responses prints the advice %d times, want 1", n)
	}
}
