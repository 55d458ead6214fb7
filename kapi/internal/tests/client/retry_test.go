package client_test

import (
	"encoding/json"
	"errors"
	"io"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// Only the part for the unreachable coordinator may be retried.
func TestLostChangeIsNotResent(t *testing.T) {
	n := newNetwork()
	var lost atomic.Int32
	on(n, func(_ int32, req *kafka.DeleteGroupsRequest, _ *kafka.DeleteGroupsResponse) error {
		if !slices.Contains(req.GroupsNames, "g0") {
			return nil
		}
		lost.Add(1)
		n.shift.Store(1)
		return ErrHangUp
	})
	n.down[1].Store(true)

	resp, err := kapi.Ask(t.Context(), n.connect(t, 0), &kafka.DeleteGroupsRequest{GroupsNames: []string{"g0", "g1", "g3"}})

	WantError(t, err, io.EOF)
	WantLog(t, resp, `{Results: [{GroupId: "g0", ErrorCode: NETWORK_EXCEPTION}, {GroupId: "g1"}, {GroupId: "g3", ErrorCode: NETWORK_EXCEPTION}]}`)
	if lost.Load() != 1 {
		t.Errorf("g0 was deleted %d times", lost.Load())
	}
}

// All coordinators move after the first deletion, even within one request.
func TestSplitChangeFollowsItsItemsAndMakesEachOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := newNetwork()
		var mu sync.Mutex
		deletions := map[string]int{}
		on(n, func(node int32, _ *kafka.DeleteGroupsRequest, resp *kafka.DeleteGroupsResponse) error {
			mu.Lock()
			defer mu.Unlock()
			for i, result := range resp.Results {
				if n.coordinator(result.GroupId) != node {
					resp.Results[i].ErrorCode = kerror.NotCoordinator
					continue
				}
				deletions[result.GroupId]++
				n.shift.Store(1)
			}
			return nil
		})

		resp, err := kapi.Ask(t.Context(), n.connect(t, 0), &kafka.DeleteGroupsRequest{GroupsNames: []string{"g0", "g1", "g3", "g4"}})

		WantError(t, err, nil)
		WantLog(t, resp, `{Results: [{GroupId: "g0"}, {GroupId: "g1"}, {GroupId: "g3"}, {GroupId: "g4"}]}`)
		if diff := cmp.Diff(map[string]int{"g0": 1, "g1": 1, "g3": 1, "g4": 1}, deletions); diff != "" {
			t.Errorf("deletions by group (-want +got):\n%s", diff)
		}
	})
}

// The first three requests for partition 0 fail. Its broker also leads partition 3, but not partition 1.
func TestSplitReadOutlastsFailuresOfOnePart(t *testing.T) {
	timedOut, moved := kerror.RequestTimedOut.Err(), kerror.NotLeaderOrFollower.Err()
	for name, failures := range map[string][3]error{
		"hangUps":  {ErrHangUp, ErrHangUp, ErrHangUp},
		"timeouts": {timedOut, timedOut, timedOut},
		"mixed":    {ErrHangUp, moved, timedOut},
	} {
		RunInBubble(t, name, func(t *testing.T) {
			n := newNetwork()
			var attempts atomic.Int32
			on(n, func(_ int32, _ *kafka.ListOffsetsRequest, resp *kafka.ListOffsetsResponse) error {
				results := resp.Topics[0].Partitions
				if results[0].PartitionIndex == 0 && attempts.Add(1) <= 3 {
					return failures[attempts.Load()-1]
				}
				for i := range results {
					results[i].Offset = 10 + int64(results[i].PartitionIndex)
				}
				return nil
			})
			req := &kafka.ListOffsetsRequest{Topics: []kafka.ListOffsetsRequestTopic{{Name: "t"}}}
			for _, p := range []int32{0, 1, 3} {
				kwire.Add(&req.Topics[0].Partitions).PartitionIndex = p
			}

			resp, err := kapi.Ask(t.Context(), n.connect(t, 0), req)

			WantError(t, err, nil)
			WantLog(t, resp, `{Topics: [{Name: "t", Partitions: [{Offset: 10}, {PartitionIndex: 1, Offset: 11}, {PartitionIndex: 3, Offset: 13}]}]}`)
		})
	}
}

