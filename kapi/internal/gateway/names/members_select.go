package names

import (
	"encoding/binary"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kframe"
	"github.com/kgen-go/kgen/kwire"
)

// SelectInMembers extends a selection of names to those in subscriptions and assignments.
func SelectInMembers(names *kframe.Selection[string]) *kframe.Selection[string] {
	all := []*kframe.Selection[string]{names}
	for _, key := range kafka.Keys() {
		inRequest := memberFieldsOf(key.String() + "Request")
		inResponse := memberFieldsOf(key.String() + "Response")
		for _, f := range append(inRequest, inResponse...) {
			all = append(all, inMemberField(names, f))
		}
	}
	return kframe.Join(all...)
}

// inMemberField selects names in the message that f holds. Package kframe binds fields by
// struct tag, so each field name needs its own type.
func inMemberField(names *kframe.Selection[string], f memberField) *kframe.Selection[string] {
	switch f.Name {
	case "Metadata":
		return inMembers(names, f, func(m *metadata) *typedData { return (*typedData)(m) })
	case "Assignment":
		return inMembers(names, f, func(m *assigned) *typedData { return (*typedData)(m) })
	case "MemberMetadata":
		return inMembers(names, f, func(m *memberMetadata) *typedData { return (*typedData)(m) })
	case "MemberAssignment":
		return inMembers(names, f, func(m *memberAssignment) *typedData { return (*typedData)(m) })
	}
	panic("kapi: no type for embedded field " + f.Name)
}

// typedData contains a message if the group is a consumer group. Old versions do not
// have the type of the group. The types below are the same for other
// names of the field.
type typedData struct {
	ProtocolType kwire.NullString
	Data         []byte
}

type metadata struct {
	ProtocolType kwire.NullString
	Data         []byte `kafka:"Metadata"`
}

type assigned struct {
	ProtocolType kwire.NullString
	Data         []byte `kafka:"Assignment"`
}

type memberMetadata struct {
	ProtocolType kwire.NullString
	Data         []byte `kafka:"MemberMetadata"`
}

type memberAssignment struct {
	ProtocolType kwire.NullString
	Data         []byte `kafka:"MemberAssignment"`
}

// inMembers selects names in the data of group members.
func inMembers[T any](
	names *kframe.Selection[string], f memberField, convert func(*T) *typedData,
) *kframe.Selection[string] {
	data := f.newMessage()
	fields := kframe.Must(kframe.Fields[T](kafka.NewMessage(f.Message), f.Path))
	return kframe.Inside(names, fields, func(o *T) (*[]byte, kframe.Frame) {
		member := convert(o)
		if member.ProtocolType.Or(consumerType) != consumerType || len(member.Data) < 2 {
			return nil, kframe.Frame{}
		}

		version := min(int16(binary.BigEndian.Uint16(member.Data)), data.Info().Highest)
		isSubscription := f.Holds == "ConsumerProtocolSubscription"
		if isSubscription && version > 0 && newSubscription().Decode(member.Data[2:], 0) == nil {
			version = 0 // it ends after the user data, as version 0 does
		}
		return &member.Data, kframe.Frame{Message: data, Version: version, Content: member.Data[2:]}
	})
}
