// Package snake is generated with -json snake. Batch has every kind of field, and
// StreamsGroupDescribeResponse has the largest list elements of Kafka's messages.
package snake

//go:generate go run ../../../../cmd/kgen -out . -file generated.go -json snake -schemas embedded:kafka,schemas -only Batch,StreamsGroupDescribeResponse -side client