func TestWhichResponsesAreRetried(t *testing.T) {
	for _, test := range []struct {
		api, response string
		retried       bool
	}{
		{"Metadata", `{"Topics": [{"Partitions": [{"ErrorCode": LEADER_NOT_AVAILABLE}]}]}`, true},
		{"Metadata", `{"Topics": [{"ErrorCode": LEADER_NOT_AVAILABLE}]}`, true}, // being created
		{"DescribeTopicPartitions", `{"Topics": [{"Partitions": [{"ErrorCode": LEADER_NOT_AVAILABLE}]}]}`, false},
		{"DescribeLogDirs", `{"Results": [{}, {"ErrorCode": KAFKA_STORAGE_ERROR}]}`, false},
		{
			"ElectLeaders",
			`{"ReplicaElectionResults": [{"PartitionResult": [{"ErrorCode": PREFERRED_LEADER_NOT_AVAILABLE}]}]}`,
			true,
		},
		{
			"ElectLeaders",
			`{"ReplicaElectionResults": [{"PartitionResult": [{"ErrorCode": PREFERRED_LEADER_NOT_AVAILABLE}, {}]}]}`,
			false,
		},
		{
			"ElectLeaders",
			`{"ReplicaElectionResults": [{"PartitionResult": [{"ErrorCode": ELECTION_NOT_NEEDED}]}]}`,
			false,
		},
		{"ElectLeaders", `{"ErrorCode": NOT_CONTROLLER}`, true},
		{"DescribeClientQuotas", `{"ErrorCode": REQUEST_TIMED_OUT}`, true},
		{"DeleteAcls", `{"FilterResults": [{"ErrorCode": REQUEST_TIMED_OUT}]}`, false},
		{"DeleteAcls", `{"FilterResults": [{"ErrorCode": NOT_CONTROLLER}, {"ErrorCode": NOT_CONTROLLER}]}`, true},
		{"DeleteAcls", `{"FilterResults": [{"ErrorCode": NOT_CONTROLLER}, {"ErrorCode": REQUEST_TIMED_OUT}]}`, false},
		{"DeleteAcls", `{"FilterResults": [{"ErrorCode": NOT_CONTROLLER}, {}]}`, false},
		{"DeleteAcls", `{"FilterResults": [{"ErrorCode": NOT_CONTROLLER}, {"ErrorCode": -1}]}`, false},
		{"CreateAcls", `{"Results": [{"ErrorCode": REQUEST_TIMED_OUT}]}`, true},
		{"OffsetDelete", `{"Topics": [{"Partitions": [{"ErrorCode": KAFKA_STORAGE_ERROR}]}]}`, false},
		{"OffsetCommit", `{"Topics": [{"Partitions": [{}, {"ErrorCode": REQUEST_TIMED_OUT}]}]}`, true},
		{"OffsetCommit", `{"Topics": [{"Partitions": [{"ErrorCode": NOT_COORDINATOR}]}]}`, true},
		{"OffsetForLeaderEpoch", `{"Topics": [{"Partitions": [{"ErrorCode": FENCED_LEADER_EPOCH}]}]}`, false},
		{"ListOffsets", `{"Topics": [{"Partitions": [{"ErrorCode": UNKNOWN_TOPIC_OR_PARTITION}]}]}`, true},
	} {
		text := test.response
		for code := range kerror.Code(100) {
			text = strings.ReplaceAll(text, " "+code.String(), strconv.Itoa(int(code)))
		}

		req := kafka.NewMessage(test.api + "Request")
		n := newNetwork()
		var requests atomic.Int32
		for i := range n.brokers {
			if i > 0 && test.api != "Metadata" { // all brokers have that API, so a retry moves on
				break
			}
			HandleAny(&n.brokers[i], req, func(_ *Header, _, resp kwire.Message) error {
				if requests.Add(1) == 1 {
					WantError(t, json.Unmarshal([]byte(text), resp), nil)
				}
				return nil
			})
		}

		_, err := AskAny(t.Context(), n.connect(t, 0), req)
		if (requests.Load() > 1) != test.retried || (err == nil) != test.retried {
			t.Errorf("%+v: got error %v after %d requests", test, err, requests.Load())
		}
	}
}

// Each broker times a client's telemetry by itself, so another one would accept an early request.
func TestEarlyTelemetryIsNotResent(t *testing.T) {
	t.Run("push", func(t *testing.T) { testTooEarly(t, kafka.NewPushTelemetryRequest()) })
	t.Run("subscriptions", func(t *testing.T) { testTooEarly(t, kafka.NewGetTelemetrySubscriptionsRequest()) })
}

func testTooEarly[R kwire.Message](t *testing.T, req kapi.Request[R]) {
	n := newNetwork()
	var requests atomic.Int32
	for i := range n.brokers {
		HandleAny(&n.brokers[i], req, func(_ *Header, _, _ kwire.Message) error {
			if requests.Add(1) == 1 {
				return kerror.ThrottlingQuotaExceeded.Err()
			}
			return nil
		})
	}

	_, err := kapi.Ask(t.Context(), n.connect(t, 0), req)

	WantError(t, err, kerror.ThrottlingQuotaExceeded.Err())
	if requests.Load() != 1 {
		t.Errorf("the brokers got %d requests, want 1", requests.Load())
	}
}

