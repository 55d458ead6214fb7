package gogen

import (
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/model"
)

// This file holds what doc comments say about Kafka's fields beyond their schemas.
// Fields are identified by path, such as "DeleteAclsRequest.Filters.HostFilter".

const aclAdvice = `the default "" silently matches no ACL, while null matches any`

// harmfulDefaults explains the fields whose schema default makes a wrong request.
var harmfulDefaults = map[string]string{
	"ListOffsetsRequest.ReplicaId": "clients send -1; with the default 0, the broker ignores IsolationLevel",

	"InitProducerIdRequest.TransactionalId": `the broker rejects the default "", so use an ID or null`,

	"CreatePartitionsRequest.Topics.Assignments": "the broker rejects the default empty array; nil lets it choose",

	"DescribeAclsRequest.ResourceNameFilter":       aclAdvice,
	"DescribeAclsRequest.PrincipalFilter":          aclAdvice,
	"DescribeAclsRequest.HostFilter":               aclAdvice,
	"DeleteAclsRequest.Filters.ResourceNameFilter": aclAdvice,
	"DeleteAclsRequest.Filters.PrincipalFilter":    aclAdvice,
	"DeleteAclsRequest.Filters.HostFilter":         aclAdvice,
}

// enumFields lists the fields of each type in package kenum. A test keeps it in
// sync with kenum/values.json.
var enumFields = map[string][]string{
	"IsolationLevel": {
		"FetchRequest.IsolationLevel",
		"ListOffsetsRequest.IsolationLevel",
	},
	"Acks":            {"ProduceRequest.Acks"},
	"OffsetSpec":      {"ListOffsetsRequest.Topics.Partitions.Timestamp"},
	"CoordinatorType": {"FindCoordinatorRequest.KeyType"},
	"ResourceType": {
		"CreateAclsRequest.Creations.ResourceType",
		"DescribeAclsRequest.ResourceTypeFilter",
		"DescribeAclsResponse.Resources.ResourceType",
		"DeleteAclsRequest.Filters.ResourceTypeFilter",
		"DeleteAclsResponse.FilterResults.MatchingAcls.ResourceType",
	},
	"PatternType": {
		"CreateAclsRequest.Creations.ResourcePatternType",
		"DescribeAclsRequest.PatternTypeFilter",
		"DescribeAclsResponse.Resources.PatternType",
		"DeleteAclsRequest.Filters.PatternTypeFilter",
	},
	"ACLOperation": {
		"CreateAclsRequest.Creations.Operation",
		"DescribeAclsRequest.Operation",
		"DescribeAclsResponse.Resources.Acls.Operation",
		"DeleteAclsRequest.Filters.Operation",
	},
	"ACLPermission": {
		"CreateAclsRequest.Creations.PermissionType",
		"DescribeAclsRequest.PermissionType",
		"DescribeAclsResponse.Resources.Acls.PermissionType",
		"DeleteAclsRequest.Filters.PermissionType",
	},
	"ConfigResourceType": {
		"DescribeConfigsRequest.Resources.ResourceType",
		"AlterConfigsRequest.Resources.ResourceType",
		"IncrementalAlterConfigsRequest.Resources.ResourceType",
		"DescribeConfigsResponse.Results.ResourceType",
	},
	"ConfigSource": {
		"DescribeConfigsResponse.Results.Configs.ConfigSource",
		"CreateTopicsResponse.Topics.Configs.ConfigSource",
	},
	"ConfigType":      {"DescribeConfigsResponse.Results.Configs.ConfigType"},
	"ConfigOperation": {"IncrementalAlterConfigsRequest.Resources.Configs.ConfigOperation"},
	"ElectionType":    {"ElectLeadersRequest.ElectionType"},
	"ScramMechanism": {
		"AlterUserScramCredentialsRequest.Upsertions.Mechanism",
		"DescribeUserScramCredentialsResponse.Results.CredentialInfos.Mechanism",
	},
	"GroupState": {
		"DescribeGroupsResponse.Groups.GroupState",
		"ConsumerGroupDescribeResponse.Groups.GroupState",
		"ListGroupsResponse.Groups.GroupState",
	},
	"TransactionState": {
		"DescribeTransactionsResponse.TransactionStates.TransactionState",
		"ListTransactionsResponse.TransactionStates.TransactionState",
	},
}

// adviceFor explains why callers must set f, or returns "" if its default is fine.
func (g *messageGen) adviceFor(f *model.Field) string {
	if f.Default.Null || f.Default.Int != 0 || f.Default.String != "" {
		return "" // an overlay has changed the default
	}
	for path, advice := range harmfulDefaults {
		if fieldAt(g.m, path) == f {
			return advice
		}
	}
	return ""
}

// enumOf returns the kenum type for the values of f, or "" if there is none.
func (g *messageGen) enumOf(f *model.Field) string {
	for enum, paths := range enumFields {
		if slices.ContainsFunc(paths, func(path string) bool { return fieldAt(g.m, path) == f }) {
			return enum
		}
	}
	return ""
}

// fieldAt returns the field of m at path, or nil if there is none.
func fieldAt(m *model.Message, path string) *model.Field {
	message, rest, _ := strings.Cut(path, ".")
	if message != m.Name {
		return nil
	}
	var field *model.Field
	s := m.Body
	for name := range strings.SplitSeq(rest, ".") {
		if s == nil {
			return nil
		}
		i := slices.IndexFunc(s.Fields, func(f *model.Field) bool { return f.Name == name })
		if i < 0 {
			return nil
		}
		field = s.Fields[i]
		s = field.Type.Inner()
	}
	return field
}
