// Package rawbatch reads and changes the headers of record batches. It touches only bytes, and must
// not import package records, which would link the decompressors into every client.
package rawbatch
