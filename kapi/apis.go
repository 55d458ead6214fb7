package kapi

import "github.com/kgen-go/kgen/gen/kafka"

// A Target is the kind of broker that a request must be sent to.
type Target uint8

// The targets of requests.
const (
	// AnyBroker means that all brokers can answer the request.
	AnyBroker Target = iota
	// Controller is the active controller. In KRaft mode, brokers forward
	// requests to it, so a client may also send them to any broker.
	Controller
	// GroupCoordinator is the coordinator of the group in the request.
	// FindCoordinator returns it.
	GroupCoordinator
	// TransactionCoordinator is the coordinator of the transactional id in the
	// request. Without such an id, any broker can answer an InitProducerId
	// request.
	TransactionCoordinator
	// ShareCoordinator is the coordinator of a partition in a share group.
	ShareCoordinator
	// PartitionLeader is the leader of the partitions in the request. If they
	// have several leaders, split the request.
	PartitionLeader
	// ParticularBroker means that each broker gives its own answer, for example
	// about its log directories. Ask the one that you want to know about, or all
	// of them with [AskAll].
	ParticularBroker
)

var targetNames = [...]string{
	"any broker", "controller", "group coordinator", "transaction coordinator", "share coordinator", "partition leader", "particular broker",
}

// String returns a short description, such as "partition leader".
func (t Target) String() string {
	if int(t) < len(targetNames) {
		return targetNames[t]
	}
	return "unknown target"
}

// Route returns the kind of broker that Kafka's own clients and brokers send a
// request to. For APIs that this package does not know, it returns [AnyBroker].
//
// DescribeConfigs, AlterConfigs and IncrementalAlterConfigs are an exception:
// Route returns AnyBroker, but requests for the configuration of a broker must
// be sent to this broker.
func Route(key kafka.Key) Target { return routes[key] }

