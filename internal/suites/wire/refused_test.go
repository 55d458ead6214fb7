package wire

import (
	"errors"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kwire"
)

// Encoding a value that the version cannot represent must return an error with
// the path of the field, and must not change the buffer.
func TestInvalidValues(t *testing.T) {
	long := strings.Repeat("x", 32768)
	tests := []struct {
		name    string
		message string
		version int16
		value   string
		want    error
		field   string // path in the error
	}{
		{
			name:    "a field of later versions",
			message: "MetadataRequest",
			version: 3,
			value:   `{"allowAutoTopicCreation": false}`,
			want:    kwire.ErrFieldNotInVersion,
			field:   "AllowAutoTopicCreation",
		},
		{
			name:    "a field of earlier versions",
			message: "MetadataRequest",
			version: 11,
			value:   `{"includeClusterAuthorizedOperations": true}`,
			want:    kwire.ErrFieldNotInVersion,
			field:   "IncludeClusterAuthorizedOperations",
		},
		{
			name:    "an array of later versions",
			message: "FetchRequest",
			version: 6,
			value:   `{"forgottenTopicsData": [{}]}`,
			want:    kwire.ErrFieldNotInVersion,
			field:   "ForgottenTopicsData",
		},
		{
			name:    "a tagged struct before its versions",
			message: "FetchRequest",
			version: 14,
			value:   `{"replicaState": {"replicaId": 5}}`,
			want:    kwire.ErrFieldNotInVersion,
			field:   "ReplicaState",
		},
		{
			name:    "a tagged struct in a classic version",
			message: "FetchRequest",
			version: 11,
			value:   `{"replicaState": {"replicaId": 5}}`,
			want:    kwire.ErrFieldNotInVersion,
			field:   "ReplicaState",
		},
		{
			name:    "a default struct with an unknown tag",
			message: "FetchRequest",
			version: 14,
			value:   `{"replicaState": {"_unknownTaggedFields": [{"tag": 9, "data": "hex:aa"}]}}`,
			want:    kwire.ErrFieldNotInVersion,
			field:   "ReplicaState",
		},
		{
			name:    "a positional field that became part of a tag",
			message: "FetchRequest",
			version: 15,
			value:   `{"replicaId": 5}`,
			want:    kwire.ErrFieldNotInVersion,
			field:   "ReplicaId",
		},
		{
			name:    "empty where null is the default",
			message: "JoinGroupRequest",
			version: 4,
			value:   `{"groupInstanceId": ""}`,
			want:    kwire.ErrFieldNotInVersion,
			field:   "GroupInstanceId",
		},
		{
			name:    "unknown tags in a classic version",
			message: "HeartbeatRequest",
			version: 3,
			value:   `{"_unknownTaggedFields": [{"tag": 5, "data": "hex:aa"}]}`,
			want:    kwire.ErrTagsNotInVersion,
			field:   "UnknownTags",
		},
		{
			name:    "unknown tags within an element",
			message: "MetadataRequest",
			version: 8,
			value:   `{"topics": [{}, {"_unknownTaggedFields": [{"tag": 5, "data": "hex:aa"}]}]}`,
			want:    kwire.ErrTagsNotInVersion,
			field:   "Topics[1].UnknownTags",
		},
		{
			name:    "an unknown tag that is known",
			message: "FetchRequest",
			version: 15,
			value:   `{"_unknownTaggedFields": [{"tag": 1, "data": "hex:aa"}]}`,
			want:    kwire.ErrTagOrder,
			field:   "UnknownTags",
		},
		{
			name:    "an unknown tag that is known, next to the known one",
			message: "FetchRequest",
			version: 15,
			value:   `{"replicaState": {"replicaId": 1}, "_unknownTaggedFields": [{"tag": 1, "data": "hex:aa"}]}`,
			want:    kwire.ErrTagOrder,
			field:   "UnknownTags",
		},
		{
			name:    "a known tag of later versions as an unknown one",
			message: "FetchRequest",
			version: 12,
			value:   `{"_unknownTaggedFields": [{"tag": 1, "data": "hex:aa"}]}`,
			want:    kwire.ErrTagOrder,
			field:   "UnknownTags",
		},
		{
			name:    "an unknown tag of 2147483647, which Kafka rejects",
			message: "HeartbeatRequest",
			version: 4,
			value:   `{"_unknownTaggedFields": [{"tag": 2147483647, "data": "hex:aa"}]}`,
			want:    kwire.ErrTagOrder,
			field:   "UnknownTags",
		},
		{
			name:    "an unknown tag above 2147483647",
			message: "HeartbeatRequest",
			version: 4,
			value:   `{"_unknownTaggedFields": [{"tag": 4294967295, "data": "hex:aa"}]}`,
			want:    kwire.ErrTagOrder,
			field:   "UnknownTags",
		},
		{
			name:    "a null string that is nullable later",
			message: "MetadataRequest",
			version: 9,
			value:   `{"topics": [{"name": null}]}`,
			want:    kwire.ErrNullNotAllowed,
			field:   "Topics[0].Name",
		},
		{
			name:    "a null array that is nullable later",
			message: "MetadataRequest",
			version: 0,
			value:   `{"topics": null}`,
			want:    kwire.ErrNullNotAllowed,
			field:   "Topics",
		},
		{
			name:    "a long string",
			message: "HeartbeatRequest",
			version: 3,
			value:   `{"groupId": "` + long + `"}`,
			want:    kwire.ErrBadLength,
			field:   "GroupId",
		},
		{
			name:    "a long string in the compact form",
			message: "HeartbeatRequest",
			version: 4,
			value:   `{"groupId": "` + long + `"}`,
			want:    kwire.ErrBadLength,
			field:   "GroupId",
		},
		{
			name:    "a long string of two-byte characters",
			message: "HeartbeatRequest",
			version: 4,
			value:   `{"groupId": "` + strings.Repeat("ü", 16384) + `"}`,
			want:    kwire.ErrBadLength,
			field:   "GroupId",
		},
		{
			name:    "a long string within an array",
			message: "DeleteTopicsRequest",
			version: 1,
			value:   `{"topicNames": ["a", "` + long + `"]}`,
			want:    kwire.ErrBadLength,
			field:   "TopicNames[1]",
		},
		{
			name:    "a version above the highest",
			message: "HeartbeatRequest",
			version: 99,
			value:   `{}`,
			want:    kwire.ErrUnsupportedVersion,
		},
		{
			name:    "a negative version",
			message: "HeartbeatRequest",
			version: -1,
			value:   `{}`,
			want:    kwire.ErrUnsupportedVersion,
		},
		{
			name:    "a version below the lowest",
			message: "FetchRequest",
			version: 3,
			value:   `{}`,
			want:    kwire.ErrUnsupportedVersion,
		},
	}

	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			m, _ := fill(t, test.message, test.value)
			for _, dst := range [][]byte{nil, []byte("before")} {
				got, err := m.Encode(dst, test.version)
				var e *kwire.Error
				if !errors.Is(err, test.want) || !errors.As(err, &e) {
					t.Fatalf("got error %v, want %v", err, test.want)
				}
				if e.Message != test.message || e.Version != test.version || e.Path != test.field || e.Offset != -1 {
					t.Errorf("got error %#v, want %s v%d: %s", e, test.message, test.version, test.field)
				}
				if string(got) != string(dst) || (got == nil) != (dst == nil) {
					t.Errorf("got buffer %#v, want %#v", got, dst)
				}
			}
		})
	}
}

