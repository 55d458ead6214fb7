package rules

import "github.com/kgen-go/kgen/kwire"

func writesToRangeCopy(req *deletion) {
	for _, t := range req.Topics {
		t.Name = "orders" // want t is a copy of the element, so this write is lost; loop by index [stale] no fix
	}
	for _, t := range req.Topics {
		if t.Name == "orders" {
			kwire.Add(&t.Partitions).Offset = 1 // want t is a copy
		}
	}
}

func usesRangeCopy(req *deletion, pointers []*topic, use func(*topic)) (count int) {
	for i, t := range req.Topics {
		t.Name = "orders"
		req.Topics[i] = t
	}
	for _, t := range req.Topics {
		defer func() { use(&t) }()
		t.Name = "orders"
	}
	for _, t := range req.Topics {
		t.Partitions[0].Offset = 1 // the copy shares the slice
	}
	for _, t := range req.Topics {
		t.Partitions = t.Partitions[1:]
		count += len(t.Partitions)
	}
	for _, t := range pointers {
		t.Name = "orders"
	}
	return count
}
