package history

// An api lost its versions from 0 to lastDropped in Kafka 4.0.
type api struct {
	key         int16
	lastDropped int16
}

var apis = map[string]api{
	"Produce":                 {0, 2},
	"Fetch":                   {1, 3},
	"ListOffsets":             {2, 0},
	"OffsetCommit":            {8, 1},
	"OffsetFetch":             {9, 0},
	"JoinGroup":               {11, 1}, // only early 4.x releases lack these
	"CreateTopics":            {19, 1},
	"DeleteTopics":            {20, 0},
	"OffsetForLeaderEpoch":    {23, 1},
	"WriteTxnMarkers":         {27, 0},
	"DescribeAcls":            {29, 0},
	"CreateAcls":              {30, 0},
	"DeleteAcls":              {31, 0},
	"DescribeConfigs":         {32, 0},
	"AlterReplicaLogDirs":     {34, 0},
	"DescribeLogDirs":         {35, 0},
	"CreateDelegationToken":   {38, 0},
	"RenewDelegationToken":    {39, 0},
	"ExpireDelegationToken":   {40, 0},
	"DescribeDelegationToken": {41, 0},
	"AlterPartition":          {56, 1},
}

// A field exists only in dropped versions.
type field struct {
	parent string // path of the field that contains it
	after  string // name of the preceding field, or empty if it is the first
	schema string
}

// fields holds the field that a message lost, by message name.
//
// Unlike in Kafka 3, MaxNumOffsets and CommitTimestamp are ignorable. Their defaults
// are not zero, so a struct literal that omits them would fail in every other version.
var fields = map[string]field{
	"ListOffsetsRequest": {"Topics.Partitions", "Timestamp", `{
		"name": "MaxNumOffsets", "type": "int32", "versions": "0", "default": "1", "ignorable": true,
		"about": "How many offsets the response may list for this partition." }`},
	"ListOffsetsResponse": {"Topics.Partitions", "ErrorCode", `{
		"name": "OldStyleOffsets", "type": "[]int64", "versions": "0",
		"about": "The offsets found, highest first. Later versions return one, in Offset." }`},
	"OffsetCommitRequest": {"Topics.Partitions", "CommittedLeaderEpoch", `{
		"name": "CommitTimestamp", "type": "int64", "versions": "1", "default": "-1", "ignorable": true,
		"about": "When the offset was committed, in milliseconds since the epoch, or -1 for the broker's clock." }`},
	"DescribeConfigsResponse": {"Results.Configs", "ReadOnly", `{
		"name": "IsDefault", "type": "bool", "versions": "0",
		"about": "Whether the resource inherits the value. Later versions have ConfigSource instead." }`},
	"AlterPartitionRequest":  alterPartitionTopic,
	"AlterPartitionResponse": alterPartitionTopic,
}

var alterPartitionTopic = field{"Topics", "", `{
	"name": "TopicName", "type": "string", "versions": "0-1", "ignorable": true, "entityType": "topicName",
	"about": "Identifies the topic in the versions that have no TopicId." }`}
