package proxies_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
)

// startGateway returns the address of a gateway with the policy in g.
func startGateway(t *testing.T, g kapi.Gateway, broker string) string {
	return serveGateway(t, &kapi.Server{Lenient: true, Log: func(error) {}}, g, broker)
}

// serveGateway is startGateway with a server of the test's.
func serveGateway(t *testing.T, server *kapi.Server, g kapi.Gateway, broker string) string {
	g.Addrs = []string{broker}
	check(t, server.Forward(g))
	check(t, server.Start("127.0.0.1:0"))
	t.Cleanup(func() { server.Close() })
	return server.Addr().String()
}

func allowPrefix(prefix string) func(context.Context, kreflect.Entity, string) bool {
	return func(_ context.Context, _ kreflect.Entity, name string) bool { return strings.HasPrefix(name, prefix) }
}

func red(context.Context) string { return "red" }

// testTenant checks that tenant red lists only its own topics, and cannot delete another tenant's.
func testTenant(t *testing.T, admin *kapi.Cluster, broker string) {
	for _, topic := range []string{"blue.a", "blue.b", "red.a", "red.b", "white.a"} {
		createTopic(t, admin, topic)
	}
	conn, err := kapi.Dial(t.Context(), startGateway(t, kapi.Gateway{Tenant: red}, broker), "red")
	check(t, err)
	defer conn.Close()

	listed, err := kapi.Call(conn, &kafka.MetadataRequest{})
	check(t, err)
	var topics []string
	for _, topic := range listed.Topics {
		topics = append(topics, topic.Name.Value)
	}
	if slices.Sort(topics); !slices.Equal(topics, []string{"a", "b"}) {
		t.Errorf("the tenant lists %q, want a and b", topics)
	}

	deleted, err := kapi.Do(conn, &kafka.DeleteTopicsRequest{TopicNames: []string{"blue.a"}, TimeoutMs: 60_000})
	if err != nil || deleted.Responses[0].ErrorCode != kerror.UnknownTopicOrPartition {
		t.Errorf("deleting another tenant's topic = %+v, %v, want UNKNOWN_TOPIC_OR_PARTITION", deleted, err)
	}
}
