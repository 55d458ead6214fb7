package vet

// A harmfulDefault is a default in Kafka's schemas that clients almost never want.
type harmfulDefault struct {
	defaultExpr string // as in field.defaultExpr; a fork with another default is not affected
	advice      string
}

const emptyString = `kwire.StringOf("")`

var aclFilter = harmfulDefault{emptyString, `the default "" matches no ACL; null matches all`}

var harmfulDefaults = map[string]harmfulDefault{
	"ListOffsetsRequest.ReplicaId": {
		"", "0 identifies a broker, for which Kafka ignores the isolation level; clients send -1",
	},
	"InitProducerIdRequest.TransactionalId": {
		emptyString, `Kafka rejects the default ""; set an ID or null`,
	},
	"CreatePartitionsRequestTopic.Assignments": {
		"[]CreatePartitionsRequestAssignment{}", "Kafka rejects the default empty list; nil lets it choose the replicas",
	},
	"DescribeAclsRequest.ResourceNameFilter":     aclFilter,
	"DescribeAclsRequest.PrincipalFilter":        aclFilter,
	"DescribeAclsRequest.HostFilter":             aclFilter,
	"DeleteAclsRequestFilter.ResourceNameFilter": aclFilter,
	"DeleteAclsRequestFilter.PrincipalFilter":    aclFilter,
	"DeleteAclsRequestFilter.HostFilter":         aclFilter,
}

func hasHarmfulDefault(f *field) bool {
	harmful, found := harmfulDefaults[f.String()]
	return found && harmful.defaultExpr == f.defaultExpr
}

// checkUnset reports the fields of v that keep a harmful default.
func (c *checker) checkUnset(v *allocSite) {
	hasDefaults := len(v.elements) == 0 && v.direct.has(defaulted, c.operandIs(v.typ))
	for _, f := range v.typ.fields {
		startsAtDefault := hasDefaults || f.defaultExpr == ""
		if hasHarmfulDefault(f) && startsAtDefault && !v.sets(f) {
			c.report(v.expr, ruleUnset, nil, "%s is never set: %s", f, harmfulDefaults[f.String()].advice)
		}
	}
}
