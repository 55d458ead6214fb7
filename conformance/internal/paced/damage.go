package paced

// Damage lists the keys of records that are not stored as they were sent.
type Damage struct{ Lost, Duplicated, Reordered []int }

// FindDamage takes the keys in each partition, and those that the producer has reported as stored.
func FindDamage(logs [][]int, acknowledged []int) Damage {
	var d Damage
	stored := map[int]bool{}
	for _, keys := range logs {
		highest := -1
		for _, key := range keys {
			switch {
			case stored[key]:
				d.Duplicated = append(d.Duplicated, key)
			case key < highest:
				d.Reordered = append(d.Reordered, key)
			}
			stored[key], highest = true, max(highest, key)
		}
	}

	for _, key := range acknowledged {
		if !stored[key] {
			d.Lost = append(d.Lost, key)
		}
	}
	return d
}
