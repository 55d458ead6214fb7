package codec

// A Form describes how the length prefix of a field is encoded, and whether
// the field can be null. It is a combination of Compact and Nullable.
type Form uint8

const (
	// Compact means that the length plus one is encoded as an unsigned varint
	// (KIP-482). Flexible versions use this form.
	Compact Form = 1 << iota
	// Nullable means that the length can be -1 for null. In compact form, this
	// is encoded as 0.
	Nullable
)

// Classic is the form of versions that are not flexible. The length has two
// bytes for strings and four bytes for all other types.
const Classic Form = 0

// FormOf returns Compact for flexible versions and Classic for all others.
func FormOf(flexible bool) Form {
	if flexible {
		return Compact
	}
	return Classic
}

// NullWidth returns the encoded size of an array that is null.
func NullWidth(form Form) int {
	if form&Compact != 0 {
		return 1
	}
	return 4
}
