package traffic

import (
	"fmt"
	"math/rand/v2"
)

// This file defines the load, which interop/bench/README.md describes. Do not tune it for a result.

// rates are in records a second. On two cores, librdkafka cannot hold a much higher one.
var rates = []int{100, 1000}

// seconds is the duration of the load.
const seconds = 20

// partitionCounts has the size of each topic, from the busiest to the quietest.
var partitionCounts = []int32{
	24, 48, 12, 6, 32, 12, 3, 16, 6, 1,
	12, 8, 3, 24, 6, 1, 4, 12, 3, 2,
	6, 1, 8, 3, 1, 2, 1, 3, 1, 1,
}

// topicNames returns the names in the order of partitionCounts.
func topicNames() []string {
	var names []string
	for _, kind := range []string{"events", "updates", "commands", "audit-log", "dead-letters"} {
		for _, service := range []string{"web", "orders", "payments", "inventory", "users", "notifications"} {
			names = append(names, service+"."+kind)
		}
	}
	return names
}

// A record has neither spaces nor line breaks, so that a line of text can carry it.
type record struct {
	topic string
	key   []byte // may be nil
	value []byte // unique
}

// load returns n records, which are the same in every call.
func load(n int) []record {
	const exponent, keyCount, minValue, maxValue = 1.1, 10_000, 50, 500
	names := topicNames()
	random := rand.New(rand.NewPCG(1, 2))
	topics := rand.NewZipf(random, exponent, 1, uint64(len(names)-1))

	records := make([]record, n)
	for i := range records {
		topic := topics.Uint64()
		r := record{topic: names[topic], value: fmt.Appendf(nil, "%d:", i)}
		if hasKeys := topic%3 != 2; hasKeys {
			r.key = fmt.Appendf(nil, "key-%d", random.IntN(keyCount))
		}
		for size := minValue + random.IntN(maxValue-minValue+1); len(r.value) < size; {
			r.value = append(r.value, byte('a'+random.IntN(26)))
		}
		records[i] = r
	}
	return records
}
