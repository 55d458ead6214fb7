package messages_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kwire"
)

func TestPick(t *testing.T) {
	info := kafka.NewFetchRequest().Info()
	highest := info.HighestStable()
	for _, c := range []struct {
		theirs, limits kapi.Versions
		want           int16
		problem        string
	}{
		{kapi.Versions{kafka.KeyFetch: {Lowest: 4, Highest: 11}}, nil, 11, ""},
		{kapi.Versions{kafka.KeyFetch: {Lowest: 0, Highest: 1000}}, nil, highest, ""},
		{kapi.Versions{kafka.KeyFetch: {Lowest: 4, Highest: 11}}, kapi.Versions{kafka.KeyFetch: {Lowest: 0, Highest: 7}}, 7, ""},
		{kapi.Versions{kafka.KeyFetch: {Lowest: 4, Highest: 11}}, kapi.Versions{kafka.KeyProduce: {Lowest: 0, Highest: 7}}, 11, ""},
		{
			kapi.Versions{kafka.KeyFetch: {Lowest: 4, Highest: 11}},
			kapi.Versions{kafka.KeyFetch: {Lowest: 12, Highest: 13}},
			0,
			"FetchRequest: the broker supports versions 4-11, but none of them can be used: " +
				"the limits are 12-13: unsupported version",
		},
		{
			kapi.Versions{kafka.KeyFetch: {Lowest: 0, Highest: 2}},
			nil,
			0,
			"FetchRequest: the broker supports versions 0-2, but none of them can be used: " +
				fmt.Sprintf("the request has versions %d-%d: unsupported version", info.Lowest, highest),
		},
		{nil, nil, 0, "FetchRequest: the broker does not support this API: unsupported version"},
	} {
		got, err := c.theirs.Pick(Sent(kafka.NewFetchRequest()), c.limits)
		if got != c.want || (err == nil) != (c.problem == "") ||
			err != nil && (err.Error() != c.problem || !errors.Is(err, kwire.ErrUnsupportedVersion)) {
			t.Errorf("broker %v, limits %v: got %d, %v, want %d, %s", c.theirs, c.limits, got, err, c.want, c.problem)
		}
	}

	adding := kapi.Versions{kafka.KeyAddPartitionsToTxn: {Lowest: 0, Highest: 5}}
	for _, c := range []struct {
		req  *kafka.AddPartitionsToTxnRequest
		want int16
	}{
		{nil, 3},
		{kafka.NewAddPartitionsToTxnRequest(), 3},
		{&kafka.AddPartitionsToTxnRequest{
			Transactions: make([]kafka.AddPartitionsToTxnRequestTransaction, 1),
		}, 5},
	} {
		if got, err := adding.Pick(Sent(c.req), nil); got != c.want || err != nil {
			t.Errorf("%v: got version %d, %v, want %d", c.req, got, err, c.want)
		}
	}
}

// A request whose values are newer than the broker must be refused, as by the
// builders of Kafka's own requests. An old broker would misunderstand it.
func TestPickRefusesNewValues(t *testing.T) {
	listOffsets := func(timestamp int64) kwire.Message {
		return &kafka.ListOffsetsRequest{Topics: []kafka.ListOffsetsRequestTopic{
			{Partitions: []kafka.ListOffsetsRequestPartition{{Timestamp: timestamp}}},
		}}
	}

	for _, c := range []struct {
		req      kwire.Message
		lowest   int16
		contains string
	}{
		{listOffsets(-2), 1, ""},
		{listOffsets(-3), 7, "timestamp -3 needs version 7"},
		{listOffsets(-4), 8, "timestamp -4 needs version 8"},
		{listOffsets(-5), 9, "timestamp -5 needs version 9"},
		{listOffsets(-6), 11, "timestamp -6 needs version 11"},
		{&kafka.CreateTopicsRequest{Topics: []kafka.CreateTopicsRequestCreatableTopic{
			{NumPartitions: -1, ReplicationFactor: 1},
		}}, 4, "needs version 4"},
		{&kafka.CreateTopicsRequest{Topics: []kafka.CreateTopicsRequestCreatableTopic{
			{NumPartitions: 1, ReplicationFactor: 1},
		}}, 2, ""},
		{&kafka.FindCoordinatorRequest{KeyType: 1}, 1, "coordinator type TRANSACTION needs version 1"},
		{&kafka.FindCoordinatorRequest{KeyType: 2}, 6, "needs version 6"},
	} {
		key := kafka.Key(c.req.Info().APIKey)
		if got, err := (kapi.Versions{key: {Highest: c.lowest}}).Pick(Sent(c.req), nil); got != c.lowest || err != nil {
			t.Errorf("%s, broker with 0-%d: got %d, %v", key, c.lowest, got, err)
		}

		_, err := kapi.Versions{key: {Highest: c.lowest - 1}}.Pick(Sent(c.req), nil)
		if !errors.Is(err, kwire.ErrUnsupportedVersion) || !strings.Contains(err.Error(), c.contains) {
			t.Errorf("%s, broker with 0-%d: got error %v, want one with %q", key, c.lowest-1, err, c.contains)
		}
	}

	// Both sides have versions 4 and 5 of AddPartitionsToTxn, but clients cannot use them.
	_, err := kapi.Versions{kafka.KeyAddPartitionsToTxn: {Lowest: 4, Highest: 5}}.Pick(Sent(kafka.NewAddPartitionsToTxnRequest()), nil)
	if err == nil || !strings.Contains(err.Error(), "without Transactions needs version 3 or lower") {
		t.Errorf("AddPartitionsToTxn 4-5: got error %v, want the reason", err)
	}
}

// DecodeApiVersions must accept the response to a version that the broker
// supports, and the response to a version that it does not support (KIP-511).
func TestDecodeApiVersions(t *testing.T) {
	known := hextest.Bytes(t,
		"00000007", "0000", // correlation ID, no error
		"02", "0012 0000 0003 00", // one key: 18, versions 0-3, no tags
		"00000000", "00", // throttle time, no tags
	)
	resp, used, err := kapi.DecodeApiVersions(known, 3)
	if err != nil || used != 3 || resp.FindApiKey(18).MaxVersion != 3 {
		t.Errorf("got %+v in version %d, %v", resp, used, err)
	}

	fallback := hextest.Bytes(t, "00000007", "0023", "00000001", "0012 0000 0003")
	resp, used, err = kapi.DecodeApiVersions(fallback, 5)
	if err != nil || used != 0 || resp.ErrorCode != 35 || resp.FindApiKey(18).MaxVersion != 3 {
		t.Errorf("got %+v in version %d, %v", resp, used, err)
	}

	if _, _, err := kapi.DecodeApiVersions(known[:5], 3); err == nil {
		t.Error("decoded an incomplete frame")
	}
}

// Removed APIs must be missing.
func TestRanges(t *testing.T) {
	ours := kapi.Ours()
	for key := kafka.Key(4); key <= 7; key++ { // brokers of Kafka 4.0 do not have them
		if r, found := ours[key]; found {
			t.Errorf("key %d has versions %v", key, r)
		}
	}

	for r, want := range map[kapi.Range]string{{Lowest: 4, Highest: 7}: "4-7", {Lowest: 4, Highest: 4}: "4"} {
		if r.String() != want {
			t.Errorf("got %v, want %s", r, want)
		}
	}
}
