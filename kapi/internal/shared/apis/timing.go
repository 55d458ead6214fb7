package apis

import (
	"reflect"
	"time"

	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
)

// DefaultTimeout is how long a client waits for a response, unless the program says otherwise.
const DefaultTimeout = 30 * time.Second

// A Lane is a class of requests with its own share of a broker's connections.
type Lane uint8

const (
	DefaultLane Lane = iota
	ProduceLane      // the broker holds a request until the replicas have it
	FetchLane        // the broker may hold a request for a bounded time
	SharedLane       // limits only the dials for Cluster.Broker and Cluster.Any

	// This lane has no limit. Its requests, JoinGroup and SyncGroup, wait for each other, so any limit
	// could deadlock. The price is that each of their calls that gives up can leave a dial running.
	RebalanceLane

	NumLanes
	NumPooledLanes = 3 // those that have a limit and return their connections
)

// A Quota is a kind of traffic that brokers throttle separately.
type Quota uint8

const (
	RequestQuota Quota = iota
	ProduceQuota
	FetchQuota
	MutationQuota // of the controller (KIP-599)
	NoQuota       // is never throttled
	NumQuotas
)

func fetchWait(req reflect.Value) time.Duration { return Milliseconds(req.FieldByName("MaxWaitMs")) }

// joinGroupWait allows for a whole rebalance, which the session timeout bounds in
// version 0.
func joinGroupWait(req reflect.Value) time.Duration {
	const slack = 5 * time.Second
	rebalance, session := req.FieldByName("RebalanceTimeoutMs"), req.FieldByName("SessionTimeoutMs")
	return max(Milliseconds(rebalance), Milliseconds(session)) + slack
}

// Milliseconds returns the duration in a field, or 0 if that is missing or negative.
func Milliseconds(v reflect.Value) time.Duration {
	return time.Duration(max(0, byname.Int(v))) * time.Millisecond
}
