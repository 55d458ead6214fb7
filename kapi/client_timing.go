package kapi

import (
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// throttleFrom maps APIs to the first version in which the client must wait if
// the response has a ThrottleTimeMs (KIP-219). In older versions, the broker
// has already waited. APIs that are missing here were added later, so clients
// must wait in all versions.
var throttleFrom = map[kafka.Key]int16{
	kafka.KeyProduce:                 6,
	kafka.KeyFetch:                   8,
	kafka.KeyListOffsets:             3,
	kafka.KeyMetadata:                6,
	kafka.KeyOffsetCommit:            4,
	kafka.KeyOffsetFetch:             4,
	kafka.KeyFindCoordinator:         2,
	kafka.KeyJoinGroup:               3,
	kafka.KeyHeartbeat:               2,
	kafka.KeyLeaveGroup:              2,
	kafka.KeySyncGroup:               2,
	kafka.KeyDescribeGroups:          2,
	kafka.KeyListGroups:              2,
	kafka.KeyApiVersions:             2,
	kafka.KeyCreateTopics:            3,
	kafka.KeyDeleteTopics:            2,
	kafka.KeyDeleteRecords:           1,
	kafka.KeyInitProducerId:          1,
	kafka.KeyAddPartitionsToTxn:      1,
	kafka.KeyAddOffsetsToTxn:         1,
	kafka.KeyEndTxn:                  1,
	kafka.KeyTxnOffsetCommit:         1,
	kafka.KeyDescribeAcls:            1,
	kafka.KeyCreateAcls:              1,
	kafka.KeyDeleteAcls:              1,
	kafka.KeyDescribeConfigs:         2,
	kafka.KeyAlterConfigs:            1,
	kafka.KeyAlterReplicaLogDirs:     1,
	kafka.KeyDescribeLogDirs:         1,
	kafka.KeyCreatePartitions:        1,
	kafka.KeyCreateDelegationToken:   1,
	kafka.KeyRenewDelegationToken:    1,
	kafka.KeyExpireDelegationToken:   1,
	kafka.KeyDescribeDelegationToken: 1,
	kafka.KeyDeleteGroups:            1,
}

// throttleTime returns the time that a client must wait after a response before
// it sends the next request to the same broker.
func throttleTime(resp kwire.Message, version int16) time.Duration {
	wait := time.Duration(intField(resp, "ThrottleTimeMs")) * time.Millisecond
	if wait <= 0 || version < throttleFrom[kafka.Key(resp.Info().APIKey)] {
		return 0
	}
	return wait
}

// waitingTime returns how long the broker may wait on purpose before it answers
// a request.
func waitingTime(req kwire.Message) time.Duration {
	switch kafka.Key(req.Info().APIKey) {
	case kafka.KeyFetch, kafka.KeyShareFetch:
		return time.Duration(max(0, intField(req, "MaxWaitMs"))) * time.Millisecond
	case kafka.KeyJoinGroup:
		// The response comes when all members have joined, or after the rebalance
		// timeout. Version 0 uses the session timeout instead.
		rebalance := max(0, intField(req, "RebalanceTimeoutMs"), intField(req, "SessionTimeoutMs"))
		return time.Duration(rebalance)*time.Millisecond + 5*time.Second
	}
	return 0
}

// lastOldTransactions maps APIs to the highest version for clusters whose
// feature transaction.version is below 2.
var lastOldTransactions = map[kafka.Key]int16{
	kafka.KeyProduce:         11,
	kafka.KeyEndTxn:          4,
	kafka.KeyTxnOffsetCommit: 4,
}

// hasOldTransactions reports whether the feature transaction.version is below 2
// in the cluster. Servers that do not know the features of their cluster have an
// epoch of -1.
func hasOldTransactions(resp *kafka.ApiVersionsResponse) bool {
	if resp.FinalizedFeaturesEpoch < 0 {
		return false
	}
	for _, f := range resp.FinalizedFeatures {
		if f.Name == "transaction.version" {
			return f.MaxVersionLevel < 2
		}
	}
	return true
}
