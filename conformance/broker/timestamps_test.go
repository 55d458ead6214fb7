package broker_test

import (
	"errors"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// The broker must limit future timestamps as the comment of records.Record.Timestamp says.
func TestFutureTimestamps(t *testing.T) {
	c := theBroker(t).connect(t)

	for name, test := range map[string]struct {
		ahead          time.Duration // of the second record in the batch
		setting, value string
		want           kerror.Code
		wantEnd        int64
	}{
		"within-an-hour": {ahead: 55 * time.Minute, wantEnd: 2},
		"beyond-an-hour": {ahead: 65 * time.Minute, want: kerror.InvalidTimestamp},
		"higher-limit":   {ahead: 65 * time.Minute, setting: "message.timestamp.after.max.ms", value: "7200000", wantEnd: 2},
		"append-time":    {ahead: 65 * time.Minute, setting: "message.timestamp.type", value: "LogAppendTime", wantEnd: 2},
	} {
		t.Run(name, func(t *testing.T) {
			topic := "future-" + name
			create := createTopic(topic, 1, 1)
			create.Topics[0].Configs = nil
			if test.setting != "" {
				create.Topics[0].Configs = []kafka.CreateTopicsRequestCreatableTopicConfig{
					{Name: test.setting, Value: kwire.StringOf(test.value)},
				}
			}
			_, err := kapi.Ask(t.Context(), c, create)
			must(t, "CreateTopics", err)
			now := time.Now()

			_, err = c.Produce(t.Context(), topic, 0, batchOf(t, nil, 1, now.UnixMilli(), now.Add(test.ahead).UnixMilli()))

			if !errors.Is(err, test.want.Err()) {
				t.Errorf("Produce() = %v, want %v", err, test.want)
			}
			if _, end, err := c.Offsets(t.Context(), topic, 0); err != nil || end != test.wantEnd {
				t.Errorf("the partition ends at %d (%v), want %d", end, err, test.wantEnd)
			}
		})
	}
}
