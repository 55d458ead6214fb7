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
	for _, t := range req.Topics {
		kept := kwire.Add(&t.Partitions) // want t is a copy
		kept.Offset = 1
		t.Name = "only the first write is reported"
	}
	for i := range req.Topics {
		for _, p := range req.Topics[i].Partitions {
			p.Offset++ // want p is a copy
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
	for _, t := range req.Topics {
		name := &t.Name
		t.Name = "orders"
		count += len(*name)
	}
	for _, t := range req.Topics {
		t.Name = "orders"
		t.SetDefaults() // a method may read any field
	}
	for _, own := range []struct{ Name string }{{}} {
		own.Name = "not generated"
	}

	var last topic
	for _, last = range req.Topics {
		last.Name = "orders"
	}
	return count + len(last.Name)
}

func extendsCopy(req *deletion, other *topic, send func(int64) int64) {
	for _, t := range req.Topics {
		t.Partitions = append(t.Partitions, other.Partitions...) // want t is a copy
	}
	for _, t := range req.Topics {
		t.Name = "tenant." + t.Name // want t is a copy
	}
	for _, t := range req.Topics {
		t.Name = t.Name + "." + other.Name // want t is a copy
	}
	for _, t := range req.Topics {
		t.Name = "tenant." + t.Name
		other.Name = "old." + t.Name
	}
	for _, p := range other.Partitions {
		for range 3 {
			p.Offset = send(p.Offset)
		}
	}
}

func writesToIndexCopy(req *deletion, byName map[string]topic, pointers []*topic) (named topic) {
	lost := req.Topics[0]
	lost.Name = "orders" // want lost is a copy of the element, so this write is lost; use a pointer
	if t, ok := byName["orders"]; ok {
		kwire.Add(&t.Partitions).Offset = 1 // want t is a copy
	}

	stored := req.Topics[0]
	stored.Name = "orders"
	req.Topics[0] = stored

	pointer := pointers[0]
	pointer.Name = "orders"

	shared := req.Topics[0]
	shared.Partitions[0].Offset = 1

	named, ok := byName["orders"] // declares only ok
	if ok {
		named.Name = "payments"
	}
	return
}

var sharedCopy = []topic{{}}[0]

func readsIndexCopyElsewhere(req *deletion, send func(topic)) {
	sharedCopy.Name = "orders"

	deferred := req.Topics[0]
	defer func() { send(deferred) }()
	deferred.Name = "orders"

	for next := req.Topics[0]; len(next.Name) < 3; {
		next.Name = next.Name + "x"
	}

	switch chosen := req.Topics[0]; len(req.Topics) {
	case 1:
		chosen.Name = "orders"
		fallthrough
	default:
		send(chosen)
	}
}
