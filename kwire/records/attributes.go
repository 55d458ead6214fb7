package records

import "fmt"

// A Codec identifies the compression algorithm of a batch.
type Codec int8

// The compression codecs, numbered as in [Attributes].
const (
	None   Codec = 0
	Gzip   Codec = 1
	Snappy Codec = 2
	LZ4    Codec = 3
	Zstd   Codec = 4
)

// String returns the codec's name in Kafka's configuration, such as "gzip".
func (c Codec) String() string {
	switch c {
	case None:
		return "none"
	case Gzip:
		return "gzip"
	case Snappy:
		return "snappy"
	case LZ4:
		return "lz4"
	case Zstd:
		return "zstd"
	}
	return fmt.Sprintf("codec %d", int8(c))
}

// Attributes are the flags of a batch. Re-encoding a batch preserves unknown bits.
type Attributes int16

// codecMask selects the bits that contain the codec.
const codecMask Attributes = 0x07

// The flags of a batch. Message sets only use the codec and, since magic 1,
// LogAppendTime.
const (
	// LogAppendTime means that the broker set the timestamps on append, instead of the
	// producer.
	LogAppendTime Attributes = 1 << 3
	// Transactional marks the batches of a transaction, including its end
	// marker.
	Transactional Attributes = 1 << 4
	// Control marks batches with control records. They are for clients and
	// brokers, not for applications; see [Record.ControlType].
	Control Attributes = 1 << 5
	// HasDeleteHorizon means that the base timestamp is the delete horizon; see
	// [Batch.DeleteHorizon].
	HasDeleteHorizon Attributes = 1 << 6
)

// Codec returns the codec. It may be unknown to this package.
func (a Attributes) Codec() Codec { return Codec(a & codecMask) }

// WithCodec returns a copy of a with the given codec.
func (a Attributes) WithCodec(c Codec) Attributes {
	return a&^codecMask | Attributes(c)&codecMask
}

// IsLogAppendTime reports whether the broker has set the timestamps.
func (a Attributes) IsLogAppendTime() bool { return a&LogAppendTime != 0 }

// IsTransactional reports whether the batch belongs to a transaction.
func (a Attributes) IsTransactional() bool { return a&Transactional != 0 }

// IsControl reports whether the batch contains control records.
func (a Attributes) IsControl() bool { return a&Control != 0 }
