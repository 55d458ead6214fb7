package kframe

// skipAll skips up to n structs. It returns the offset after them, and how many are
// left because the input ends or is invalid.
func skipAll(steps []step, b []byte, i, n int) (next, left int) {
	for ; n > 0; n-- {
		end := skip(steps, b, i)
		if end < 0 {
			break
		}
		i = end
	}
	return i, n
}

// skip skips a struct without reading values. It returns the offset after it, or -1
// if the input ends before a length or is invalid.
func skip(steps []step, b []byte, i int) int {
	for k := range steps {
		s := &steps[k]
		if at := i + s.skip; uint(at+1) < uint(len(b)) {
			switch { // small lengths do not need a function call
			case s.kind == compact && b[at] < 0x80:
				i = at + 1 + max(int(b[at])-1, 0)*s.width
				continue
			case s.kind == section && b[at] == 0:
				i = at + 1
				continue
			case s.kind == length16 && b[at] < 0x80:
				i = at + 2 + int(b[at])<<8 + int(b[at+1])
				continue
			}
		}

		i = s.pass(b, i)
		if i < 0 {
			return -1
		}
	}
	return i
}

// pass is like skip for a single step.
func (s *step) pass(b []byte, i int) int {
	i += s.skip
	switch s.kind {
	case fixed:
		return i + s.width
	case nullable, taggedNull:
		if i >= len(b) {
			return -1
		}
		if !isPresent(s.kind, b[i]) {
			return i + 1
		}
		return skip(s.body, b, i+1)
	case section:
		return s.skipTags(b, i)
	}

	n, i := s.kind.length(b, i)
	if i < 0 || n < -1 {
		return -1
	}

	if s.body != nil {
		i, n = skipAll(s.body, b, i, n)
		if n > 0 {
			return -1
		}
		return i
	}

	if s.endsTooFar(i, n) {
		return -1
	}
	return i + max(n, 0)*s.width
}

// skipTags is like pass for a section. A field of the schema must have the size that it claims.
func (s *step) skipTags(b []byte, i int) int {
	n, i := uvarint(b, i)
	for ; n > 0; n-- {
		var number, size int
		number, i = uvarint(b, i)
		if i < 0 {
			return -1
		}
		size, i = uvarint(b, i)
		if i < 0 || size > farthest-i {
			return -1
		}
		if t := s.findTag(number); t != nil && skip(t.steps, b, i) != i+size {
			return -1
		}
		i += size
	}
	return i
}