// Strings of up to 32767 bytes must be valid.
func TestLongestString(t *testing.T) {
	for version, prefix := range map[int16]string{3: "7fff", 4: "808002"} {
		m := kafka.NewHeartbeatRequest()
		m.GroupId, m.MemberId = strings.Repeat("a", 32767), "m"
		b, err := m.Encode(nil, version)
		if err != nil || len(b) != 32778 || !strings.HasPrefix(string(b), string(hextest.Bytes(t, prefix))+"aaa") {
			t.Fatalf("v%d: %d bytes, %v", version, len(b), err)
		}

		back := kafka.NewHeartbeatRequest()
		if err := back.Decode(b, version); err != nil || back.GroupId != m.GroupId {
			t.Errorf("v%d: decodes to %d bytes, %v", version, len(back.GroupId), err)
		}
	}
}

// Nil must encode as empty in fields that cannot be null in any version, so
// that callers can omit unused fields.
func TestNilIsEmpty(t *testing.T) {
	topics := &kafka.DeleteTopicsRequest{}
	checkEncode(t, topics, 1, hextest.Bytes(t, "00000000 00000000"))
	checkEncode(t, topics, 4, hextest.Bytes(t, "01 00000000 00"))

	auth := &kafka.SaslAuthenticateRequest{}
	checkEncode(t, auth, 1, hextest.Bytes(t, "00000000"))
	checkEncode(t, auth, 2, hextest.Bytes(t, "01 00"))
}

// Decode and EncodedSize must also reject unsupported versions. The error must
// contain the supported ones.
func TestUnsupportedVersion(t *testing.T) {
	m := kafka.NewHeartbeatRequest()
	for _, version := range []int16{-32768, -1, 5, 99, 32767} {
		err := m.Decode(hextest.Bytes(t, "0267 00000001 026d 00 00"), version)
		if !errors.Is(err, kwire.ErrUnsupportedVersion) {
			t.Errorf("Decode in v%d: got error %v, want %v", version, err, kwire.ErrUnsupportedVersion)
		}
		if _, err := m.EncodedSize(version); !errors.Is(err, kwire.ErrUnsupportedVersion) {
			t.Errorf("EncodedSize in v%d: got error %v, want %v", version, err, kwire.ErrUnsupportedVersion)
		}
	}

	_, err := m.Encode(nil, 99)
	for _, word := range []string{"HeartbeatRequest", "99", "0-4"} {
		if !strings.Contains(err.Error(), word) {
			t.Errorf("error %q does not mention %q", err, word)
		}
	}
}
