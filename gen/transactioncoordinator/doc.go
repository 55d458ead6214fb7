// Package transactioncoordinator has Go types for the records of the
// __transaction_state topic, in which the transaction coordinators of an Apache Kafka
// cluster keep each transactional ID. They follow the schemas of Kafka 4.4.
//
// Start with [DecodeKey] and [DecodeValue], which read the key and the value of a Kafka
// record as [TransactionLogKey] and [TransactionLogValue], and [AppendKey] and
// [AppendValue], which write them. A record whose value is null means that the
// transactional ID has expired; DecodeValue returns nil for it. Package kwire says more
// about memory, strictness and errors.
//
// Names are those of the schemas with an upper-case first letter. A struct within
// a message has the name of the message before its own, as in
// [TransactionLogValuePartitionsSchema].
//
// Kafka and Apache Kafka are trademarks of the Apache Software Foundation, which
// neither made nor endorses this package.
package transactioncoordinator

//go:generate go run ../../cmd/kgen -schemas ../../schemas/transactioncoordinator -out . -package transactioncoordinator
