package capture

// An idRange spans some correlation IDs of a client, which uses them in increasing order.
// It takes constant memory, at the price of also containing the IDs in between: after
// add(3) and add(5), it contains 3, 4 and 5. The zero value is empty.
type idRange struct {
	first, last int32
	used        bool // add has been called
}

// add extends the range to id.
func (r *idRange) add(id int32) {
	if !r.used {
		r.first, r.used = id, true
	}
	r.last = id
}

func (r *idRange) contains(id int32) bool { return r.used && r.first <= id && id <= r.last }
