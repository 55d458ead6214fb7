package layout

import "github.com/kgen-go/kgen/kwire/records"

// ReadBatch reads the first batch in src. It reports a checksum mismatch
// separately, because the records may still be readable.
func ReadBatch(src []byte) (b records.Batch, rest []byte, checksum, err error) {
	b, rest, checksum = records.ReadBatch(src, nil)
	if checksum == nil {
		return b, rest, nil, nil
	}
	b, rest, err = records.ReadBatch(src, &records.Options{SkipChecksum: true})
	if err != nil {
		return b, rest, nil, err
	}
	return b, rest, checksum, nil
}
