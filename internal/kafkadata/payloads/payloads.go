// Package payloads lists the bytes fields of Kafka's messages that contain
// another message. This is not defined in the schemas.
//
// Packages internal/inspect/layout and kapi both use the list to decode these fields.
// They do so with independent code, so that tests can compare them.
package payloads

// Field is a bytes field that contains a message.
type Field struct {
	// Message and Name are the names of the message and the field in the schema. Path
	// leads to the struct that has the field, as in "Groups.Members", and is empty for a
	// top-level field.
	Message, Path, Name string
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
	{"JoinGroupRequest", "Protocols", "Metadata", "ConsumerProtocolSubscription", true},
	{"JoinGroupResponse", "Members", "Metadata", "ConsumerProtocolSubscription", true},
	{"DescribeGroupsResponse", "Groups.Members", "MemberMetadata", "ConsumerProtocolSubscription", true},
	{"GroupMetadataValue", "members", "subscription", "ConsumerProtocolSubscription", true},
	{"ConsumerGroupMemberMetadataValue", "ClassicMemberMetadata.SupportedProtocols", "Metadata",
		"ConsumerProtocolSubscription", true},
	{"SyncGroupRequest", "Assignments", "Assignment", "ConsumerProtocolAssignment", true},
	{"SyncGroupResponse", "", "Assignment", "ConsumerProtocolAssignment", true},
	{"DescribeGroupsResponse", "Groups.Members", "MemberAssignment", "ConsumerProtocolAssignment", true},
	{"GroupMetadataValue", "members", "assignment", "ConsumerProtocolAssignment", true},
	{"ConsumerProtocolSubscription", "", "UserData", "SubscriptionInfoData", false},
	{"EnvelopeRequest", "", "RequestPrincipal", "DefaultPrincipalData", true},
}

// ConsumerGroups is the protocol type of groups of consumers.
const ConsumerGroups = "consumer"
