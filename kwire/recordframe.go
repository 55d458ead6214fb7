package kwire

import (
	"encoding/binary"
	"fmt"
	"math"
	"reflect"
)

// Brokers store messages in the keys and values of records in internal topics.
// Each message has a prefix that identifies it: three varints for metadata
// records, and an int16 for coordinator records. Kafka calls the prefix of a metadata
// record its frame; it is unrelated to the frames of requests and responses.

// metadataFrame is the version of the prefix of metadata records. Kafka has not
// used any other version since the early access releases of KRaft.
const metadataFrame = 1

// AppendMetadataRecord appends the value of a metadata record to dst. The value
// consists of three varints followed by m. The varints are the version of this
// format, which is always 1, the record type, and the version of m. After an error it
// returns dst unchanged.
func AppendMetadataRecord(dst []byte, m Message, version int16) ([]byte, error) {
	if err := CheckKind(m, KindMetadata); err != nil {
		return dst, err
	}

	b := append(dst, metadataFrame)
	b = binary.AppendUvarint(b, uint64(uint16(m.Info().APIKey)))
	b = binary.AppendUvarint(b, uint64(uint16(version)))
	return appendBody(dst, b, m, version)
}

// DecodeMetadataRecord decodes the value of a metadata record, and returns the
// message with its version. Bytes fields of the message alias src.
//
// To create the message, it calls newRecord with the record type. Pass the
// NewMetadataRecord function of a generated package, which returns [ErrUnknownKey]
// for unknown types.
//
// See [AppendMetadataRecord] for the format of src. If src has an unknown version of
// that format, the error is [ErrUnsupportedVersion].
func DecodeMetadataRecord(
	newRecord func(key int16) (Message, error),
	src []byte,
	flags DecodeFlags,
) (m Message, version int16, err error) {
	frame, i, err := frameNumber(src, 0, "FrameVersion", flags)
	if err != nil {
		return nil, 0, err
	}
	if frame != metadataFrame {
		return nil, 0, &Error{
			Path:   "FrameVersion",
			Offset: 0,
			Err:    ErrUnsupportedVersion,
			Detail: fmt.Sprintf("unsupported frame version %d: want %d", frame, metadataFrame),
		}
	}

	key, i, err := frameNumber(src, i, "Type", flags)
	if err != nil {
		return nil, 0, err
	}
	version, i, err = frameNumber(src, i, "Version", flags)
	if err != nil {
		return nil, 0, err
	}

	m, err = newRecord(key)
	if err != nil {
		return nil, 0, err
	}
	return m, version, m.DecodeWith(src[i:], version, flags)
}

// frameNumber reads one of the three numbers before a metadata record. It
// is an unsigned varint of at most 5 bytes whose value must fit into an int16.
// Like Kafka, lenient decoding ignores all bits after the first 32.
func frameNumber(src []byte, i int, name string, flags DecodeFlags) (v int16, next int, err error) {
	n, width := binary.Uvarint(src[i:min(len(src), i+5)])
	kind, detail := ErrBadVarint, ""
	switch {
	case flags&Lenient != 0:
		n &= math.MaxUint32
	case n > math.MaxUint32:
		detail = "varint of more than 32 bits"
	}

	switch {
	case width == 0 && i+5 <= len(src):
		detail = "varint of more than 5 bytes"
	case width == 0:
		kind, detail = ErrShortBuffer, shortDetail(len(src)-i+1, len(src)-i)
	case detail == "" && n > math.MaxInt16:
		detail = fmt.Sprintf("invalid value %d: the limit is %d", n, math.MaxInt16)
	}
	if detail != "" {
		return 0, i, &Error{Path: name, Offset: i, Err: kind, Detail: detail}
	}
	return int16(n), i + width, nil
}

// AppendRecordKey appends the key of a coordinator record to dst. The key consists of
// the record type followed by the message, which always has version 0. After an error
// it returns dst unchanged.
func AppendRecordKey(dst []byte, key Message) ([]byte, error) {
	if err := CheckKind(key, KindCoordinatorKey); err != nil {
		return dst, err
	}
	return appendBody(dst, binary.BigEndian.AppendUint16(dst, uint16(key.Info().APIKey)), key, 0)
}

// DecodeRecordKey decodes the key of a coordinator record. Bytes fields of the
// message alias src.
//
// To create the message, it calls newKey with the record type. Pass the
// NewCoordinatorKey function of a generated package, which returns [ErrUnknownKey]
// for unknown types.
func DecodeRecordKey(newKey func(key int16) (Message, error), src []byte, flags DecodeFlags) (Message, error) {
	if len(src) < 2 {
		return nil, short(src, 0, 2)
	}
	key, err := newKey(int16(binary.BigEndian.Uint16(src)))
	if err != nil {
		return nil, err
	}
	return key, key.DecodeWith(src[2:], 0, flags)
}

// AppendRecordValue appends the value of a coordinator record to dst. It
// consists of the version and the message. After an error it returns dst
// unchanged. Do not call it for tombstones, whose value is null.
func AppendRecordValue(dst []byte, value Message, version int16) ([]byte, error) {
	if err := CheckKind(value, KindCoordinatorValue); err != nil {
		return dst, err
	}
	return appendBody(dst, binary.BigEndian.AppendUint16(dst, uint16(version)), value, version)
}

// DecodeRecordValue decodes the value of a coordinator record, and returns the
// message with its version. Bytes fields of the message alias src.
// If src is nil, the record is a tombstone, and the result is a nil message
// with version -1.
//
// The value does not contain the record type, so you must supply it as the parameter
// key. If k is the message that [DecodeRecordKey] returned for the same record, pass
// k.Info().APIKey.
//
// To create the message, DecodeRecordValue calls newValue with the record type. Pass
// the NewCoordinatorValue function of a generated package.
func DecodeRecordValue(
	newValue func(key int16) (Message, error),
	key int16,
	src []byte,
	flags DecodeFlags,
) (value Message, version int16, err error) {
	if src == nil {
		return nil, -1, nil
	}
	if len(src) < 2 {
		return nil, 0, short(src, 0, 2)
	}

	value, err = newValue(key)
	if err != nil {
		return nil, 0, err
	}
	version = int16(binary.BigEndian.Uint16(src))
	return value, version, value.DecodeWith(src[2:], version, flags)
}

// appendBody appends m to b, which consists of dst and a prefix. After an error
// it returns dst.
func appendBody(dst, b []byte, m Message, version int16) ([]byte, error) {
	b, err := m.Encode(b, version)
	if err != nil {
		return dst, err
	}
	return b, nil
}

// CheckKind returns an error if m is not of the given kind. The error is
// [ErrWrongKind], or [ErrNullNotAllowed] if m is nil or a nil pointer.
func CheckKind(m Message, want Kind) error {
	if isNil(m) {
		return &Error{Offset: -1, Err: ErrNullNotAllowed, Detail: fmt.Sprintf("the message is nil, want kind %s", want)}
	}
	if info := m.Info(); info.Kind != want {
		return &Error{
			Offset: -1,
			Err:    ErrWrongKind,
			Detail: fmt.Sprintf("%s has kind %s, want %s", info.Name, info.Kind, want),
		}
	}
	return nil
}

func isNil(m Message) bool {
	v := reflect.ValueOf(m)
	return m == nil || (v.Kind() == reflect.Pointer && v.IsNil())
}
