package broker_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// This file lists the differences between Kafka and the example brokers that many requests
// share. Those of a single request are in its row of requestTable.

// serverLacks has the APIs that examples/server omits, because it has no groups and a fixed set of topics.
var serverLacks = []kafka.Key{
	kafka.KeyCreateTopics, kafka.KeyDeleteTopics, kafka.KeyDescribeConfigs, kafka.KeyOffsetCommit, kafka.KeyOffsetFetch,
	kafka.KeyJoinGroup, kafka.KeySyncGroup, kafka.KeyHeartbeat, kafka.KeyLeaveGroup,
}

// isExpected reports whether a field may differ like this in any response.
func isExpected(field string, d kreflect.Difference) bool {
	switch field {
	case "Port", "ClusterId", "ProducerId": // each broker has its own
		return true
	case "TopicId": // likewise, but both must have one
		return d.A != kwire.UUID{} && d.B != kwire.UUID{}
	case "ErrorMessage", "RecordErrors": // the examples do not explain their errors
		return true
	}
	return false
}

// dropExtras removes from Kafka's response what the examples never send.
func dropExtras(resp kwire.Message) {
	switch resp := resp.(type) {
	case *kafka.FetchResponse:
		for _, topic := range resp.Responses {
			for i := range topic.Partitions {
				p := &topic.Partitions[i]
				p.Records = wholeBatches(p.Records) // clients discard the partial batch that fills the limit
				if p.AbortedTransactions == nil {   // null and empty mean the same
					p.AbortedTransactions = []kafka.FetchResponseAbortedTransaction{}
				}
			}
		}
	case *kafka.CreateTopicsResponse:
		for i := range resp.Topics {
			resp.Topics[i].Configs = slices.DeleteFunc(resp.Topics[i].Configs,
				func(c kafka.CreateTopicsResponseCreatableTopicConfigs) bool { return isDefault(c.ConfigSource) })
		}
	case *kafka.DescribeConfigsResponse:
		for i := range resp.Results {
			resp.Results[i].Configs = slices.DeleteFunc(resp.Results[i].Configs,
				func(c kafka.DescribeConfigsResponseResourceResult) bool { return isDefault(c.ConfigSource) })
		}
	}
}

// isDefault reports whether a topic inherits a configuration. The fake broker has no defaults.
func isDefault(source int8) bool {
	return kenum.ConfigSource(source) != kenum.ConfigSourceDynamicTopicConfig
}

func wholeBatches(data []byte) []byte {
	for rest := data; ; {
		_, next, err := records.ReadBatch(rest, nil)
		if err != nil {
			return data[:len(data)-len(rest)]
		}
		rest = next
	}
}

// differences describes how got differs from Kafka's response. Either is nil if the broker has
// closed the connection. If error codes differ, it omits the values, which follow from them.
func differences(want, got kwire.Message, version int16) []string {
	if (want == nil) != (got == nil) {
		return []string{fmt.Sprintf("responds: %t, then %t", want != nil, got != nil)}
	}
	if want == nil {
		return nil
	}

	var codes, values []string
	for _, d := range kreflect.Diff(want, got, version) {
		field := d.Path[strings.LastIndex(d.Path, ".")+1:]
		line := field + strings.TrimPrefix(d.String(), d.Path)
		switch {
		case field == "ErrorCode":
			codes = append(codes, line)
		case field == "TopicId" && d.B == kwire.UUID{}:
			values = append(values, "TopicId: set, then zero") // Kafka's is random
		case !isExpected(field, d):
			values = append(values, line)
		}
	}

	if codes != nil {
		return codes
	}
	return values
}

// A deviation is an intended difference from Kafka. Nil allows none.
type deviation struct {
	reason string
	lines  []string // as returned by differences, with Kafka's value first
}

func because(reason string, lines ...string) *deviation { return &deviation{reason, lines} }

// accepts is the deviation of a broker that omits the check for which Kafka has the code.
func accepts(code kerror.Code, reason string) *deviation { return returns(kerror.None, code, reason) }

// returns is the deviation of a broker that responds with another code than Kafka.
func returns(code, kafkaCode kerror.Code, reason string) *deviation {
	return because(reason, fmt.Sprintf("ErrorCode: %v, then %v", kafkaCode, code))
}

// check fails if a broker has a difference that d does not list, or lacks one that it lists.
func (d *deviation) check(t *testing.T, broker string, got []string) {
	t.Helper()
	if d == nil {
		d = &deviation{}
	}

	for _, line := range got {
		if !slices.Contains(d.lines, line) {
			t.Errorf("unlisted difference between Kafka and %s: %q", broker, line)
		}
	}
	for _, line := range d.lines {
		if !slices.Contains(got, line) {
			t.Errorf("%s no longer has the difference %q (%s)", broker, line, d.reason)
		}
	}
}
