package proxy

import (
	"bytes"
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// Clients must see topic names without the prefix, and the address of the
// proxy.
func TestProxyRenames(t *testing.T) {
	b, err := fakebroker.New()
	if err != nil {
		t.Fatal(err)
	}
	defer b.Close()
	b.AddTopic("p-orders", 1)

	p := &Proxy{Prefix: "p-"}
	defer p.Close()
	addr, err := p.Listen(b.Addr().String())
	if err != nil {
		t.Fatal(err)
	}

	conn, err := kapi.Dial(t.Context(), addr.String(), "test")
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()

	resp, err := kapi.Call(conn, &kafka.MetadataRequest{})
	if err != nil {
		t.Fatal(err)
	}
	if resp.FindTopic("orders") == nil || len(resp.Topics) != 1 || resp.Brokers[0].Port != int32(addr.Port) {
		t.Errorf("got %+v, want the topic orders and the port of the proxy", resp)
	}

	again, err := p.Listen(b.Addr().String())
	if err != nil || again.Port != addr.Port {
		t.Errorf("Listen for the same broker again: got %v, %v, want the same address", again, err)
	}
}

func TestTooManyBrokers(t *testing.T) {
	p := &Proxy{}
	defer p.Close()
	for port := range maxBrokers + 1 {
		if _, err := p.Listen(fmt.Sprint("a:", port)); (err == nil) != (port < maxBrokers) {
			t.Fatalf("broker %d: got error %v", port, err)
		}
	}
}

// exchange passes a request and its response through a session, and returns what the
// broker and the client receive.
func exchange(t *testing.T, p *Proxy, req, resp kwire.Message, version int16) (toBroker kwire.Message, toClient []byte) {
	t.Helper()
	s := &session{Proxy: p}

	frame, err := kafka.AppendRequest(nil, 7, "client", req, version)
	if err != nil {
		t.Fatal(err)
	}
	content, err := s.request(frame[4:])
	if err != nil {
		t.Fatal(err)
	}
	if _, toBroker, err = kafka.DecodeRequest(content); err != nil {
		t.Fatal(err)
	}

	if frame, err = kafka.AppendResponse(nil, 7, resp, version); err != nil {
		t.Fatal(err)
	}
	if toClient, err = s.response(slices.Clone(frame[4:])); err != nil {
		t.Fatal(err)
	}

	if _, err := s.response(frame[4:]); err == nil {
		t.Error("no error for a second response to the same request")
	}
	return toBroker, toClient
}

// Names must be changed in subscriptions and ACLs, too, but not those of internal topics.
func TestRename(t *testing.T) {
	p := &Proxy{Prefix: "p-"}
	sub, err := kwire.AppendVersioned(nil, &kafka.ConsumerProtocolSubscription{Topics: []string{"a", "__b"}}, 0)
	if err != nil {
		t.Fatal(err)
	}
	join := kafka.NewJoinGroupRequest()
	join.ProtocolType = "consumer"
	join.Protocols = []kafka.JoinGroupRequestProtocol{{Metadata: sub}, {Metadata: []byte("x")}}
	joined := kafka.NewJoinGroupResponse()
	joined.Members = []kafka.JoinGroupResponseMember{
		{Metadata: bytes.ReplaceAll(sub, []byte("\x00\x01a"), []byte("\x00\x03p-a"))},
	}

	toBroker, toClient := exchange(t, p, join, joined, 9)
	protocols := toBroker.(*kafka.JoinGroupRequest).Protocols
	if got := string(protocols[0].Metadata); !strings.Contains(got, "\x00\x03p-a\x00\x03__b") ||
		string(protocols[1].Metadata) != "x" {
		t.Errorf("the broker gets %q", protocols)
	}
	if !bytes.Contains(toClient, sub) {
		t.Errorf("the client gets %q, want the subscription %q", toClient, sub)
	}

	acls := &kafka.DescribeAclsRequest{
		ResourceTypeFilter: 2,
		ResourceNameFilter: kwire.StringOf("a"),
		PatternTypeFilter:  1,
	}
	toBroker, _ = exchange(t, p, acls, kafka.NewDescribeAclsResponse(), 3)
	if got := toBroker.(*kafka.DescribeAclsRequest).ResourceNameFilter; got.Value != "p-a" {
		t.Errorf("the broker gets the filter %s", got)
	}
}

// Frames without names must not change.
func TestUnchangedFrames(t *testing.T) {
	resp := kafka.NewHeartbeatResponse()
	frame, err := kafka.AppendResponse(nil, 7, resp, 4)
	if err != nil {
		t.Fatal(err)
	}
	if _, toClient := exchange(t, &Proxy{Prefix: "p-"}, kafka.NewHeartbeatRequest(), resp, 4); !bytes.Equal(toClient, frame[4:]) {
		t.Errorf("the client gets %x, want %x", toClient, frame[4:])
	}

	s := &session{Proxy: &Proxy{}}
	if _, err := s.request(frame[4:8]); err == nil {
		t.Error("no error for an incomplete request")
	}
}

// Clients must only see versions that the proxy can change. A client that asks for the
// versions in an unknown version must get them in version 0.
func TestVersions(t *testing.T) {
	b, err := fakebroker.New()
	if err != nil {
		t.Fatal(err)
	}
	defer b.Close()

	p := &Proxy{}
	defer p.Close()
	addr, err := p.Listen(b.Addr().String())
	if err != nil {
		t.Fatal(err)
	}

	conn, err := net.Dial("tcp", addr.String())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()

	frame, err := kafka.AppendRequest(nil, 1, "client", kafka.NewApiVersionsRequest(), 4)
	if err != nil {
		t.Fatal(err)
	}
	frame[7] = 99 // the version
	if _, err := conn.Write(frame); err != nil {
		t.Fatal(err)
	}

	content, err := kwire.ReadFrame(conn, nil, maxFrame)
	if err != nil {
		t.Fatal(err)
	}
	resp, version, err := kapi.DecodeApiVersions(content, 4)
	if err != nil || version != 0 || resp.ErrorCode != kerror.UnsupportedVersion || len(resp.ApiKeys) == 0 {
		t.Errorf("got version %d, %v, %+v", version, err, resp)
	}
}

func TestAdvertisedVersions(t *testing.T) {
	offered := &kafka.ApiVersionsResponse{ApiKeys: []kafka.ApiVersionsResponseApiVersion{
		{ApiKey: 0, MaxVersion: 9},
		{ApiKey: 1, MaxVersion: 12},
		{ApiKey: 17, MaxVersion: 99},
		{ApiKey: 10001, MaxVersion: 2},
	}}

	for prefix, want := range map[string]string{
		"":   " 0:0-9 1:0-12 17:0-1 10001:0-2",
		"p-": " 0:0-9 1:4-12 17:0-1",
	} {
		_, toClient := exchange(t, &Proxy{Prefix: prefix}, kafka.NewApiVersionsRequest(), offered, 2)
		resp, _, err := kapi.DecodeApiVersions(toClient, 2)
		if err != nil {
			t.Fatal(err)
		}

		got := ""
		for _, a := range resp.ApiKeys {
			got += fmt.Sprintf(" %d:%d-%d", a.ApiKey, a.MinVersion, a.MaxVersion)
		}
		if got != want {
			t.Errorf("prefix %q: got%s, want%s", prefix, got, want)
		}
	}
}

// A request must not overtake the reply to a token, or its response would pass as that reply.
func TestRequestWaitsForReplyToToken(t *testing.T) {
	s := &session{Proxy: &Proxy{Prefix: "p-"}, closed: make(chan struct{})}
	s.tokenFollows = make(chan bool, 1)
	s.tokenFollows <- true
	if _, err := s.request([]byte("a token without a reply")); err != nil {
		t.Fatal(err)
	}

	frame, err := kafka.AppendRequest(nil, 7, "client", kafka.NewMetadataRequest(), 12)
	if err != nil {
		t.Fatal(err)
	}
	close(s.closed)
	if content, err := s.request(frame[4:]); !errors.Is(err, net.ErrClosed) {
		t.Errorf("request(Metadata) = %q, %v, want it held until the session is closed", content, err)
	}
}

func TestNoPortForControllers(t *testing.T) {
	resp := kafka.NewDescribeQuorumResponse()
	kwire.Add(&resp.Topics).TopicName = "__cluster_metadata"
	listener := kwire.Add(&kwire.Add(&resp.Nodes).Listeners)
	listener.Name, listener.Host, listener.Port = "CONTROLLER", "127.0.0.1", 9093
	want, err := kafka.AppendResponse(nil, 7, resp, 2)
	if err != nil {
		t.Fatal(err)
	}

	for _, prefix := range []string{"", "p-", "_"} {
		t.Run("prefix="+prefix, func(t *testing.T) {
			p := &Proxy{Prefix: prefix}
			defer p.Close()
			if _, got := exchange(t, p, kafka.NewDescribeQuorumRequest(), resp, 2); !bytes.Equal(got, want[4:]) {
				t.Errorf("the client gets %q, want %q", got, want[4:])
			}
			if len(p.listeners) > 0 {
				t.Errorf("the proxy listens for %v, want no listener", p.listeners)
			}
		})
	}
}

func TestMaxVersionsHidesFeatures(t *testing.T) {
	offered := kafka.NewApiVersionsResponse()
	offered.ApiKeys = []kafka.ApiVersionsResponseApiVersion{
		{ApiKey: 0, MaxVersion: 13},
		{ApiKey: 1, MinVersion: 4, MaxVersion: 17},
		{ApiKey: 26, MaxVersion: 5},
		{ApiKey: 28, MaxVersion: 5},
	}
	for _, name := range []string{"group.version", "transaction.version"} {
		kwire.Add(&offered.FinalizedFeatures).Name = name
	}

	for _, test := range []struct {
		key   kafka.Key
		limit int16
		want  string
	}{
		{kafka.KeyProduce, 99, "[13 17 5 5 group.version transaction.version]"},
		{kafka.KeyProduce, 12, "[12 17 5 5 group.version transaction.version]"},
		{kafka.KeyProduce, 11, "[11 17 5 5 group.version]"},
		{kafka.KeyEndTxn, 4, "[13 17 4 5 group.version]"},
		{kafka.KeyTxnOffsetCommit, 4, "[13 17 5 4 group.version]"},
		{kafka.KeyFetch, 15, "[13 15 5 5 group.version transaction.version]"},
		{kafka.KeyFetch, 3, "[13 5 5 group.version transaction.version]"},
	} {
		t.Run(fmt.Sprintf("%v=%d", test.key, test.limit), func(t *testing.T) {
			p := &Proxy{MaxVersions: map[kafka.Key]int16{test.key: test.limit}}
			_, toClient := exchange(t, p, kafka.NewApiVersionsRequest(), offered, 3)
			resp, _, err := kapi.DecodeApiVersions(toClient, 3)
			if err != nil {
				t.Fatal(err)
			}

			var got []any
			for _, a := range resp.ApiKeys {
				got = append(got, a.MaxVersion)
			}
			for _, feature := range resp.FinalizedFeatures {
				got = append(got, feature.Name)
			}
			if fmt.Sprint(got) != test.want {
				t.Errorf("the client gets %v, want %s", got, test.want)
			}
		})
	}
}
