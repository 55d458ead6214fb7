package defaults

import (
	"fmt"

	"github.com/kgen-go/kgen/kwire/records"
)

var recordClaims = []claim{
	{
		name: "FetchReturnsWholeBatches",
		quotes: []quote{
			{"FetchRequest.Topics.Partitions.FetchOffset", "The response starts with the batch that contains it"},
		},
		run:  fetchInsideBatch,
		want: "offsets [1 2 3]",
	},
}

// fetchInsideBatch fetches offset 2, from a log with the batches [0] and [1 2 3].
func fetchInsideBatch(c *client) string {
	tp := c.newTopic()
	c.produce(tp, 0, currentRecord())
	c.produce(tp, 0, currentRecord(), currentRecord(), currentRecord())

	req := newFetch(tp, 0)
	req.Topics[0].Partitions[0].FetchOffset = 2
	var offsets []int64
	for r, err := range records.Iterate(call(c, req).Responses[0].Partitions[0].Records, nil) {
		check(c.t, err)
		offsets = append(offsets, r.Offset)
	}
	return fmt.Sprint("offsets ", offsets)
}
