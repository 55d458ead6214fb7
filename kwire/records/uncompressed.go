package records

// Uncompressed returns the decompressed payload without decoding it. For magic 2, that
// is the concatenated records. For magic 0 and 1, it is the inner message set of a
// compressed message, or the Payload of an uncompressed one.
//
// The result aliases Payload if the batch is not compressed, and otherwise
// [Options.Buffer], if that was set.
// Uncompressed does not check the records. Errors have type [*Error].
func (b *Batch) Uncompressed() ([]byte, error) {
	compressed := b.Payload
	at := b.location
	at.origin += b.Size() - len(b.Payload)
	if b.Attributes.Codec() == None {
		return compressed, nil
	}

	if b.Magic < 2 {
		_, value, err := b.keyAndValue()
		if err != nil {
			return nil, err
		}
		at.origin += len(b.Payload) - len(value)
		compressed = value
	}
	return b.decompress(b.buffer.available(), compressed, at)
}
