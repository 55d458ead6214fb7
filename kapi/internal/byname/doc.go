// Package byname reads and sets the fields of messages by name, so that kapi works with any generated
// package. It knows no API of Kafka's.
//
// A package with fewer versions lacks some fields. The functions that read a value treat a missing
// field as zero, and package binding checks that a type has those that a client needs.
package byname
