// Package embedded lists the bytes fields of Kafka's messages that contain
// another message. This is not defined in the schemas.
//
// Packages internal/inspect/layout and kapi both use the list to decode these fields.
// They do so with independent code, so that tests can compare them.
package embedded

// Field is a bytes field that contains a message.
type Field struct {
	// Message and Name are the names of the message and the field in the schema.
	// The field can be at any depth.
	Message, Name string
	// Holds is the name of the contained message. If VersionFirst is set, its
	// version precedes it in two bytes. Otherwise, the first field of the
	// message is its version.
	Holds        string
	VersionFirst bool
}

// Fields lists all known fields.
//
// Brokers do not check most of them, so clients can write any bytes there. In
// particular, the fields for the consumer protocol contain other data if the
// protocol type of the group is not ConsumerGroups.
var Fields = []Field{
	{"JoinGroupRequest", "Metadata", "ConsumerProtocolSubscription", true},
	{"JoinGroupResponse", "Metadata", "ConsumerProtocolSubscription", true},
	{"DescribeGroupsResponse", "MemberMetadata", "ConsumerProtocolSubscription", true},
	{"GroupMetadataValue", "subscription", "ConsumerProtocolSubscription", true},
	{"ConsumerGroupMemberMetadataValue", "Metadata", "ConsumerProtocolSubscription", true},
	{"SyncGroupRequest", "Assignment", "ConsumerProtocolAssignment", true},
	{"SyncGroupResponse", "Assignment", "ConsumerProtocolAssignment", true},
	{"DescribeGroupsResponse", "MemberAssignment", "ConsumerProtocolAssignment", true},
	{"GroupMetadataValue", "assignment", "ConsumerProtocolAssignment", true},
	{"ConsumerProtocolSubscription", "UserData", "SubscriptionInfoData", false},
	{"EnvelopeRequest", "RequestPrincipal", "DefaultPrincipalData", true},
}

// ConsumerGroups is the protocol type of groups of consumers.
const ConsumerGroups = "consumer"
