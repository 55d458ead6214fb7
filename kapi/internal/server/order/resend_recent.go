package order

// maxSources is how many pairs of a producer and a partition a table keeps for sure.
const maxSources = 1 << 16

// generationSize has room for each pair by the name of its topic and by the ID, because Restore adds both.
const generationSize = 2 * maxSources

// A recentMap keeps a value until at least generationSize other keys have been touched. It has two generations.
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
	if m[0] == nil || len(m[0]) >= generationSize {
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
