package wire

import (
	"bytes"
	"errors"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/internal/testing/values"
	"github.com/kgen-go/kgen/kwire"
)

// An oddity is an unusual or invalid input and the result of Kafka's own
// classes. Lenient decoding must return the same result. Strict decoding must
// reject the input if encoding the value would fail or return different bytes.
type oddity struct {
	name    string
	message string
	version int16
	input   string // hexadecimal
	// value is the value that Kafka decodes, or "" if it returns an error. Then
	// lenient is the error of lenient decoding.
	value   string
	lenient error
	// again is the result of encoding the value, which is the same as Kafka's.
	// There is one exception: unknown tagged fields are sorted, where Kafka
	// would reject them. "" means the input, and "-" that encoding fails.
	again string
	// strict is the error of strict decoding, or nil if it returns the same
	// value.
	strict error
}

func TestOddities(t *testing.T) {
	for _, o := range oddities {
		t.Run(o.name, func(t *testing.T) {
			input := hextest.Bytes(t, o.input)

			m := kafka.NewMessage(o.message)
			err := m.DecodeWith(input, o.version, kwire.Lenient)
			if o.value == "" {
				if o.lenient == nil || !errors.Is(err, o.lenient) {
					t.Errorf("lenient decoding: got error %v, want %v", err, o.lenient)
				}
			} else {
				o.checkValue(t, m, err)
				o.checkAgain(t, m, input)
			}

			m = kafka.NewMessage(o.message)
			err = m.Decode(input, o.version)
			if o.strict != nil {
				if !errors.Is(err, o.strict) {
					t.Errorf("strict decoding: got error %v, want %v", err, o.strict)
				}
				return
			}
			o.checkValue(t, m, err)
		})
	}
}

func (o oddity) checkValue(t *testing.T, m kwire.Message, err error) {
	t.Helper()
	if err != nil {
		t.Error(err)
		return
	}

	_, want := fill(t, o.message, o.value)
	for _, difference := range values.Compare(m, want) {
		t.Error(difference)
	}
}

func (o oddity) checkAgain(t *testing.T, m kwire.Message, input []byte) {
	t.Helper()
	got, err := m.Encode(nil, o.version)
	want := input
	switch o.again {
	case "-":
		if !errors.Is(err, kwire.ErrTagOrder) {
			t.Errorf("encoding again returns %x, %v, want error %v", got, err, kwire.ErrTagOrder)
		}
		return
	case "":
	default:
		want = hextest.Bytes(t, o.again)
	}

	if err != nil || !bytes.Equal(got, want) {
		t.Errorf("encoding again returns %x, %v, want %x", got, err, want)
	}
}

const (
	heartbeat = `{"groupId": "g", "generationId": 1, "memberId": "m"}`
	// apiVersions is an ApiVersionsResponse v3 without its tagged fields. Tag 1 is
	// FinalizedFeaturesEpoch, and tag 3 is ZkMigrationReady.
	apiVersions = "0000 01 00000000 "
)

