// Package byname reads and sets the fields of messages by name, so that kapi works with any generated
// package. It touches only messages, and knows no API of Kafka's.
//
// A package with fewer versions lacks some fields. The functions that read a value treat a missing
// field as zero, and package binding checks that a type has those that a client needs.
//
// Produce and Fetch are most of a broker's traffic. So that any generated package serves them about as fast
// as a plain loop, each type of them has a [Table], whose fields are then reached by address.
package byname
