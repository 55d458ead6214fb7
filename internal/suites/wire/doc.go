// Package wire tests the bytes of the committed messages: documented layouts,
// annotated values, invalid values and bytes, lenient decoding, and reused
// memory. It contains only tests.
package wire
