package records

// maxSlab limits the number of headers that are allocated in advance.
const maxSlab = 256

// A headerStore provides the memory for the headers of a batch.
type headerStore struct {
	slab     []Header // for several records
	used     int
	isReused bool // for later batches, so the slab should grow until it fits a whole one
	// keys are the previous record's header keys. This is a copy, because the caller may
	// already be changing its headers.
	keys [16]string
}

// take returns n headers, which the caller must overwrite. records is the number of
// records that are likely to need as many.
func (s *headerStore) take(n, records int) []Header {
	if n > len(s.slab)-s.used {
		size := max(n, min(n*records, maxSlab))
		if s.isReused {
			size = max(size, 2*len(s.slab))
		}
		s.slab, s.used = make([]Header, size), 0
	}
	s.used += n
	return s.slab[s.used-n : s.used : s.used]
}

// key returns the key of a record's header i as a string. It does not allocate if the
// previous record has the same key at that index, which is common.
func (s *headerStore) key(i int, key []byte) string {
	if i >= len(s.keys) {
		return string(key)
	}
	if s.keys[i] != string(key) {
		s.keys[i] = string(key)
	}
	return s.keys[i]
}
