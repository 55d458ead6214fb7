package names

import (
	"encoding/binary"
	"errors"
	"iter"
	"reflect"
	"strings"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/kafkadata/payloads"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kwire"
)

// This file finds the subscriptions and assignments that the members of a consumer group exchange in bytes fields.

// consumerType is the protocol type of consumer groups.
const consumerType = payloads.ConsumerGroups

// maxMemberElements bounds the memory for one member's data, whose elements the decoding of its message has not counted.
const maxMemberElements = 500_000

// MemberData is a bytes field that holds a subscription or an assignment.
type MemberData struct {
	Bytes      *[]byte
	NewMessage func() kwire.Message
}

// mayHaveMemberData reports whether a message has fields for such data.
func mayHaveMemberData(m kwire.Message) bool { return len(memberFieldsOf(m.Info().Name)) > 0 }

// MemberDataIn iterates over the data in m, unless m says that it belongs to another type of group.
func MemberDataIn(m kwire.Message) iter.Seq[MemberData] {
	return func(yield func(MemberData) bool) {
		if fields := memberFieldsOf(m.Info().Name); len(fields) > 0 && byname.Body(m).IsValid() {
			visitMemberFields(byname.Body(m), fields[0].Path, fields, yield)
		}
	}
}

// visitMemberFields yields the given fields of each struct at the end of path. It returns
// false to stop the iteration.
func visitMemberFields(v reflect.Value, path string, fields []memberField, yield func(MemberData) bool) bool {
	if byname.String(v.FieldByName("ProtocolType")).Or(consumerType) != consumerType {
		return true
	}

	if path == "" {
		for _, f := range fields {
			if !yield(MemberData{byname.FieldPointer[[]byte](v, f.Name), f.newMessage}) {
				return false
			}
		}
		return true
	}

	name, rest, _ := strings.Cut(path, ".")
	list := v.FieldByName(name)
	for i := range byname.Len(list) {
		if !visitMemberFields(list.Index(i), rest, fields, yield) {
			return false
		}
	}
	return true
}

// A memberField holds the subscription or assignment of a group member.
type memberField struct {
	payloads.Field
	newMessage func() kwire.Message
}

// memberFieldsOf returns the member fields of a request or response. They are all in the
// same struct.
func memberFieldsOf(message string) (fields []memberField) {
	if !strings.HasSuffix(message, "Request") && !strings.HasSuffix(message, "Response") {
		return nil
	}

	for _, f := range payloads.Fields {
		switch {
		case f.Message != message:
		case f.Holds == "ConsumerProtocolSubscription":
			fields = append(fields, memberField{f, newSubscription})
		case f.Holds == "ConsumerProtocolAssignment":
			fields = append(fields, memberField{f, newAssignment})
		}
	}
	return fields
}

func newSubscription() kwire.Message { return kafka.NewConsumerProtocolSubscription() }
func newAssignment() kwire.Message   { return kafka.NewConsumerProtocolAssignment() }

// salvage returns as much of the data as a broker could read, the version of that part, and the bytes after it.
// The data must have at least the two bytes of its version.
func (d MemberData) salvage() (m kwire.Message, version int16, rest []byte, err error) {
	m, content := d.NewMessage(), (*d.Bytes)[2:]
	version = min(int16(binary.BigEndian.Uint16(*d.Bytes)), m.Info().Highest)
	flags := kwire.Lenient | kwire.MaxElements(maxMemberElements)

	err = m.DecodeWith(content, version, flags)
	if err != nil && version > 0 && !errors.Is(err, kwire.ErrTooManyElements) {
		version = 0 // kafka-go omits later fields, and brokers need none of them
		err = m.DecodeWith(content, version, flags)
	}
	if err != nil {
		return nil, 0, nil, err
	}

	size, err := m.EncodedSize(version) // these messages have no varints, so a value has only one size
	return m, version, content[min(size, len(content)):], err
}

// DropUserData removes what only the group's assignor can read. It empties data that it cannot decode.
func (d MemberData) DropUserData() {
	if len(*d.Bytes) < 2 {
		return
	}
	m, version, _, err := d.salvage()
	if err == nil {
		byname.Field(m, "UserData").SetZero()
		*d.Bytes, err = m.Encode(binary.BigEndian.AppendUint16(nil, uint16(version)), version)
	}
	if err != nil {
		*d.Bytes = []byte{}
	}
}
