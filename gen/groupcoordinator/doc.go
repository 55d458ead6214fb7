// Package groupcoordinator has Go types for the records of the __consumer_offsets
// topic, in which the group coordinators of an Apache Kafka cluster keep groups
// (classic, consumer, share and streams) and their committed offsets. They follow the
// schemas of Kafka 4.4.
//
// Start with [DecodeKey] and [DecodeValue], which read the key and the value of a Kafka
// record, and [AppendKey] and [AppendValue], which write them:
//
//	key, err := groupcoordinator.DecodeKey(record.Key)
//	value, version, err := groupcoordinator.DecodeValue(key, record.Value)
//
// Each type of record has a message for the key and one for the value, such as
// [OffsetCommitKey] and [OffsetCommitValue]. A record whose value is null deletes the
// earlier record with the same key; DecodeValue returns a nil message for it. Package
// kwire says more about memory, strictness and errors.
//
// The type of the key says what a record holds:
//
//   - [OffsetCommitKey]: a committed offset.
//   - [LegacyOffsetCommitKey]: an old commit, whose key has version 0. Its value has no
//     LeaderEpoch.
//   - [GroupMetadataKey]: a classic group and its members. If its ProtocolType is
//     "consumer", each member's Subscription and Assignment are messages too, which
//     kwire.DecodeVersioned reads. Either can be empty.
//   - Those that start with ConsumerGroup, ShareGroup or StreamsGroup: part of a group
//     that uses the new consumer protocol, of a share group or of a streams group.
//
// To handle all types without a case for each, use key.Info().Name for the name of the type,
// and kreflect.Log for a one-line summary. kreflect.AppendJSON returns a whole value, given
// the version from DecodeValue. For a key, pass version 0.
//
// An offset that is committed in a transaction counts only once that transaction commits.
// The program examples/offsets allows for that, and finds every group's current offsets.
//
// Names are those of the schemas with an upper-case first letter. A struct within
// a message has the name of the message before its own, as in
// [GroupMetadataValueMemberMetadata].
//
// Kafka and Apache Kafka are trademarks of the Apache Software Foundation, which
// neither made nor endorses this package.
package groupcoordinator

//go:generate go run ../../cmd/kgen -schemas ../../schemas/groupcoordinator -out . -package groupcoordinator
