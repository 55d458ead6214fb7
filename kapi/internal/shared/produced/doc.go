// Package produced finds the batches and the results of Produce in any generated package, and
// identifies their partitions by hashes. It touches only messages, and does not look inside a batch.
package produced
