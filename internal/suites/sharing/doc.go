// Package sharing checks, for random values of every message and version, that a decoded value
// shares memory only where the manual says so: its []byte fields alias the input.
// KGEN_SEED chooses other values.
package sharing