func TestRejectedReadIsResentOnlyAFewTimes(t *testing.T) {
	n := newNetwork()
	n.onLookup = func() error { return ErrHangUp }
	_, err := kapi.Ask(t.Context(), n.connect(t, 0), Heartbeat)
	if !errors.Is(err, io.EOF) || strings.Contains(err.Error(), "SASL") || n.lookups.Load() != 4 {
		t.Errorf("got error %v after %d lookups, want a plain EOF after 4", err, n.lookups.Load())
	}
}

func TestControllerListenerIsNamed(t *testing.T) {
	var s kapi.Server
	kapi.Handle(&s, func(*Header, *kafka.BrokerRegistrationRequest, *kafka.BrokerRegistrationResponse) error {
		return nil
	})
	WantErrorText(t, ErrOf(kapi.Ask(t.Context(), Start(t, &s), create)), "is a KRaft controller")
}

func TestOversizedFirstRequestIsExplained(t *testing.T) {
	n := newNetwork()
	n.brokers[0].MaxFrame = 1 << 10
	on(n, func(int32, *kafka.SaslHandshakeRequest, *kafka.SaslHandshakeResponse) error { return nil })
	on(n, func(int32, *kafka.PushTelemetryRequest, *kafka.PushTelemetryResponse) error { return nil })

	_, err := kapi.Ask(t.Context(), n.connect(t, 0), &kafka.PushTelemetryRequest{Metrics: make([]byte, 2<<20)})
	WantErrorText(t, err, "size limit")
}

// Programs that come from other clients list each topic in both fields.
func TestTopicInBothFieldsIsDeletedOnce(t *testing.T) {
	n := newNetwork()
	var received []string
	on(n, func(_ int32, req *kafka.DeleteTopicsRequest, resp *kafka.DeleteTopicsResponse) error {
		if received == nil {
			resp.Responses[1].ErrorCode = kerror.ThrottlingQuotaExceeded
		}
		for _, topic := range req.Topics {
			received = append(received, topic.Name.Value)
		}
		return nil
	})
	c := n.connect(t, 0)
	c.Limits = kapi.Versions{kafka.KeyDeleteTopics: {Highest: 5}}

	Must(kapi.Ask(t.Context(), c, &kafka.DeleteTopicsRequest{
		TopicNames: []string{"a", "b"},
		Topics: []kafka.DeleteTopicsRequestDeleteTopicState{
			{Name: kwire.StringOf("a")},
			{Name: kwire.StringOf("b")},
		},
	}))

	if want := []string{"a", "b", "b"}; !slices.Equal(received, want) {
		t.Errorf("the broker got %q, want %q", received, want)
	}
}

func TestLostFetchIsResent(t *testing.T) {
	n, hangUp := newNetwork(), failOnce(1)
	on(n, func(int32, *kafka.FetchRequest, *kafka.FetchResponse) error { return hangUp() })
	WantError(t, ErrOf(n.connect(t, 0).Reader("t", 0).Fetch(t.Context(), 0)), nil)
}

func TestOnlyHarmlessChangesAreRepeated(t *testing.T) {
	const configs, reassign = "IncrementalAlterConfigs", "AlterPartitionReassignments"
	for _, test := range []struct {
		api, request string
		requests     int32
	}{
		{"OffsetCommit", `{"Topics": [{"Name": "t", "Partitions": [{}]}]}`, 2},
		{"DeleteGroups", `{"GroupsNames": ["g0"]}`, 1},
		{"DeleteRecords", `{"Topics": [{"Name": "t", "Partitions": [{"Offset": 5}]}]}`, 2},
		{"CreateDelegationToken", `{}`, 1},
		{configs, `{"Resources": [{"ResourceName": "t", "Configs": [{"ConfigOperation": 0}]}]}`, 2},
		{configs, `{"Resources": [{"ResourceName": "t", "Configs": [{"ConfigOperation": 2}, {}]}]}`, 1},
		{reassign, `{"Topics": [{"Partitions": [{"Replicas": [1]}]}]}`, 2},
		{reassign, `{"Topics": [{"Partitions": [{"Replicas": null}]}]}`, 1},
		{"AlterUserScramCredentials", `{"Upsertions": [{"Name": "u"}]}`, 2},
		{"AlterUserScramCredentials", `{"Deletions": [{"Name": "u"}]}`, 1},
	} {
		req := kafka.NewMessage(test.api + "Request")
		WantError(t, json.Unmarshal([]byte(test.request), req), nil)

		n := newNetwork()
		var requests atomic.Int32
		HandleAny(&n.brokers[0], req, func(*Header, kwire.Message, kwire.Message) error {
			if requests.Add(1) == 1 {
				return kerror.RequestTimedOut.Err()
			}
			return nil
		})

		_, err := AskAny(t.Context(), n.connect(t, 0), req)
		if requests.Load() != test.requests || (err == nil) != (test.requests == 2) {
			t.Errorf("%+v: got error %v after %d requests", test, err, requests.Load())
		}
	}
}
