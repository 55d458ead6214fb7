// Package metadata has Go types for the records of the __cluster_metadata topic and
// its snapshots, in which the controllers of an Apache Kafka cluster keep brokers,
// topics, partitions, configurations and so on. They follow the schemas of Kafka 4.4.
//
// Start with [DecodeRecord], which reads the value of a Kafka record, and
// [AppendRecord], which writes one. The key of the Kafka record is null.
//
//	record, version, err := metadata.DecodeRecord(value)
//	switch r := record.(type) {
//	case *metadata.TopicRecord:
//		topics[r.TopicId] = r.Name
//	}
//
// A New function for each record, such as [NewTopicRecord], returns it with each
// field at its default. Kafka 4.4 reads all versions of a record; the
// metadata.version of the cluster decides which one it writes.
//
// Log segments also have control batches, whose records (leader changes, snapshot
// headers) are messages of package kafka. Package kwire says more about memory,
// strictness and errors.
//
// Kafka deletes old segments of the topic, so the segments alone can lack most topics.
// To get the current state:
//
//  1. Read the newest snapshot like a segment, with a Reader of package records, and fail
//     if its Partial method reports unread bytes. The snapshot is the file named
//     OFFSET-EPOCH.checkpoint with the highest OFFSET. Ignore the files whose names end
//     in .snapshot, which hold only the state of producers.
//  2. Read the segments in the same way, with StartOffset set to that OFFSET.
//
// When you apply a [RemoveTopicRecord], delete the topic's configurations too, because
// Kafka writes no separate records to delete them.
//
// Names are those of the schemas with an upper-case first letter. A struct within
// a message has the name of the message before its own, as in
// [RegisterBrokerRecordBrokerEndpoint].
//
// Kafka and Apache Kafka are trademarks of the Apache Software Foundation, which
// neither made nor endorses this package.
package metadata

//go:generate go run ../../cmd/kgen -schemas ../../schemas/metadata -out . -package metadata