// routes contains all APIs. The tests in conformance/routes compare it with
// Kafka's own clients and brokers.
var routes = map[kafka.Key]Target{
	kafka.KeyProduce:              PartitionLeader,
	kafka.KeyFetch:                PartitionLeader,
	kafka.KeyListOffsets:          PartitionLeader,
	kafka.KeyOffsetForLeaderEpoch: PartitionLeader,
	kafka.KeyDeleteRecords:        PartitionLeader,
	kafka.KeyDescribeProducers:    PartitionLeader,
	kafka.KeyShareFetch:           PartitionLeader,
	kafka.KeyShareAcknowledge:     PartitionLeader,
	kafka.KeyFetchSnapshot:        PartitionLeader,
	kafka.KeyWriteTxnMarkers:      PartitionLeader,

	kafka.KeyOffsetCommit:                          GroupCoordinator,
	kafka.KeyOffsetFetch:                           GroupCoordinator,
	kafka.KeyOffsetDelete:                          GroupCoordinator,
	kafka.KeyJoinGroup:                             GroupCoordinator,
	kafka.KeySyncGroup:                             GroupCoordinator,
	kafka.KeyHeartbeat:                             GroupCoordinator,
	kafka.KeyLeaveGroup:                            GroupCoordinator,
	kafka.KeyDescribeGroups:                        GroupCoordinator,
	kafka.KeyDeleteGroups:                          GroupCoordinator,
	kafka.KeyTxnOffsetCommit:                       GroupCoordinator,
	kafka.KeyConsumerGroupHeartbeat:                GroupCoordinator,
	kafka.KeyConsumerGroupDescribe:                 GroupCoordinator,
	kafka.KeyShareGroupHeartbeat:                   GroupCoordinator,
	kafka.KeyShareGroupDescribe:                    GroupCoordinator,
	kafka.KeyStreamsGroupHeartbeat:                 GroupCoordinator,
	kafka.KeyStreamsGroupDescribe:                  GroupCoordinator,
	kafka.KeyDescribeShareGroupOffsets:             GroupCoordinator,
	kafka.KeyAlterShareGroupOffsets:                GroupCoordinator,
	kafka.KeyDeleteShareGroupOffsets:               GroupCoordinator,
	kafka.KeyStreamsGroupTopologyDescriptionUpdate: GroupCoordinator,

	kafka.KeyInitProducerId:       TransactionCoordinator,
	kafka.KeyAddPartitionsToTxn:   TransactionCoordinator,
	kafka.KeyAddOffsetsToTxn:      TransactionCoordinator,
	kafka.KeyEndTxn:               TransactionCoordinator,
	kafka.KeyDescribeTransactions: TransactionCoordinator,

	kafka.KeyInitializeShareGroupState:  ShareCoordinator,
	kafka.KeyReadShareGroupState:        ShareCoordinator,
	kafka.KeyReadShareGroupStateSummary: ShareCoordinator,
	kafka.KeyWriteShareGroupState:       ShareCoordinator,
	kafka.KeyDeleteShareGroupState:      ShareCoordinator,

	kafka.KeyCreateTopics:                Controller,
	kafka.KeyDeleteTopics:                Controller,
	kafka.KeyCreatePartitions:            Controller,
	kafka.KeyElectLeaders:                Controller,
	kafka.KeyAlterPartitionReassignments: Controller,
	kafka.KeyListPartitionReassignments:  Controller,
	kafka.KeyAlterUserScramCredentials:   Controller,
	kafka.KeyUpdateFeatures:              Controller,
	kafka.KeyAlterPartition:              Controller,
	kafka.KeyAllocateProducerIds:         Controller,
	kafka.KeyBrokerRegistration:          Controller,
	kafka.KeyBrokerHeartbeat:             Controller,
	kafka.KeyControllerRegistration:      Controller,
	kafka.KeyAssignReplicasToDirs:        Controller,
	kafka.KeyUpdateRaftVoter:             Controller,
	kafka.KeyEnvelope:                    Controller,

	// Each broker only knows its own groups, transactions, directories and clients.
	kafka.KeyListGroups:          ParticularBroker,
	kafka.KeyListTransactions:    ParticularBroker,
	kafka.KeyDescribeLogDirs:     ParticularBroker,
	kafka.KeyAlterReplicaLogDirs: ParticularBroker,
	kafka.KeyPushTelemetry:       ParticularBroker,
	kafka.KeySaslHandshake:       ParticularBroker,
	kafka.KeySaslAuthenticate:    ParticularBroker,
	kafka.KeyApiVersions:         ParticularBroker,
	kafka.KeyVote:                ParticularBroker,
	kafka.KeyBeginQuorumEpoch:    ParticularBroker,
	kafka.KeyEndQuorumEpoch:      ParticularBroker,

	// Every broker answers these, or forwards them to the controller.
	kafka.KeyMetadata:                     AnyBroker,
	kafka.KeyFindCoordinator:              AnyBroker,
	kafka.KeyDescribeAcls:                 AnyBroker,
	kafka.KeyCreateAcls:                   AnyBroker,
	kafka.KeyDeleteAcls:                   AnyBroker,
	kafka.KeyDescribeConfigs:              AnyBroker,
	kafka.KeyAlterConfigs:                 AnyBroker,
	kafka.KeyIncrementalAlterConfigs:      AnyBroker,
	kafka.KeyListConfigResources:          AnyBroker,
	kafka.KeyDescribeCluster:              AnyBroker,
	kafka.KeyDescribeTopicPartitions:      AnyBroker,
	kafka.KeyDescribeClientQuotas:         AnyBroker,
	kafka.KeyAlterClientQuotas:            AnyBroker,
	kafka.KeyDescribeUserScramCredentials: AnyBroker,
	kafka.KeyCreateDelegationToken:        AnyBroker,
	kafka.KeyRenewDelegationToken:         AnyBroker,
	kafka.KeyExpireDelegationToken:        AnyBroker,
	kafka.KeyDescribeDelegationToken:      AnyBroker,
	kafka.KeyGetTelemetrySubscriptions:    AnyBroker,
	kafka.KeyDescribeQuorum:               AnyBroker,
	kafka.KeyAddRaftVoter:                 AnyBroker,
	kafka.KeyRemoveRaftVoter:              AnyBroker,
	kafka.KeyUnregisterBroker:             AnyBroker,
	kafka.KeyUnregisterController:         AnyBroker,
}
