package releases

import "slices"

// brokerAPIs lists the APIs that only brokers and controllers send. These are the
// APIs that need the permission ClusterAction, without those that Kafka's admin
// client sends, too. conformance/lists compares them with Kafka.
var brokerAPIs = []string{
	"AllocateProducerIds",
	"AlterIsr",
	"AlterPartition",
	"BeginQuorumEpoch",
	"BrokerHeartbeat",
	"BrokerRegistration",
	"ControlledShutdown",
	"DeleteShareGroupState",
	"EndQuorumEpoch",
	"Envelope",
	"InitializeShareGroupState",
	"LeaderAndIsr",
	"ReadShareGroupState",
	"ReadShareGroupStateSummary",
	"StopReplica",
	"UpdateMetadata",
	"Vote",
	"WriteShareGroupState",
}

// OnlyBrokersSend reports whether clients never send requests of an API, such as
// "LeaderAndIsr".
func OnlyBrokersSend(api string) bool { return slices.Contains(brokerAPIs, api) }
