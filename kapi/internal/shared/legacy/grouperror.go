package legacy

import (
	"reflect"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// This file reports the error of a group in the versions of OffsetFetch that have no field
// for it. Encode would drop the code, and a consumer would take the offsets for committed ones.
// Like Kafka, these versions repeat the code in each partition:
//
//	{ErrorCode: 14, Topics: [{Partitions: [{CommittedOffset: 0, ErrorCode: 0}]}]}
//	{ErrorCode: 14, Topics: [{Partitions: [{CommittedOffset: -1, ErrorCode: 14}]}]}
//
// Unlike Kafka, a server does the same in versions 2 to 7, which do have the field. aiokafka ignores it, takes a
// missing partition for one without a commit, and skips that partition's records. OldForm must not apply this
// rule, because it also converts the responses that a gateway only forwards.

// groupErrorFrom is the first version of OffsetFetch with an error code for the group.
const groupErrorFrom = 2

// hasOneGroup reports whether m belongs to OffsetFetch, and the version has a single group.
func hasOneGroup(m kwire.Message, version int16) bool {
	return version < legacyOffsetFetch.before && apis.BelongsTo(m, kafka.KeyOffsetFetch)
}

// GroupError returns the error of the group in m, if m is an OffsetFetchResponse in either
// form and the version has a single group. Otherwise it returns None.
func GroupError(m kwire.Message, version int16) kerror.Code {
	if !hasOneGroup(m, version) {
		return kerror.None
	}

	code := byname.Field(m, "ErrorCode")
	if groups := byname.Field(m, "Groups"); !byname.IsSet(code) && byname.Len(groups) == 1 {
		code = groups.Index(0).FieldByName("ErrorCode")
	}
	return kerror.Code(byname.Int(code))
}

// WithFailedPartitions returns resp, unless its only group has failed with code. It then returns a copy in the same
// form, whose topics are those of req, with a failure in each partition.
func WithFailedPartitions(resp, req kwire.Message, version int16, code kerror.Code) kwire.Message {
	if code == kerror.None || !hasOneGroup(resp, version) {
		return resp
	}

	old, err := toLegacyFields(resp, version)
	if err != nil {
		return resp // encoding it reports the same error
	}

	oldReq, _ := toLegacyFields(req, version) // it was decoded in this version
	failed := byname.NewLike(resp)
	kreflect.Fail(failed, oldReq, version, code)
	failPartitions(failed, code)

	old = byname.ShallowCopy(old)
	byname.Field(old, "Topics").Set(byname.Field(failed, "Topics"))
	if usesGroups := byname.Len(byname.Field(resp, "Groups")) > 0; usesGroups {
		NewForm(old, version)
	}
	return old
}

// withGroupErrorInPartitions returns m, which uses the legacy fields, or a copy whose
// partitions have failed with the error of their group.
func withGroupErrorInPartitions(m kwire.Message, version int16) kwire.Message {
	if version >= groupErrorFrom {
		return m
	}
	code := GroupError(m, version)
	if code == kerror.None {
		return m
	}

	m = kreflect.Clone(m)
	failPartitions(m, code)
	return m
}

// failPartitions gives each partition in the legacy fields of m the code of its group, and no commit.
func failPartitions(m kwire.Message, code kerror.Code) {
	if code == kerror.UnknownTopicOrPartition {
		code = kerror.UnknownServerError // aiokafka and kafka-python would take each partition for one without a commit
	}
	byname.ForEach(byname.Body(m), "Topics.Partitions", func(p reflect.Value) {
		byname.SetInt(p.FieldByName("ErrorCode"), int64(code))
		byname.SetInt(p.FieldByName("CommittedOffset"), -1)
		if metadata := p.FieldByName("Metadata"); metadata.IsValid() {
			byname.Assign(metadata, reflect.ValueOf(""))
		}
	})
}