var oddities = []oddity{
	// Order and repetition of tagged fields.
	{"a duplicate known tag: the last one is used", "ApiVersionsResponse", 3, apiVersions + "02 0108 0000000000000005 0108 0000000000000006",
		`{"finalizedFeaturesEpoch": 6}`, nil, apiVersions + "01 0108 0000000000000006", kwire.ErrTagOrder},
	{"tags in descending order", "ApiVersionsResponse", 3, apiVersions + "02 0301 01 0108 0000000000000005",
		`{"finalizedFeaturesEpoch": 5, "zkMigrationReady": true}`, nil, apiVersions + "02 0108 0000000000000005 0301 01", kwire.ErrTagOrder},
	{"an unknown tag before a known one", "ApiVersionsResponse", 3, apiVersions + "02 0901 aa 0108 0000000000000005",
		`{"finalizedFeaturesEpoch": 5, "_unknownTaggedFields": [{"tag": 9, "data": "hex:aa"}]}`, nil, apiVersions + "02 0108 0000000000000005 0901 aa", kwire.ErrTagOrder},
	{"unknown tags in descending order", "ApiVersionsResponse", 3, apiVersions + "02 0901 aa 0800",
		`{"_unknownTaggedFields": [{"tag": 8, "data": "hex:"}, {"tag": 9, "data": "hex:aa"}]}`, nil, apiVersions + "02 0800 0901 aa", kwire.ErrTagOrder},

	// Numbers and sizes of tagged fields.
	{"a known tag with its default value", "ApiVersionsResponse", 3, apiVersions + "01 0108 ffffffffffffffff",
		`{}`, nil, apiVersions + "00", nil},
	{"a known tag larger than its size", "ApiVersionsResponse", 3, apiVersions + "01 0104 0000000000000005",
		`{"finalizedFeaturesEpoch": 5}`, nil, apiVersions + "01 0108 0000000000000005", kwire.ErrShortBuffer},
	{"a known tag smaller than its size, at the end", "ApiVersionsResponse", 3, apiVersions + "01 0109 0000000000000005 ff",
		`{"finalizedFeaturesEpoch": 5}`, nil, apiVersions + "01 0108 0000000000000005", kwire.ErrTagSize},
	{"an unknown tag with a size above the remaining bytes", "ApiVersionsResponse", 3, apiVersions + "01 0905 aaaa",
		"", kwire.ErrShortBuffer, "", kwire.ErrShortBuffer},
	{"an unknown tag with a size negative in 32 bits", "ApiVersionsResponse", 3, apiVersions + "01 09 ffffffff0f aaaa",
		"", kwire.ErrBadLength, "", kwire.ErrShortBuffer},
	{"a number of tags negative in 32 bits, which means none", "ApiVersionsResponse", 3, apiVersions + "ffffffff0f 0301",
		`{}`, nil, apiVersions + "00", kwire.ErrBadLength},
	{"a number of tags above the actual one", "ApiVersionsResponse", 3, apiVersions + "05",
		"", kwire.ErrShortBuffer, "", kwire.ErrBadLength},
	{"a tag number negative in 32 bits", "ApiVersionsResponse", 3, apiVersions + "01 ffffffff0f 00",
		`{"_unknownTaggedFields": [{"tag": 4294967295, "data": "hex:"}]}`, nil, "-", kwire.ErrTagOrder},
	{"the highest tag number, which Kafka does not encode", "ApiVersionsResponse", 3, apiVersions + "01 ffffffff07 00",
		`{"_unknownTaggedFields": [{"tag": 2147483647, "data": "hex:"}]}`, nil, "-", kwire.ErrTagOrder},
	{"an unknown tag 0 where none is known", "HeartbeatRequest", 4, "0267 00000001 026d 00 01 0002 aabb",
		`{"groupId": "g", "generationId": 1, "memberId": "m", "_unknownTaggedFields": [{"tag": 0, "data": "hex:aabb"}]}`, nil, "", nil},
	{"a tag of another version", "FetchRequest", 12, "ffffffff 00000000 00000000 7fffffff 00 00000000 ffffffff 01 01 01 01 010d 00000005 ffffffffffffffff 00",
		"", kwire.ErrTagNotInVersion, "", kwire.ErrTagNotInVersion},

	// Unsigned varints, as the length of the first string.
	{"a padded null", "HeartbeatRequest", 4, "8000", "", kwire.ErrNullNotAllowed, "", kwire.ErrNullNotAllowed},
	{"a null padded to five bytes", "HeartbeatRequest", 4, "8080808000", "", kwire.ErrNullNotAllowed, "", kwire.ErrNullNotAllowed},
	{"minus one in 32 bits", "HeartbeatRequest", 4, "ffffffff0f", "", kwire.ErrNullNotAllowed, "", kwire.ErrBadLength},
	{"more than 32 bits, all set", "HeartbeatRequest", 4, "ffffffff7f", "", kwire.ErrNullNotAllowed, "", kwire.ErrBadVarint},
	{"zero with a 33rd bit", "HeartbeatRequest", 4, "8080808010", "", kwire.ErrNullNotAllowed, "", kwire.ErrBadVarint},
	{"a sixth byte", "HeartbeatRequest", 4, "808080808000", "", kwire.ErrBadVarint, "", kwire.ErrBadVarint},
	{"a sixth byte after only set bits", "HeartbeatRequest", 4, "ffffffffff01", "", kwire.ErrBadVarint, "", kwire.ErrBadVarint},
	{"the first byte only", "HeartbeatRequest", 4, "80", "", kwire.ErrShortBuffer, "", kwire.ErrShortBuffer},
	{"a padded length", "HeartbeatRequest", 4, "828000 67 00000001 026d 00 00", heartbeat, nil, "0267 00000001 026d 00 00", nil},

	// Wrong lengths.
	{"a string of length -1", "HeartbeatRequest", 3, "ffff", "", kwire.ErrNullNotAllowed, "", kwire.ErrNullNotAllowed},
	{"a string of length -2", "HeartbeatRequest", 3, "fffe", "", kwire.ErrNullNotAllowed, "", kwire.ErrBadLength},
	{"a nullable string of length -2", "HeartbeatRequest", 3, "0000 00000001 0000 fffe",
		`{"generationId": 1}`, nil, "0000 00000001 0000 ffff", kwire.ErrBadLength},
	{"a string longer than the remaining bytes", "HeartbeatRequest", 3, "0005 6767", "", kwire.ErrShortBuffer, "", kwire.ErrShortBuffer},
	{"a compact string of 32768 bytes", "HeartbeatRequest", 4, "818002" + strings.Repeat("61", 32768), "", kwire.ErrBadLength, "", kwire.ErrBadLength},
	{"bytes of length -1", "SaslAuthenticateRequest", 0, "ffffffff", "", kwire.ErrNullNotAllowed, "", kwire.ErrNullNotAllowed},
	{"bytes of length -5", "SaslAuthenticateRequest", 0, "fffffffb", "", kwire.ErrNullNotAllowed, "", kwire.ErrBadLength},
	{"bytes longer than the remaining ones", "SaslAuthenticateRequest", 0, "00000005 0000", "", kwire.ErrShortBuffer, "", kwire.ErrShortBuffer},
	{"compact bytes that are null", "SaslAuthenticateRequest", 2, "00", "", kwire.ErrNullNotAllowed, "", kwire.ErrNullNotAllowed},
	{"compact bytes of 2147483647", "SaslAuthenticateRequest", 2, "8080808008 0000", "", kwire.ErrShortBuffer, "", kwire.ErrShortBuffer},
	{"compact bytes of minus two in 32 bits", "SaslAuthenticateRequest", 2, "ffffffff0f 0000", "", kwire.ErrNullNotAllowed, "", kwire.ErrBadLength},
	{"an array of length -1", "MetadataRequest", 1, "ffffffff", `{"topics": null}`, nil, "", nil},
	{"an array of length -7", "MetadataRequest", 1, "fffffff9", `{"topics": null}`, nil, "ffffffff", kwire.ErrBadLength},
	{"an array of length -7 that is not nullable", "MetadataRequest", 0, "fffffff9", "", kwire.ErrNullNotAllowed, "", kwire.ErrBadLength},
	{"an array of 1000 without remaining bytes", "MetadataRequest", 1, "000003e8", "", kwire.ErrBadLength, "", kwire.ErrBadLength},
	{"an array of 2147483647", "MetadataRequest", 1, "7fffffff 0000", "", kwire.ErrBadLength, "", kwire.ErrBadLength},
	{"an array of 3 with three remaining bytes", "MetadataRequest", 1, "00000003 000000", "", kwire.ErrBadLength, "", kwire.ErrBadLength},
	{"a compact array of 1000 with three remaining bytes", "MetadataRequest", 9, "e907 010000", "", kwire.ErrBadLength, "", kwire.ErrBadLength},
	{"a compact array of minus two in 32 bits", "MetadataRequest", 9, "ffffffff0f 00000000",
		`{"topics": null, "allowAutoTopicCreation": false}`, nil, "00 00 00 00 00", kwire.ErrBadLength},
	{"records longer than the remaining bytes", "ProduceRequest", 3, "ffff 0001 00000000 00000001 0000 00000001 00000000 0000000a 0102",
		"", kwire.ErrShortBuffer, "", kwire.ErrShortBuffer},
	{"records of length -9", "ProduceRequest", 3, "ffff 0001 00000000 00000001 0000 00000001 00000000 fffffff7",
		`{"acks": 1, "topicData": [{"partitionData": [{"records": null}]}]}`, nil,
		"ffff 0001 00000000 00000001 0000 00000001 00000000 ffffffff", kwire.ErrBadLength},
	{"a truncated number", "SaslHandshakeResponse", 0, "00", "", kwire.ErrShortBuffer, "", kwire.ErrShortBuffer},
	{"no bytes", "HeartbeatRequest", 3, "", "", kwire.ErrShortBuffer, "", kwire.ErrShortBuffer},
	{"no bytes for a message without fields", "ListGroupsRequest", 0, "", `{}`, nil, "", nil},
	{"no bytes for a message with only tagged fields", "ListGroupsRequest", 3, "", "", kwire.ErrShortBuffer, "", kwire.ErrShortBuffer},
	{"bytes after the message", "HeartbeatRequest", 3, "000167 00000001 00016d ffff 0102", heartbeat, nil, "000167 00000001 00016d ffff", kwire.ErrTrailingBytes},

	// Markers of nullable structs.
	{"marker ff", "DescribeTopicPartitionsRequest", 0, "01 00000000 ff 00", `{"responsePartitionLimit": 0}`, nil, "", nil},
	{"marker 80", "DescribeTopicPartitionsRequest", 0, "01 00000000 80 00", `{"responsePartitionLimit": 0}`, nil, "01 00000000 ff 00", kwire.ErrBadMarker},
	{"marker 00", "DescribeTopicPartitionsRequest", 0, "01 00000000 00 01 00000000 00 00",
		`{"responsePartitionLimit": 0, "cursor": {}}`, nil, "01 00000000 01 01 00000000 00 00", kwire.ErrBadMarker},
	{"marker 7f", "DescribeTopicPartitionsRequest", 0, "01 00000000 7f 01 00000000 00 00",
		`{"responsePartitionLimit": 0, "cursor": {}}`, nil, "01 00000000 01 01 00000000 00 00", kwire.ErrBadMarker},

	// Booleans.
	{"true as 02", "ApiVersionsResponse", 3, apiVersions + "01 0301 02", `{"zkMigrationReady": true}`, nil, apiVersions + "01 0301 01", nil},
	{"true as ff", "ApiVersionsResponse", 3, apiVersions + "01 0301 ff", `{"zkMigrationReady": true}`, nil, apiVersions + "01 0301 01", nil},
}

