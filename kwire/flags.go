package kwire

// DecodeFlags change how messages are decoded.
type DecodeFlags uint8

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
