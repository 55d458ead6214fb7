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

// groupErrorFrom is the first version of OffsetFetch with an error code for the group.
const groupErrorFrom = 2

// lacksGroupErrorField reports whether m belongs to OffsetFetch, and the version has no error code for the group.
func lacksGroupErrorField(m kwire.Message, version int16) bool {
	return version < groupErrorFrom && apis.BelongsTo(m, kafka.KeyOffsetFetch)
}

// GroupErrorWithoutField returns the error of the group in m, if m is an OffsetFetchResponse
// in either form and the version has no field for that error. Otherwise it returns None.
func GroupErrorWithoutField(m kwire.Message, version int16) kerror.Code {
	if !lacksGroupErrorField(m, version) {
		return kerror.None
	}
	return GroupError(m, version)
}

// GroupError is like GroupErrorWithoutField for all versions with a single group.
func GroupError(m kwire.Message, version int16) kerror.Code {
	if version >= legacyOffsetFetch.before || !apis.BelongsTo(m, kafka.KeyOffsetFetch) {
		return kerror.None
	}

	code := byname.Field(m, "ErrorCode")
	if groups := byname.Field(m, "Groups"); !byname.IsSet(code) && byname.Len(groups) == 1 {
		code = groups.Index(0).FieldByName("ErrorCode")
	}
	return kerror.Code(byname.Int(code))
}

// GroupErrorCarriers counts the partitions that would carry the error of the group in m, an
// OffsetFetchResponse in either form. It returns 0 for other messages and later versions, and
// if m cannot be converted to the version.
func GroupErrorCarriers(m kwire.Message, version int16) (partitions int) {
	if !lacksGroupErrorField(m, version) {
		return 0
	}

	old, err := toLegacyFields(m, version)
	if err != nil {
		return 0
	}
	byname.ForEach(byname.Body(old), "Topics.Partitions", func(reflect.Value) { partitions++ })
	return partitions
}

// WithFailedPartitions returns resp, the response to a request that has failed as a whole. But if only its group
// has the code, the result also fails each partition of req, as version 1 does. resp may be overwritten.
func WithFailedPartitions(resp, req kwire.Message, version int16) kwire.Message {
	code := GroupError(resp, version)
	if code == kerror.None {
		return resp
	}

	old, _ := OldForm(req, version)
	kreflect.Fail(resp, old, version, code)
	return withGroupErrorInPartitions(resp, groupErrorFrom-1)
}

// withGroupErrorInPartitions returns m, which uses the legacy fields, or a copy whose
// partitions have failed with the error of their group.
func withGroupErrorInPartitions(m kwire.Message, version int16) kwire.Message {
	code := GroupErrorWithoutField(m, version)
	if code == kerror.None {
		return m
	}

	m = kreflect.Clone(m)
	byname.ForEach(byname.Body(m), "Topics.Partitions", func(p reflect.Value) {
		byname.SetInt(p.FieldByName("ErrorCode"), int64(code))
		byname.SetInt(p.FieldByName("CommittedOffset"), -1)
		if metadata := p.FieldByName("Metadata"); metadata.IsValid() {
			byname.Assign(metadata, reflect.ValueOf(""))
		}
	})
	return m
}
