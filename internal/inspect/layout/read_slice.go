package layout

import "github.com/kgen-go/kgen/internal/model"

// isSlice reports whether the records of a message are a slice of a file. Such
// a slice may begin and end within a batch. Only snapshots are fetched in
// slices.
func isSlice(m *model.Message) bool { return m.Name == "FetchSnapshotResponse" }

// maxChecksums limits the number of checksums computed to find the first batch
// in a slice.
const maxChecksums = 64

// skipBatchEnd skips the end of a batch at the start of a slice, up to the
// first complete batch.
func (r *reader) skipBatchEnd() {
	rest := r.src[r.at:]
	if len(rest) == 0 || mayBeSnapshotBatch(rest) {
		return // the slice begins with a batch, even if it is corrupt or incomplete
	}

	part := rest[:findBatch(rest)]
	r.category = RecordBatch
	n := r.begin("part of a batch", "", "the slice begins within a batch, so this part cannot be decoded")
	r.set(n, r.hexText(part), "")
	r.at += len(part)
	r.end(n)
}

// TrimBatchEnd returns records, a field of m, without the end of a batch
// that a slice may begin with.
func TrimBatchEnd(m *model.Message, records []byte) []byte {
	if !isSlice(m) || mayBeSnapshotBatch(records) {
		return records
	}
	return records[findBatch(records):]
}

// findBatch returns the offset of the first complete batch in data, or
// len(data) if there is none.
func findBatch(data []byte) int {
	checks := 0
	for i := range data {
		rest := BatchStart(data[i:])
		size, _ := rest.Size()
		if !mayBeSnapshotBatch(rest) || size > int64(len(rest)) {
			continue
		}

		if rest[:size].checksumMatches() {
			return i
		}
		checks++
		if checks == maxChecksums {
			break
		}
	}
	return len(data)
}

// mayBeSnapshotBatch reports whether data may begin with a batch. Snapshots contain only
// the format 2.
func mayBeSnapshotBatch(data BatchStart) bool { return data.IsPlausible() && data.magic() == 2 }
