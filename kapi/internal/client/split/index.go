package split

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/kgen-go/kgen/kapi/internal/client/retry"
	"github.com/kgen-go/kgen/kapi/internal/client/routes"
	"github.com/kgen-go/kgen/kapi/internal/shared/itemlist"
	"github.com/kgen-go/kgen/kwire"
)

// A resultIndex finds the result of each item in one response.
type resultIndex struct {
	results []itemlist.Entry
	taken   int // the number of results that were in order

	// These are built only if the results are out of order. The values index results.
	byKey     map[itemlist.Key]int
	duplicate []int // for each result, the next one with the same key, or 0
}

// take returns the result for the next item of the request. Items with the same key get
// successive results, or share the last one if the broker has combined them.
func (x *resultIndex) take(item itemlist.Entry) (result itemlist.Entry, found bool) {
	inOrder := x.byKey == nil && x.taken < len(x.results) && x.results[x.taken].Matches(item)
	if inOrder {
		x.taken++
		return x.results[x.taken-1], true
	}

	if x.byKey == nil {
		x.build()
	}
	key := item.Key().Primary()
	i, found := x.byKey[key]
	if !found {
		return itemlist.Entry{}, false
	}
	if next := x.duplicate[i]; next > 0 {
		x.byKey[key] = next
	}
	return x.results[i], true
}

func (x *resultIndex) build() {
	x.byKey, x.duplicate = make(map[itemlist.Key]int, len(x.results)), make([]int, len(x.results))
	for i, r := range slices.Backward(x.results) {
		next, repeated := x.byKey[r.Key().Primary()]
		if repeated && i < x.taken {
			continue
		}
		x.byKey[r.Key().Primary()], x.duplicate[i] = i, next
		if r.Key().TopicID != (kwire.UUID{}) {
			x.byKey[itemlist.Key{TopicID: r.Key().TopicID, Number: r.Key().Number}] = i
		}
	}
}

// match gives each item its result and the outcome of the response, or else an error.
func match(items []*Item, results []itemlist.Entry, answered *retry.Outcome) {
	index := resultIndex{results: results}
	for _, it := range items {
		var found bool
		if it.result, found = index.take(it.entry); found {
			it.outcome = answered
			continue
		}

		missing := *answered
		missing.Err = fmt.Errorf("%s has no result for %s", answered.Resp.Info().Name, entryLabel(it.entry))
		it.outcome = &missing
	}
}

// entryLabel identifies e in an error message.
func entryLabel(e itemlist.Entry) string {
	switch {
	case e.IsPartition():
		return routes.LeaderKeyOf(e).Label()
	case e.HasOnlyID():
		return e.Key().TopicID.String()
	}
	return strconv.Quote(e.Key().Name)
}
