package kwire

// Add appends an element to a slice of generated structs, sets its fields to their
// defaults and returns a pointer to it. Unlike a struct literal, it also sets the
// defaults that are not Go's zero values:
//
//	topic := kwire.Add(&req.Topics)
//	topic.Topic = "orders"
//	kwire.Add(&topic.Partitions).FetchOffset = 42
//
// The pointer is valid until the next Add or append to the same slice, which may move
// the elements, so that a later write is lost. Finish one element before you add the
// next, or keep indexes instead of pointers. For example, to group partitions by topic:
//
//	i, ok := index[name] // a map[string]int
//	if !ok {
//		i = len(req.Topics)
//		index[name] = i
//		kwire.Add(&req.Topics).Topic = name
//	}
//	kwire.Add(&req.Topics[i].Partitions).Partition = partition
func Add[S ~[]E, E any](list *S) *E {
	var zero E
	*list = append(*list, zero)
	added := &(*list)[len(*list)-1]
	// An element that is not a generated struct may lack the method.
	if s, ok := any(added).(interface{ SetDefaults() }); ok {
		s.SetDefaults()
	}
	return added
}
