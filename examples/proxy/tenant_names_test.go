package proxy

import (
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
)

func TestTenantKeepsOtherProtocolsIntact(t *testing.T) {
	testOtherProtocols(t, must(ForTenant("red")), "red.g")
}

func TestTenantMembersKeepTheirProtocol(t *testing.T) {
	testOtherMembers(t, func() *Proxy { return must(ForTenant("red")) })
}

func TestTenantsDoNotShareStar(t *testing.T) {
	b := brokerWith(t, "*", "red.*")
	direct := topicIDs(t, dialThrough(t, &Proxy{}, b))
	red, blue := dialThrough(t, must(ForTenant("red")), b), dialThrough(t, must(ForTenant("blue")), b)

	if got := topicIDs(t, blue); len(got) != 0 {
		t.Errorf("blue lists %v, want no topic", got)
	}
	for _, names := range [][]string{nil, {"*"}} {
		if got := topicIDs(t, red, names...); len(got) != 1 || got["*"] != direct["red.*"] {
			t.Errorf("red asks for %q and gets %v, want * with the ID %v", names, got, direct["red.*"])
		}
	}
}

func TestTenantRenamesStarInEveryAPI(t *testing.T) {
	for key, highest := range allowed {
		versions := kapi.Ours()[key]
		for version := versions.Lowest; version <= min(highest, versions.Highest); version++ {
			_, req, err := kafka.DecodeRequest(must(tenantRequest(fill(must(kafka.NewRequest(key)), version, "*"), version)))
			checkNames(t, must(req, err), version, "red.*")

			own, shared := fill(must(kafka.NewResponse(key)), version, "red.*"), fill(must(kafka.NewResponse(key)), version, "*")
			tenantResponse(own, version)
			checkNames(t, own, version, "*")
			if key == kafka.KeyDescribeTopicPartitions {
				shared.(*kafka.DescribeTopicPartitionsResponse).NextCursor = nil // see TestTenantCursor
			}
			tenantResponse(shared, version)
			checkNames(t, shared, version, "removed")
		}
	}
}

// Parts of subscriptions.
const (
	orders       = "\x00\x00\x00\x01\x00\x06orders"
	owned        = orders + "\x00\x00\x00\x01\x00\x00\x00\x00"
	empty        = "\x00\x00\x00\x00"
	null         = "\xff\xff\xff\xff"
	noGeneration = "\xff\xff\xff\xff"
)

func TestTenantAcceptsSubscriptions(t *testing.T) {
	for name, sent := range map[string]string{
		"Java and franz-go":         "\x00\x03" + orders + null + empty + noGeneration + "\xff\xff",
		"librdkafka":                "\x00\x03" + orders + empty + empty + noGeneration + "\x00\x00",
		"sarama":                    "\x00\x02" + orders + null + empty + noGeneration,
		"kafka-python and aiokafka": "\x00\x00" + orders + empty,
		"kafka-go":                  "\x00\x01" + orders + null,
		"owned partitions":          "\x00\x01" + orders + null + owned,
		"future version":            "\x00\x09" + orders + null + owned + noGeneration + "\xff\xff" + "more",
		"empty":                     "",
	} {
		t.Run(name, func(t *testing.T) {
			req := joinRequest("consumer", sent)
			roundTrip(&session{Proxy: must(ForTenant("red"))}, req, kafka.NewJoinGroupResponse(), 7)
			want := strings.ReplaceAll(sent, "\x06orders", "\x0ared.orders")
			if got := string(req.Protocols[0].Metadata); got != want {
				t.Errorf("the broker gets %q, want %q", got, want)
			}
		})
	}
}

func TestTenantRejectsUnreadableSubscriptions(t *testing.T) {
	for name, sent := range map[string]string{
		"user data of length -2":     "\x00\x01" + orders + "\xff\xff\xff\xfe" + empty,
		"truncated owned partitions": "\x00\x01" + orders + null + "\x00\x00\x00\x01",
		"truncated topics":           "\x00\x00" + orders[:8],
		"negative version":           "\xff\xff" + orders + null,
	} {
		t.Run(name, func(t *testing.T) {
			s := &session{Proxy: must(ForTenant("red"))}
			frame := must(kafka.AppendRequest(nil, 7, "client", joinRequest("consumer", subscription, sent), 5))
			if got, err := s.request(frame[4:]); err == nil {
				t.Errorf("the broker gets %q, want an error", got)
			}
		})
	}
}
