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
	{
		name:    "a duplicate known tag: the last one is used",
		message: "ApiVersionsResponse",
		version: 3,
		input:   apiVersions + "02 0108 0000000000000005 0108 0000000000000006",
		value:   `{"finalizedFeaturesEpoch": 6}`,
		again:   apiVersions + "01 0108 0000000000000006",
		strict:  kwire.ErrTagOrder,
	},
	{
		name:    "tags in descending order",
		message: "ApiVersionsResponse",
		version: 3,
		input:   apiVersions + "02 0301 01 0108 0000000000000005",
		value:   `{"finalizedFeaturesEpoch": 5, "zkMigrationReady": true}`,
		again:   apiVersions + "02 0108 0000000000000005 0301 01",
		strict:  kwire.ErrTagOrder,
	},
	{
		name:    "an unknown tag before a known one",
		message: "ApiVersionsResponse",
		version: 3,
		input:   apiVersions + "02 0901 aa 0108 0000000000000005",
		value:   `{"finalizedFeaturesEpoch": 5, "_unknownTaggedFields": [{"tag": 9, "data": "hex:aa"}]}`,
		again:   apiVersions + "02 0108 0000000000000005 0901 aa",
		strict:  kwire.ErrTagOrder,
	},
	{
		name:    "unknown tags in descending order",
		message: "ApiVersionsResponse",
		version: 3,
		input:   apiVersions + "02 0901 aa 0800",
		value:   `{"_unknownTaggedFields": [{"tag": 8, "data": "hex:"}, {"tag": 9, "data": "hex:aa"}]}`,
		again:   apiVersions + "02 0800 0901 aa",
		strict:  kwire.ErrTagOrder,
	},

	// Numbers and sizes of tagged fields.
	{
		name:    "a known tag with its default value",
		message: "ApiVersionsResponse",
		version: 3,
		input:   apiVersions + "01 0108 ffffffffffffffff",
		value:   `{}`,
		again:   apiVersions + "00",
	},
	{
		name:    "a known tag larger than its size",
		message: "ApiVersionsResponse",
		version: 3,
		input:   apiVersions + "01 0104 0000000000000005",
		value:   `{"finalizedFeaturesEpoch": 5}`,
		again:   apiVersions + "01 0108 0000000000000005",
		strict:  kwire.ErrShortBuffer,
	},
	{
		name:    "a known tag smaller than its size, at the end",
		message: "ApiVersionsResponse",
		version: 3,
		input:   apiVersions + "01 0109 0000000000000005 ff",
		value:   `{"finalizedFeaturesEpoch": 5}`,
		again:   apiVersions + "01 0108 0000000000000005",
		strict:  kwire.ErrTagSize,
	},
	{
		name:    "an unknown tag with a size above the remaining bytes",
		message: "ApiVersionsResponse",
		version: 3,
		input:   apiVersions + "01 0905 aaaa",
		lenient: kwire.ErrShortBuffer,
		strict:  kwire.ErrShortBuffer,
	},
	{
		name:    "an unknown tag with a size negative in 32 bits",
		message: "ApiVersionsResponse",
		version: 3,
		input:   apiVersions + "01 09 ffffffff0f aaaa",
		lenient: kwire.ErrBadLength,
		strict:  kwire.ErrShortBuffer,
	},
	{
		name:    "a number of tags negative in 32 bits, which means none",
		message: "ApiVersionsResponse",
		version: 3,
		input:   apiVersions + "ffffffff0f 0301",
		value:   `{}`,
		again:   apiVersions + "00",
		strict:  kwire.ErrBadLength,
	},
	{
		name:    "a number of tags above the actual one",
		message: "ApiVersionsResponse",
		version: 3,
		input:   apiVersions + "05",
		lenient: kwire.ErrShortBuffer,
		strict:  kwire.ErrBadLength,
	},
	{
		name:    "a tag number negative in 32 bits",
		message: "ApiVersionsResponse",
		version: 3,
		input:   apiVersions + "01 ffffffff0f 00",
		value:   `{"_unknownTaggedFields": [{"tag": 4294967295, "data": "hex:"}]}`,
		again:   "-",
		strict:  kwire.ErrTagOrder,
	},
	{
		name:    "the highest tag number, which Kafka does not encode",
		message: "ApiVersionsResponse",
		version: 3,
		input:   apiVersions + "01 ffffffff07 00",
		value:   `{"_unknownTaggedFields": [{"tag": 2147483647, "data": "hex:"}]}`,
		again:   "-",
		strict:  kwire.ErrTagOrder,
	},
	{
		name:    "an unknown tag 0 where none is known",
		message: "HeartbeatRequest",
		version: 4,
		input:   "0267 00000001 026d 00 01 0002 aabb",
		value:   `{"groupId": "g", "generationId": 1, "memberId": "m", "_unknownTaggedFields": [{"tag": 0, "data": "hex:aabb"}]}`,
	},
	{
		name:    "a tag of another version",
		message: "FetchRequest",
		version: 12,
		input:   "ffffffff 00000000 00000000 7fffffff 00 00000000 ffffffff 01 01 01 01 010d 00000005 ffffffffffffffff 00",
		lenient: kwire.ErrTagNotInVersion,
		strict:  kwire.ErrTagNotInVersion,
	},

	// Unsigned varints, as the length of the first string.
	{
		name:    "a padded null",
		message: "HeartbeatRequest",
		version: 4,
		input:   "8000",
		lenient: kwire.ErrNullNotAllowed,
		strict:  kwire.ErrNullNotAllowed,
	},
	{
		name:    "a null padded to five bytes",
		message: "HeartbeatRequest",
		version: 4,
		input:   "8080808000",
		lenient: kwire.ErrNullNotAllowed,
		strict:  kwire.ErrNullNotAllowed,
	},
	{
		name:    "minus one in 32 bits",
		message: "HeartbeatRequest",
		version: 4,
		input:   "ffffffff0f",
		lenient: kwire.ErrNullNotAllowed,
		strict:  kwire.ErrBadLength,
	},
	{
		name:    "more than 32 bits, all set",
		message: "HeartbeatRequest",
		version: 4,
		input:   "ffffffff7f",
		lenient: kwire.ErrNullNotAllowed,
		strict:  kwire.ErrBadVarint,
	},
	{
		name:    "zero with a 33rd bit",
		message: "HeartbeatRequest",
		version: 4,
		input:   "8080808010",
		lenient: kwire.ErrNullNotAllowed,
		strict:  kwire.ErrBadVarint,
	},
	{
		name:    "a sixth byte",
		message: "HeartbeatRequest",
		version: 4,
		input:   "808080808000",
		lenient: kwire.ErrBadVarint,
		strict:  kwire.ErrBadVarint,
	},
	{
		name:    "a sixth byte after only set bits",
		message: "HeartbeatRequest",
		version: 4,
		input:   "ffffffffff01",
		lenient: kwire.ErrBadVarint,
		strict:  kwire.ErrBadVarint,
	},
	{
		name:    "the first byte only",
		message: "HeartbeatRequest",
		version: 4,
		input:   "80",
		lenient: kwire.ErrShortBuffer,
		strict:  kwire.ErrShortBuffer,
	},
	{
		name:    "a padded length",
		message: "HeartbeatRequest",
		version: 4,
		input:   "828000 67 00000001 026d 00 00",
		value:   heartbeat,
		again:   "0267 00000001 026d 00 00",
	},

	// Wrong lengths.
	{
		name:    "a string of length -1",
		message: "HeartbeatRequest",
		version: 3,
		input:   "ffff",
		lenient: kwire.ErrNullNotAllowed,
		strict:  kwire.ErrNullNotAllowed,
	},
	{
		name:    "a string of length -2",
		message: "HeartbeatRequest",
		version: 3,
		input:   "fffe",
		lenient: kwire.ErrNullNotAllowed,
		strict:  kwire.ErrBadLength,
	},
	{
		name:    "a nullable string of length -2",
		message: "HeartbeatRequest",
		version: 3,
		input:   "0000 00000001 0000 fffe",
		value:   `{"generationId": 1}`,
		again:   "0000 00000001 0000 ffff",
		strict:  kwire.ErrBadLength,
	},
	{
		name:    "a string longer than the remaining bytes",
		message: "HeartbeatRequest",
		version: 3,
		input:   "0005 6767",
		lenient: kwire.ErrShortBuffer,
		strict:  kwire.ErrShortBuffer,
	},
	{
		name:    "a compact string of 32768 bytes",
		message: "HeartbeatRequest",
		version: 4,
		input:   "818002" + strings.Repeat("61", 32768),
		lenient: kwire.ErrBadLength,
		strict:  kwire.ErrBadLength,
	},
	{
		name:    "bytes of length -1",
		message: "SaslAuthenticateRequest",
		version: 0,
		input:   "ffffffff",
		lenient: kwire.ErrNullNotAllowed,
		strict:  kwire.ErrNullNotAllowed,
	},
	{
		name:    "bytes of length -5",
		message: "SaslAuthenticateRequest",
		version: 0,
		input:   "fffffffb",
		lenient: kwire.ErrNullNotAllowed,
		strict:  kwire.ErrBadLength,
	},
	{
		name:    "bytes longer than the remaining ones",
		message: "SaslAuthenticateRequest",
		version: 0,
		input:   "00000005 0000",
		lenient: kwire.ErrShortBuffer,
		strict:  kwire.ErrShortBuffer,
	},
	{
		name:    "compact bytes that are null",
		message: "SaslAuthenticateRequest",
		version: 2,
		input:   "00",
		lenient: kwire.ErrNullNotAllowed,
		strict:  kwire.ErrNullNotAllowed,
	},
	{
		name:    "compact bytes of 2147483647",
		message: "SaslAuthenticateRequest",
		version: 2,
		input:   "8080808008 0000",
		lenient: kwire.ErrShortBuffer,
		strict:  kwire.ErrShortBuffer,
	},
	{
		name:    "compact bytes of minus two in 32 bits",
		message: "SaslAuthenticateRequest",
		version: 2,
		input:   "ffffffff0f 0000",
		lenient: kwire.ErrNullNotAllowed,
		strict:  kwire.ErrBadLength,
	},
	{
		name:    "an array of length -1",
		message: "MetadataRequest",
		version: 1,
		input:   "ffffffff",
		value:   `{"topics": null}`,
	},
	{
		name:    "an array of length -7",
		message: "MetadataRequest",
		version: 1,
		input:   "fffffff9",
		value:   `{"topics": null}`,
		again:   "ffffffff",
		strict:  kwire.ErrBadLength,
	},
	{
		name:    "an array of length -7 that is not nullable",
		message: "MetadataRequest",
		version: 0,
		input:   "fffffff9",
		lenient: kwire.ErrNullNotAllowed,
		strict:  kwire.ErrBadLength,
	},
	{
		name:    "an array of 1000 without remaining bytes",
		message: "MetadataRequest",
		version: 1,
		input:   "000003e8",
		lenient: kwire.ErrBadLength,
		strict:  kwire.ErrBadLength,
	},
	{
		name:    "an array of 2147483647",
		message: "MetadataRequest",
		version: 1,
		input:   "7fffffff 0000",
		lenient: kwire.ErrBadLength,
		strict:  kwire.ErrBadLength,
	},
	{
		name:    "an array of 3 with three remaining bytes",
		message: "MetadataRequest",
		version: 1,
		input:   "00000003 000000",
		lenient: kwire.ErrBadLength,
		strict:  kwire.ErrBadLength,
	},
	{
		name:    "a compact array of 1000 with three remaining bytes",
		message: "MetadataRequest",
		version: 9,
		input:   "e907 010000",
		lenient: kwire.ErrBadLength,
		strict:  kwire.ErrBadLength,
	},
	{
		name:    "a compact array of minus two in 32 bits",
		message: "MetadataRequest",
		version: 9,
		input:   "ffffffff0f 00000000",
		value:   `{"topics": null, "allowAutoTopicCreation": false}`,
		again:   "00 00 00 00 00",
		strict:  kwire.ErrBadLength,
	},
	{
		name:    "records longer than the remaining bytes",
		message: "ProduceRequest",
		version: 3,
		input:   "ffff 0001 00000000 00000001 0000 00000001 00000000 0000000a 0102",
		lenient: kwire.ErrShortBuffer,
		strict:  kwire.ErrShortBuffer,
	},
	{
		name:    "records of length -9",
		message: "ProduceRequest",
		version: 3,
		input:   "ffff 0001 00000000 00000001 0000 00000001 00000000 fffffff7",
		value:   `{"acks": 1, "topicData": [{"partitionData": [{"records": null}]}]}`,
		again:   "ffff 0001 00000000 00000001 0000 00000001 00000000 ffffffff",
		strict:  kwire.ErrBadLength,
	},
	{
		name:    "a truncated number",
		message: "SaslHandshakeResponse",
		version: 0,
		input:   "00",
		lenient: kwire.ErrShortBuffer,
		strict:  kwire.ErrShortBuffer,
	},
	{
		name:    "no bytes",
		message: "HeartbeatRequest",
		version: 3,
		lenient: kwire.ErrShortBuffer,
		strict:  kwire.ErrShortBuffer,
	},
	{
		name:    "no bytes for a message without fields",
		message: "ListGroupsRequest",
		version: 0,
		value:   `{}`,
	},
	{
		name:    "no bytes for a message with only tagged fields",
		message: "ListGroupsRequest",
		version: 3,
		lenient: kwire.ErrShortBuffer,
		strict:  kwire.ErrShortBuffer,
	},
	{
		name:    "bytes after the message",
		message: "HeartbeatRequest",
		version: 3,
		input:   "000167 00000001 00016d ffff 0102",
		value:   heartbeat,
		again:   "000167 00000001 00016d ffff",
		strict:  kwire.ErrTrailingBytes,
	},

	// Markers of nullable structs.
	{
		name:    "marker ff",
		message: "DescribeTopicPartitionsRequest",
		version: 0,
		input:   "01 00000000 ff 00",
		value:   `{"responsePartitionLimit": 0}`,
	},
	{
		name:    "marker 80",
		message: "DescribeTopicPartitionsRequest",
		version: 0,
		input:   "01 00000000 80 00",
		value:   `{"responsePartitionLimit": 0}`,
		again:   "01 00000000 ff 00",
		strict:  kwire.ErrBadMarker,
	},
	{
		name:    "marker 00",
		message: "DescribeTopicPartitionsRequest",
		version: 0,
		input:   "01 00000000 00 01 00000000 00 00",
		value:   `{"responsePartitionLimit": 0, "cursor": {}}`,
		again:   "01 00000000 01 01 00000000 00 00",
		strict:  kwire.ErrBadMarker,
	},
	{
		name:    "marker 7f",
		message: "DescribeTopicPartitionsRequest",
		version: 0,
		input:   "01 00000000 7f 01 00000000 00 00",
		value:   `{"responsePartitionLimit": 0, "cursor": {}}`,
		again:   "01 00000000 01 01 00000000 00 00",
		strict:  kwire.ErrBadMarker,
	},

	// Booleans.
	{
		name:    "true as 02",
		message: "ApiVersionsResponse",
		version: 3,
		input:   apiVersions + "01 0301 02",
		value:   `{"zkMigrationReady": true}`,
		again:   apiVersions + "01 0301 01",
	},
	{
		name:    "true as ff",
		message: "ApiVersionsResponse",
		version: 3,
		input:   apiVersions + "01 0301 ff",
		value:   `{"zkMigrationReady": true}`,
		again:   apiVersions + "01 0301 01",
	},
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
	err := m.DecodeWith(input, 3, kwire.Lenient)
	if err != nil || m.FinalizedFeaturesEpoch != 5 || !m.ZkMigrationReady {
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
