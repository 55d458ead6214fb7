package kwire

// DecodeFlags change how messages are decoded.
type DecodeFlags uint8

const (
	// AliasStrings makes strings alias the input instead of copying
	// them. Do not change the input while any of the strings is in use.
	//
	// If you later decode into the same message without this flag, call SetDefaults first.
	// Otherwise Decode can keep a string whose value is unchanged, and that string still
	// aliases the earlier input. You can skip SetDefaults if every input of the message
	// is in one buffer, with the same start and capacity, because Decode replaces a string
	// that points into the memory of its input.
	AliasStrings DecodeFlags = 1 << iota
	// Lenient accepts everything that Kafka's own classes accept:
	//
	//   - any negative length for null
	//   - tagged fields in any order and with a wrong size
	//   - varints with more than 32 bits, whose excess bits are ignored
	//   - bytes after the message
	Lenient
)
