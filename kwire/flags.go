package kwire

// DecodeFlags change how messages are decoded.
type DecodeFlags uint32

const (
	// AliasStrings makes strings alias the input instead of copying
	// them. Do not change the input while any of the strings is in use.
	AliasStrings DecodeFlags = 1 << iota
	// Lenient accepts everything that Kafka's own classes accept:
	//
	//   - any negative length for null
	//   - tagged fields in any order and with a wrong size
	//   - varints with more than 32 bits, whose excess bits are ignored
	//   - bytes after the message
	Lenient
)

// oneElement is the unit of the bits above the flags. They hold one more than the limit of
// MaxElements, or 0 for no limit. Package codec counts them down.
const oneElement DecodeFlags = 1 << 4

// MaxElements returns a flag that limits a message to n elements. Combine it with other flags,
// but not with a second limit:
//
//	err := req.DecodeWith(body, version, kwire.Lenient|kwire.MaxElements(500_000))
//
// The elements of all arrays count, at any depth, and so do unknown tagged fields. If there are more,
// decoding fails with [ErrTooManyElements] before it allocates them. A frame's header and its body
// each get the whole limit. n is clamped to the range from 0 to about 268 million.
//
// Use it for untrusted input, in which an element of two bytes can take over a hundred in memory.
func MaxElements(n int) DecodeFlags {
	const highest = int(^DecodeFlags(0)/oneElement) - 1
	return DecodeFlags(min(max(n, 0), highest)+1) * oneElement
}