// Lenient decoding must keep duplicate unknown tags, as Kafka does. Encoding
// must then fail.
func TestUnknownTagTwice(t *testing.T) {
	input := hextest.Bytes(t, apiVersions+"02 0901 aa 0900")
	m := kafka.NewApiVersionsResponse()
	if err := m.Decode(input, 3); !errors.Is(err, kwire.ErrTagOrder) {
		t.Errorf("strict decoding: got error %v, want %v", err, kwire.ErrTagOrder)
	}

	if err := m.DecodeWith(input, 3, kwire.Lenient); err != nil || m.UnknownTags.Len() != 2 {
		t.Fatalf("lenient decoding: got %d tags, %v, want 2", m.UnknownTags.Len(), err)
	}

	if _, err := m.Encode(nil, 3); !errors.Is(err, kwire.ErrTagOrder) {
		t.Errorf("encoding: got error %v, want %v", err, kwire.ErrTagOrder)
	}
}

// Lenient decoding must ignore the size of a known tagged field, as Kafka does.
// The next field then starts directly after the content, and extra bytes remain
// at the end.
func TestSizeIgnored(t *testing.T) {
	input := hextest.Bytes(t, apiVersions+"02 0109 0000000000000005 0301 01 ff")
	m := kafka.NewApiVersionsResponse()
	if err := m.DecodeWith(input, 3, kwire.Lenient); err != nil || m.FinalizedFeaturesEpoch != 5 || !m.ZkMigrationReady {
		t.Errorf("got %+v, %v", m, err)
	}

	if err := m.Decode(input, 3); !errors.Is(err, kwire.ErrTagSize) {
		t.Errorf("strict decoding: got error %v, want %v", err, kwire.ErrTagSize)
	}
}

// Strings must keep bytes that are not valid UTF-8. Kafka replaces them.
func TestInvalidUTF8(t *testing.T) {
	for _, text := range []string{
		"ff", "c080", "c3", "c328", "e282", "eda080", "f0808080",
		"f09f98", "f888808080", "80", "f4908080", "61ff62", "efbbbf61",
	} {
		b := hextest.Bytes(t, text)
		input := append(append([]byte{0, byte(len(b))}, b...), hextest.Bytes(t, "00000001 00016d ffff")...)
		m := kafka.NewHeartbeatRequest()
		if err := m.Decode(input, 3); err != nil || m.GroupId != string(b) {
			t.Errorf("%s decodes to %x, %v", text, m.GroupId, err)
			continue
		}
		checkEncode(t, m, 3, input)
	}
}
