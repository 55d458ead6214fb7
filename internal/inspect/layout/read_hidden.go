package layout

import "fmt"

// This file checks the record batches that a tree has no room for. It verifies their sizes,
// formats and checksums, which is cheap. It does not read their records.

// checkHiddenRecords checks the records field in the next length bytes. It does not advance r.
func (r *reader) checkHiddenRecords(length int) {
	end := r.at + length
	batches := TrimBatchEnd(r.message, r.src[r.at:end])

	child := r.child(nil, end-len(batches), end)
	child.needsWholeBatches = NeedsWholeBatches(r.message)
	if fault := child.firstBatchFault(); fault != nil {
		r.corrupt = append(r.corrupt, fault)
	}
}

// firstBatchFault returns the first fault of the batches in the rest of src, or nil. It does
// not advance r.
func (r *reader) firstBatchFault() *Fault {
	for at := r.at; at < len(r.src); {
		rest := BatchStart(r.src[at:])
		if fault := rest.startFault(at); fault != nil {
			return fault
		}
		if rest.IsTruncated() {
			return r.truncationFault(at, rest)
		}

		size, _ := rest.Size()
		if fault := rest[:size].contentFault(at); fault != nil {
			return fault
		}
		at += int(size)
	}
	return nil
}

// contentFault returns the fault of a whole batch at the given offset that is too short for
// its header or has a wrong checksum, or else nil.
func (b BatchStart) contentFault(at int) *Fault {
	if b.magic() == 2 && len(b) < batchHeaderSize {
		return invalidFault(at+lengthStart, "batch length", int64(len(b)-lengthEnd))
	}

	start, stored, computed := b.checksums()
	if stored != computed {
		return checksumFault(at+start, fmt.Sprintf("0x%08x", stored), fmt.Sprintf("0x%08x", computed))
	}
	return nil
}
