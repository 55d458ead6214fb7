package client_test

import (
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
)

// AskAll must return the response of each broker, and repeat only requests that
// have failed.
func TestAskAllByNode(t *testing.T) {
	var requests atomic.Int32
	c := startTrio(t, func(node int32, s *kapi.Server) {
		kapi.Handle(s, func(_ *Header, _ *kafka.DescribeLogDirsRequest, resp *kafka.DescribeLogDirsResponse) error {
			resp.Results = []kafka.DescribeLogDirsResponseResult{{LogDir: fmt.Sprint("/data", node)}}
			if requests.Add(1) == 2 {
				resp.ErrorCode = kerror.RequestTimedOut
			}
			return nil
		})
	})
	check := func(got map[int32]*kafka.DescribeLogDirsResponse, nodes ...int32) {
		t.Helper()
		if len(got) != len(nodes) {
			t.Errorf("got %d responses, want those of nodes %v", len(got), nodes)
		}
		for _, node := range nodes {
			if r := got[node]; r == nil || len(r.Results) != 1 || r.Results[0].LogDir != fmt.Sprint("/data", node) {
				t.Errorf("node %d: got %+v", node, r)
			}
		}
	}

	got, err := kapi.AskAll(t.Context(), c.Cluster, kafka.NewDescribeLogDirsRequest())
	check(got, 1, 2, 3)
	if err != nil || requests.Load() != 4 {
		t.Errorf("got error %v after %d requests, want none after 4", err, requests.Load())
	}

	c.nodes[1].Close()
	got, err = kapi.AskAll(t.Context(), c.Cluster, kafka.NewDescribeLogDirsRequest())
	check(got, 1, 3)
	if err == nil || !strings.Contains(err.Error(), "broker 2: ") {
		t.Errorf("broker 2 is down: got error %v, want one that contains its node ID", err)
	}
}

// A response with an error code must be returned together with the error.
func TestAskAllErrorCode(t *testing.T) {
	c := startTrio(t, func(node int32, s *kapi.Server) {
		kapi.Handle(s, func(*kafka.RequestHeader, *kafka.DescribeLogDirsRequest, *kafka.DescribeLogDirsResponse) error {
			if node == 3 {
				return kerror.ClusterAuthorizationFailed.Err()
			}
			return nil
		})
	})

	got, err := kapi.AskAll(t.Context(), c.Cluster, kafka.NewDescribeLogDirsRequest())
	if len(got) != 3 || got[3].ErrorCode != kerror.ClusterAuthorizationFailed ||
		!errors.Is(err, kerror.ClusterAuthorizationFailed.Err()) {
		t.Errorf("got %v, %v, want CLUSTER_AUTHORIZATION_FAILED from node 3", got, err)
	}

	joined, err := kapi.Ask(t.Context(), c.Cluster, kafka.NewDescribeLogDirsRequest())
	if !errors.Is(err, kerror.ClusterAuthorizationFailed.Err()) ||
		joined.ErrorCode != kerror.ClusterAuthorizationFailed {
		t.Errorf("Ask: got %+v, %v, want CLUSTER_AUTHORIZATION_FAILED", joined, err)
	}
}

// A test server without Metadata must count as the only broker.
func TestAskAllWithoutMetadata(t *testing.T) {
	var s kapi.Server
	kapi.Handle(&s, func(_ *kafka.RequestHeader, _ *kafka.ListGroupsRequest, resp *kafka.ListGroupsResponse) error {
		resp.Groups = []kafka.ListGroupsResponseListedGroup{{GroupId: "g"}}
		return nil
	})
	c := Start(t, &s)

	if resp, err := kapi.Ask(t.Context(), c, kafka.NewListGroupsRequest()); err != nil || len(resp.Groups) != 1 {
		t.Errorf("got %+v, %v, want a group", resp, err)
	}

	s.Close()
	for range 2 { // with the old connection, and without one
		if _, err := kapi.Ask(t.Context(), c, kafka.NewListGroupsRequest()); err == nil {
			t.Error("got a response from a closed server")
		}
	}
}

// If several node IDs share an address, Ask must not return its groups twice.
func TestAskAllSharedAddress(t *testing.T) {
	var first, second kapi.Server
	kapi.Handle(&first, func(_ *kafka.RequestHeader, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		for i, s := range []*kapi.Server{&first, &second, &second} {
			resp.Brokers = append(resp.Brokers, kafka.MetadataResponseBroker{
				NodeId: int32(i),
				Host:   "127.0.0.1",
				Port:   int32(s.Addr().Port),
			})
		}
		return nil
	})
	for name, s := range map[string]*kapi.Server{"a": &first, "b": &second} {
		kapi.Handle(s, func(_ *kafka.RequestHeader, _ *kafka.ListGroupsRequest, resp *kafka.ListGroupsResponse) error {
			resp.Groups = []kafka.ListGroupsResponseListedGroup{{GroupId: name}}
			return nil
		})
	}

	Launch(t, &second)

	resp, err := kapi.Ask(t.Context(), Start(t, &first), kafka.NewListGroupsRequest())
	if err != nil || len(resp.Groups) != 2 {
		t.Errorf("got %+v, %v, want the groups a and b", resp, err)
	}
}

func TestAskAllReportsUnknownNodeAsMinusOne(t *testing.T) {
	n := new(network) // without Metadata
	on(n, func(int32, *kafka.ListGroupsRequest, *kafka.ListGroupsResponse) error { return nil })

	all := Must(kapi.AskAll(t.Context(), n.connect(t, 0), kafka.NewListGroupsRequest()))
	if len(all) != 1 || all[-1] == nil {
		t.Errorf("got %v, want one response under node ID -1", all)
	}
}
