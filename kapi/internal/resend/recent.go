package resend

// maxSources is the size of each generation of a recentMap.
const maxSources = 1 << 16

// A recentMap keeps a value until at least maxSources other keys have been touched. It has two generations.
type recentMap[K comparable, V any] [2]map[K]*V

// touch returns the value for a key, which it adds if necessary.
func (m *recentMap[K, V]) touch(key K) *V {
	if v := m[0][key]; v != nil {
		return v
	}

	v := m[1][key]
	if v == nil {
		v = new(V)
	}
	if m[0] == nil || len(m[0]) >= maxSources {
		m[0], m[1] = map[K]*V{}, m[0]
	}
	m[0][key] = v
	return v
}

// all iterates over the keys and values. It can yield one twice.
func (m *recentMap[K, V]) all(yield func(K, *V) bool) {
	for _, generation := range m {
		for key, v := range generation {
			if !yield(key, v) {
				return
			}
		}
	}
}

func (m *recentMap[K, V]) get(key K) (v V) {
	for _, generation := range m {
		if found := generation[key]; found != nil {
			return *found
		}
	}
	return v
}
