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
		{"a field of later versions", "MetadataRequest", 3, `{"allowAutoTopicCreation": false}`, kwire.ErrFieldNotInVersion, "AllowAutoTopicCreation"},
		{"a field of earlier versions", "MetadataRequest", 11, `{"includeClusterAuthorizedOperations": true}`, kwire.ErrFieldNotInVersion, "IncludeClusterAuthorizedOperations"},
		{"an array of later versions", "FetchRequest", 6, `{"forgottenTopicsData": [{}]}`, kwire.ErrFieldNotInVersion, "ForgottenTopicsData"},
		{"a tagged struct before its versions", "FetchRequest", 14, `{"replicaState": {"replicaId": 5}}`, kwire.ErrFieldNotInVersion, "ReplicaState"},
		{"a tagged struct in a classic version", "FetchRequest", 11, `{"replicaState": {"replicaId": 5}}`, kwire.ErrFieldNotInVersion, "ReplicaState"},
		{"a default struct with an unknown tag", "FetchRequest", 14, `{"replicaState": {"_unknownTaggedFields": [{"tag": 9, "data": "hex:aa"}]}}`, kwire.ErrFieldNotInVersion, "ReplicaState"},
		{"a positional field that became part of a tag", "FetchRequest", 15, `{"replicaId": 5}`, kwire.ErrFieldNotInVersion, "ReplicaId"},
		{"empty where null is the default", "JoinGroupRequest", 4, `{"groupInstanceId": ""}`, kwire.ErrFieldNotInVersion, "GroupInstanceId"},
		{"unknown tags in a classic version", "HeartbeatRequest", 3, `{"_unknownTaggedFields": [{"tag": 5, "data": "hex:aa"}]}`, kwire.ErrTagsNotInVersion, "UnknownTags"},
		{"unknown tags within an element", "MetadataRequest", 8, `{"topics": [{}, {"_unknownTaggedFields": [{"tag": 5, "data": "hex:aa"}]}]}`, kwire.ErrTagsNotInVersion, "Topics[1].UnknownTags"},
		{"an unknown tag that is known", "FetchRequest", 15, `{"_unknownTaggedFields": [{"tag": 1, "data": "hex:aa"}]}`, kwire.ErrTagOrder, "UnknownTags"},
		{"an unknown tag that is known, next to the known one", "FetchRequest", 15, `{"replicaState": {"replicaId": 1}, "_unknownTaggedFields": [{"tag": 1, "data": "hex:aa"}]}`, kwire.ErrTagOrder, "UnknownTags"},
		{"a known tag of later versions as an unknown one", "FetchRequest", 12, `{"_unknownTaggedFields": [{"tag": 1, "data": "hex:aa"}]}`, kwire.ErrTagOrder, "UnknownTags"},
		{"an unknown tag of 2147483647, which Kafka rejects", "HeartbeatRequest", 4, `{"_unknownTaggedFields": [{"tag": 2147483647, "data": "hex:aa"}]}`, kwire.ErrTagOrder, "UnknownTags"},
		{"an unknown tag above 2147483647", "HeartbeatRequest", 4, `{"_unknownTaggedFields": [{"tag": 4294967295, "data": "hex:aa"}]}`, kwire.ErrTagOrder, "UnknownTags"},
		{"a null string that is nullable later", "MetadataRequest", 9, `{"topics": [{"name": null}]}`, kwire.ErrNullNotAllowed, "Topics[0].Name"},
		{"a null array that is nullable later", "MetadataRequest", 0, `{"topics": null}`, kwire.ErrNullNotAllowed, "Topics"},
		{"a long string", "HeartbeatRequest", 3, `{"groupId": "` + long + `"}`, kwire.ErrBadLength, "GroupId"},
		{"a long string in the compact form", "HeartbeatRequest", 4, `{"groupId": "` + long + `"}`, kwire.ErrBadLength, "GroupId"},
		{"a long string of two-byte characters", "HeartbeatRequest", 4, `{"groupId": "` + strings.Repeat("ü", 16384) + `"}`, kwire.ErrBadLength, "GroupId"},
		{"a long string within an array", "DeleteTopicsRequest", 1, `{"topicNames": ["a", "` + long + `"]}`, kwire.ErrBadLength, "TopicNames[1]"},
		{"a version above the highest", "HeartbeatRequest", 99, `{}`, kwire.ErrUnsupportedVersion, ""},
		{"a negative version", "HeartbeatRequest", -1, `{}`, kwire.ErrUnsupportedVersion, ""},
		{"a version below the lowest", "FetchRequest", 3, `{}`, kwire.ErrUnsupportedVersion, ""},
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
		if err := m.Decode(hextest.Bytes(t, "0267 00000001 026d 00 00"), version); !errors.Is(err, kwire.ErrUnsupportedVersion) {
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
