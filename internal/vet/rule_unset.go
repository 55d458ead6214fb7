package vet

// A trap is a default in Kafka's schemas that clients almost never want.
type trap struct {
	defaultExpr string // as in field.defaultExpr; a fork with another default is not affected
	advice      string
}

const emptyString = `kwire.StringOf("")`

var aclFilter = trap{emptyString, `the default "" matches no ACL; null matches all`}

var traps = map[string]trap{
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

func hasTrap(f *field) bool {
	trap, found := traps[f.String()]
	return found && trap.defaultExpr == f.defaultExpr
}

// checkUnset reports the fields of v that keep a harmful default.
func (c *checker) checkUnset(v *creation) {
	hasDefaults := len(v.named) == 0 && v.direct.has(defaulted, c.on(v.typ))
	for _, f := range v.typ.fields {
		startsAtDefault := hasDefaults || f.defaultExpr == ""
		if hasTrap(f) && startsAtDefault && !v.sets(f) {
			c.report(v.expr, ruleUnset, nil, "%s is never set: %s", f, traps[f.String()].advice)
		}
	}
}
