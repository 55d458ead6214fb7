package main

import (
	"testing"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire/records"
)

// Partition 0 has a record without a time, and records from one and three seconds after the start of 1970.
// Partition 1 is empty.
func TestReset(t *testing.T) {
	const second = "orders-1: reset to 0\n"
	for name, test := range map[string]struct {
		time          string
		denied        kafka.Key // the API in which partition 0 fails; the default is Produce, which reset does not send
		want, wantErr string
	}{
		"between two records": {time: "1970-01-01T00:00:02Z", want: "orders-0: reset to 2\n" + second},
		"after all records":   {time: "2100-01-01T00:00:00Z", want: "orders-0: reset to 3\n" + second},
		"start of 1970":       {time: "1970-01-01T00:00:00Z", want: "orders-0: reset to 0\n" + second},
		"just before 1970":    {time: "1969-12-31T23:59:59.999Z", want: "orders-0: reset to 0\n" + second},
		"invalid time":        {time: "yesterday", wantErr: `invalid time "yesterday"`},
		"one offset is denied": {
			time:    "2100-01-01T00:00:00Z",
			denied:  kafka.KeyListOffsets,
			wantErr: "TOPIC_AUTHORIZATION_FAILED",
		},
		"one commit is denied": {
			time:    "2100-01-01T00:00:00Z",
			denied:  kafka.KeyOffsetCommit,
			want:    "orders-0: TOPIC_AUTHORIZATION_FAILED\n" + second,
			wantErr: "TOPIC_AUTHORIZATION_FAILED",
		},
	} {
		t.Run(name, func(t *testing.T) {
			broker := fakebroker.NewUnstarted()
			denyFirstPartition(broker, test.denied)
			start(t, broker)
			check(t, broker.AddRecords("orders", 0,
				records.Record{Timestamp: records.NoTimestamp}, records.Record{Timestamp: 1000}, records.Record{Timestamp: 3000}))

			got, err := admin(t, broker, "reset", "billing", "orders", test.time)

			checkResult(t, got, err, test.want, test.wantErr)
		})
	}
}
