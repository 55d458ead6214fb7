package ports

import (
	"errors"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// allButNode2 moves each broker but one to a gateway.
func allButNode2(a Address) error {
	if a.nodeID() == 2 {
		return errors.New("no port")
	}
	*a.Host, *a.Port = "gateway", 9100+a.nodeID()
	return nil
}

func TestReplace(t *testing.T) {
	type (
		brokers      = []kafka.DescribeClusterResponseBroker
		coordinators = []kafka.FindCoordinatorResponseCoordinator
		endpoints    = []kafka.FetchResponseNodeEndpoint
	)
	for name, test := range map[string]struct {
		resp, want kwire.Message
		wantsErr   bool
	}{
		"a broker is left": {
			resp: &kafka.DescribeClusterResponse{Brokers: brokers{{BrokerId: 2, Host: "b", Port: 1}, {BrokerId: 1, Host: "a", Port: 1}}},
			want: &kafka.DescribeClusterResponse{Brokers: brokers{{BrokerId: 1, Host: "gateway", Port: 9101}}},
		},
		"none is left": {
			resp:     &kafka.DescribeClusterResponse{Brokers: brokers{{BrokerId: 2, Host: "b", Port: 1}}},
			want:     &kafka.DescribeClusterResponse{Brokers: brokers{}},
			wantsErr: true,
		},
		"an offline leader": {
			resp: &kafka.FetchResponse{NodeEndpoints: endpoints{{NodeId: 2, Host: "b", Port: 1}}},
			want: &kafka.FetchResponse{NodeEndpoints: endpoints{}},
		},
		"an offline coordinator": {
			resp: &kafka.FindCoordinatorResponse{Coordinators: coordinators{{NodeId: 2, Host: "b", Port: 1}}},
			want: &kafka.FindCoordinatorResponse{Coordinators: coordinators{{NodeId: -1, Port: -1, ErrorCode: kerror.CoordinatorNotAvailable}}},
		},
		"unknown coordinators": {
			resp: &kafka.FindCoordinatorResponse{Coordinators: coordinators{{Host: "a"}, {Port: 1}}},
			want: &kafka.FindCoordinatorResponse{Coordinators: coordinators{{Host: "a"}, {Port: 1}}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			err := replaceAddresses(test.resp, allButNode2)

			if !kreflect.Equal(test.resp, test.want, test.want.Info().Highest) || (err != nil) != test.wantsErr {
				t.Errorf("got %v and the error %v, want %v", kreflect.Log(test.resp), err, kreflect.Log(test.want))
			}
		})
	}
}
