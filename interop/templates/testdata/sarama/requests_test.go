package sarama

import (
	"errors"
	"reflect"
	"testing"
	"time"
)

func TestTwinsRequireTheSameRelease(t *testing.T) {
	for _, m := range readModel(t, "twins.json") {
		if registered(m, m.Lowest) == nil {
			t.Fatalf("sarama lacks %s; add its API to the list of missing ones", m.Name)
		}
		for version := m.Lowest; version <= m.Highest; version++ {
			byHand := registered(m, version)
			if m.Type != "request" || !byHand.isValidVersion() {
				continue
			}

			want := byHand.requiredVersion()
			switch {
			case !want.IsAtLeast(V2_3_0_0):
				want = V2_3_0_0 // the oldest release that kgen knows
			case m.Name == "ConsumerGroupDescribeRequest" && version == 0:
				want = V3_8_0_0 // sarama also counts 3.7, in which it was unstable
			}
			if got := twin(m, version).requiredVersion(); got != want {
				t.Errorf("%s v%d: requiredVersion() = %v, want %v", m.Name, version, got, want)
			}
		}
	}
}

func TestConstructorChoosesTheVersion(t *testing.T) {
	for release, version := range map[KafkaVersion]int16{V2_1_0_0: 2, V2_7_0_0: 3, V2_8_0_0: 4, V4_4_0_0: 4} {
		want := &OffsetForLeaderEpochRequest{Version: version, ReplicaID: -2}
		if got := NewOffsetForLeaderEpochRequest(release); !reflect.DeepEqual(got, want) {
			t.Errorf("NewOffsetForLeaderEpochRequest(%v) = %+v, want %+v", release, got, want)
		}
	}
}

func TestInvalidVersionsDoNotEncode(t *testing.T) {
	for _, version := range []int16{1, 5} {
		_, err := encode(&OffsetForLeaderEpochRequest{Version: version}, nil)
		if !errors.As(err, new(PacketEncodingError)) {
			t.Errorf("encode of OffsetForLeaderEpochRequest v%d: got %v, want a PacketEncodingError", version, err)
		}
	}
}

func TestResponsesThrottleTheBroker(t *testing.T) {
	var response throttleSupport = &OffsetForLeaderEpochResponse{ThrottleTime: time.Second}
	if got := response.throttleTime(); got != time.Second {
		t.Errorf("throttleTime() = %v, want 1s", got)
	}
}

func TestBrokerCallsMockBroker(t *testing.T) {
	mock := NewMockBroker(t, 1)
	defer mock.Close()
	wantResponse := &ConsumerGroupHeartbeatResponse{Version: 1, MemberEpoch: 7, ErrorCode: ErrNotCoordinatorForConsumer}
	mock.Returns(wantResponse)

	config := NewConfig()
	config.Version = V4_0_0_0
	config.ApiVersionsRequest = false
	broker := NewBroker(mock.Addr())
	must(t, broker.Open(config))
	defer broker.Close()

	response, err := broker.ConsumerGroupHeartbeat(NewConsumerGroupHeartbeatRequest(config.Version))
	if err != nil || !reflect.DeepEqual(response, wantResponse) {
		t.Fatalf("ConsumerGroupHeartbeat = %+v, %v, want %+v", response, err, wantResponse)
	}
	wantRequest := &ConsumerGroupHeartbeatRequest{Version: 1, RebalanceTimeoutMs: -1}
	if got := mock.History()[0].Request; !reflect.DeepEqual(got, wantRequest) {
		t.Errorf("MockBroker received %+v, want %+v", got, wantRequest)
	}
}
