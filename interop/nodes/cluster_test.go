// Package nodes_test has franz-go write to a cluster of several kapi.Servers, with and without
// transactions. The handlers ignore sequence numbers, and so rely on the servers to drop resent batches.
package nodes_test

import (
	"context"
	"net"
	"sync"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

const topicName = "orders"

var topicID = kwire.UUID{1}

// A cluster has one partition, whose log all nodes share. Node 0 coordinates transactions.
type cluster struct {
	nodes [3]kapi.Server

	mu          sync.Mutex // the Lock of every node
	leader      int
	log         records.Log
	visible     []string // the values that a consumer of committed records would get
	stored      int      // batches from producers
	injected    kerror.Code
	coordinator coordinator
}

type connKey struct{}

// startCluster starts nodes that raise a producer's epoch after each transaction if bumpsEpochs is set (KIP-890).
func startCluster(t *testing.T, bumpsEpochs bool) *cluster {
	c := &cluster{coordinator: coordinator{bumpsEpochs: bumpsEpochs, epoch: -1}}
	c.mu.Lock()
	defer c.mu.Unlock()

	for id := range c.nodes {
		s := &c.nodes[id]
		s.Lock, s.Log = &c.mu, func(error) {}
		s.TopicIDs = true
		s.ConnContext = func(ctx context.Context, conn net.Conn) context.Context {
			return context.WithValue(ctx, connKey{}, conn)
		}

		kapi.Handle(s, c.apiVersions)
		kapi.Handle(s, c.metadata)
		kapi.Handle(s, c.findCoordinator)
		kapi.HandleContext(s, c.initProducerID)
		kapi.Handle(s, func(*kapi.RequestHeader, *kafka.AddPartitionsToTxnRequest, *kafka.AddPartitionsToTxnResponse) error {
			return nil
		})
		kapi.Handle(s, c.endTxn)
		kapi.HandleContext(s, func(ctx context.Context, _ *kapi.RequestHeader, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
			if id != c.leader {
				return kerror.NotLeaderOrFollower.Err()
			}
			return c.produce(ctx, req.TopicData[0].PartitionData[0].Records, &resp.Responses[0].PartitionResponses[0])
		})

		if err := s.Start("127.0.0.1:0"); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { s.Close() })
	}
	return c
}

// loseResponse closes the connection of the running request.
func loseResponse(ctx context.Context) { ctx.Value(connKey{}).(net.Conn).Close() }

func (c *cluster) apiVersions(_ *kapi.RequestHeader, _ *kafka.ApiVersionsRequest, resp *kafka.ApiVersionsResponse) error {
	for key, versions := range kapi.Ours() {
		api := kwire.Add(&resp.ApiKeys)
		api.ApiKey, api.MinVersion, api.MaxVersion = int16(key), versions.Lowest, versions.Highest
	}
	if c.coordinator.bumpsEpochs {
		feature := kwire.Add(&resp.FinalizedFeatures)
		feature.Name, feature.MinVersionLevel, feature.MaxVersionLevel = "transaction.version", 2, 2
		resp.FinalizedFeaturesEpoch = 1
	}
	return nil
}

func (c *cluster) metadata(_ *kapi.RequestHeader, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
	for id := range c.nodes {
		broker := kwire.Add(&resp.Brokers)
		broker.NodeId, broker.Host, broker.Port = int32(id), "127.0.0.1", int32(c.nodes[id].Addr().Port)
	}
	for i := range resp.Topics {
		topic := &resp.Topics[i]
		topic.Name, topic.TopicId = kwire.StringOf(topicName), topicID
		kwire.Add(&topic.Partitions).LeaderId = int32(c.leader)
	}
	return nil
}

func (c *cluster) findCoordinator(_ *kapi.RequestHeader, _ *kafka.FindCoordinatorRequest, resp *kafka.FindCoordinatorResponse) error {
	found := &resp.Coordinators[0]
	found.NodeId, found.Host, found.Port = 0, "127.0.0.1", int32(c.nodes[0].Addr().Port)
	return nil
}

// produce loses every third response. After every other such loss, and once in between, the next node takes over.
func (c *cluster) produce(ctx context.Context, data []byte, result *kafka.ProduceResponsePartitionProduceResponse) error {
	batch, _, err := records.ReadBatch(data, nil)
	if err != nil {
		return err
	}
	isTransactional := batch.Attributes&records.Transactional != 0
	if isTransactional && batch.ProducerEpoch < c.coordinator.epoch {
		return kerror.InvalidProducerEpoch.Err()
	}
	if code := c.injected; code != kerror.None {
		c.injected = kerror.None
		return code.Err()
	}

	values := &c.visible
	if isTransactional {
		values = &c.coordinator.pending
	}
	for record, err := range batch.Records() {
		if err != nil {
			return err
		}
		*values = append(*values, string(record.Value))
	}
	if result.BaseOffset, err = c.log.Append(data); err != nil {
		return err
	}

	c.stored++
	if c.stored%3 == 0 {
		loseResponse(ctx)
	}
	if c.stored%6 == 0 || c.stored%6 == 4 {
		return c.moveLeader()
	}
	return nil
}

func (c *cluster) moveLeader() error {
	c.leader = (c.leader + 1) % len(c.nodes)
	for rest := c.log.From(0, 1<<30); len(rest) > 0; {
		batch, next, err := records.ReadBatch(rest, nil)
		if err != nil {
			return err
		}
		c.nodes[c.leader].Restore(topicName, topicID, 0, batch.BaseOffset, rest[:len(rest)-len(next)])
		rest = next
	}
	return nil
}
