package records

import (
	"encoding/binary"
	"fmt"

	"github.com/kgen-go/kgen/kwire"
)

// A ControlType is the type of a control record.
type ControlType int16

// The types of control records. Abort and Commit end a transaction. The others
// are only used in the metadata log, and their values are messages of Kafka's
// schemas.
const (
	Abort          ControlType = 0
	Commit         ControlType = 1
	LeaderChange   ControlType = 2
	SnapshotHeader ControlType = 3
	SnapshotFooter ControlType = 4
	KRaftVersion   ControlType = 5
	KRaftVoters    ControlType = 6
)

// String returns the name in Kafka's documentation, such as "COMMIT".
func (t ControlType) String() string {
	switch t {
	case Abort:
		return "ABORT"
	case Commit:
		return "COMMIT"
	case LeaderChange:
		return "LEADER_CHANGE"
	case SnapshotHeader:
		return "SNAPSHOT_HEADER"
	case SnapshotFooter:
		return "SNAPSHOT_FOOTER"
	case KRaftVersion:
		return "KRAFT_VERSION"
	case KRaftVoters:
		return "KRAFT_VOTERS"
	}
	return fmt.Sprintf("control type %d", int16(t))
}

// ControlType returns the type of a control record, which is in its key. The
// type may be unknown to this package. Keys of newer versions are accepted,
// because they start like those of version 0.
//
// The error wraps one of these:
//
//   - [ErrNotControl] if the record does not come from a control batch,
//   - [kwire.ErrShortBuffer] if the key is too short,
//   - [ErrVersion] if the version is negative.
func (r *Record) ControlType() (ControlType, error) {
	if !r.Attributes.IsControl() {
		return 0, fmt.Errorf("records: record at offset %d: %w", r.Offset, ErrNotControl)
	}
	if len(r.Key) < 4 {
		return 0, fmt.Errorf("records: control record at offset %d: %w: key of %d bytes",
			r.Offset, kwire.ErrShortBuffer, len(r.Key))
	}

	if version := int16(binary.BigEndian.Uint16(r.Key)); version < 0 {
		return 0, fmt.Errorf("records: control record at offset %d: %w: key version %d", r.Offset, ErrVersion, version)
	}
	return ControlType(binary.BigEndian.Uint16(r.Key[2:])), nil
}

// controlKey returns the key of a control record of type t.
func controlKey(t ControlType) []byte {
	return binary.BigEndian.AppendUint16([]byte{0, 0}, uint16(t))
}

// An EndTxnMarker is a control record that ends a transaction in a partition.
type EndTxnMarker struct {
	// Type is Commit or Abort.
	Type ControlType
	// CoordinatorEpoch is the epoch of the transaction coordinator that
	// wrote the marker.
	CoordinatorEpoch int32
}

// EndTxnMarker decodes a control record of type Commit or Abort. It returns the
// errors of [Record.ControlType], and an error for control records of other
// types. Values of newer versions are accepted, because they start like those
// of version 0.
func (r *Record) EndTxnMarker() (EndTxnMarker, error) {
	t, err := r.ControlType()
	if err != nil {
		return EndTxnMarker{}, err
	}
	if t != Commit && t != Abort {
		return EndTxnMarker{}, fmt.Errorf("records: control record at offset %d has type %v, want COMMIT or ABORT",
			r.Offset, t)
	}

	if len(r.Value) < 6 {
		return EndTxnMarker{}, fmt.Errorf("records: control record at offset %d: %w: value of %d bytes",
			r.Offset, kwire.ErrShortBuffer, len(r.Value))
	}
	if version := int16(binary.BigEndian.Uint16(r.Value)); version < 0 {
		return EndTxnMarker{}, fmt.Errorf("records: control record at offset %d: %w: value version %d",
			r.Offset, ErrVersion, version)
	}
	return EndTxnMarker{t, int32(binary.BigEndian.Uint32(r.Value[2:]))}, nil
}

// Record returns the control record for the marker. It must be the only record
// in its batch. Build the batch with [BuilderOptions] that set Control,
// Transactional and the Producer of the transaction, whose BaseSequence must be
// [NoSequence].
func (m EndTxnMarker) Record(timestamp int64) Record {
	return Record{
		Timestamp:  timestamp,
		Attributes: Control | Transactional,
		Key:        controlKey(m.Type),
		Value:      binary.BigEndian.AppendUint32([]byte{0, 0}, uint32(m.CoordinatorEpoch)),
	}
}
