package vet

import "go/types"

// A harmfulDefault is a default in Kafka's schemas that programs almost never want.
type harmfulDefault struct {
	defaultExpr string // as in field.defaultExpr; a fork with another default is not affected
	advice      string
	applies     func(*checker, *allocSite, *field) bool // nil if the default is always harmful
}

const emptyString = `kwire.StringOf("")`

var aclFilter = harmfulDefault{emptyString, `the default "" matches no ACL; null matches all`, nil}

var nullRecords = harmfulDefault{
	"",
	"Kafka never sends null records, and clients such as sarama fail on them; set an empty slice",
	(*checker).sendsNull,
}

var softwareName = harmfulDefault{"", `Kafka rejects "" from version 3 on`, (*checker).sendsField}

var harmfulDefaults = map[string]harmfulDefault{
	"ListOffsetsRequest.ReplicaId": {
		"", "0 identifies a broker, for which Kafka ignores the isolation level; clients send -1", nil,
	},
	"InitProducerIdRequest.TransactionalId": {
		emptyString, `Kafka rejects the default ""; set an ID or null`, nil,
	},
	"CreatePartitionsRequestTopic.Assignments": {
		"[]CreatePartitionsRequestAssignment{}", "Kafka rejects the default empty list; nil lets it choose the replicas", nil,
	},
	"DescribeAclsRequest.ResourceNameFilter":     aclFilter,
	"DescribeAclsRequest.PrincipalFilter":        aclFilter,
	"DescribeAclsRequest.HostFilter":             aclFilter,
	"DeleteAclsRequestFilter.ResourceNameFilter": aclFilter,
	"DeleteAclsRequestFilter.PrincipalFilter":    aclFilter,
	"DeleteAclsRequestFilter.HostFilter":         aclFilter,
	"ApiVersionsRequest.ClientSoftwareName":      softwareName,
	"ApiVersionsRequest.ClientSoftwareVersion":   softwareName,
	"FetchResponsePartitionData.Records":         nullRecords,
	"ShareFetchResponsePartitionData.Records":    nullRecords,
}

func hasHarmfulDefault(f *field) bool {
	harmful, found := harmfulDefaults[f.String()]
	return found && harmful.defaultExpr == f.defaultExpr
}

// checkUnset reports the fields of v that keep a harmful default.
func (c *checker) checkUnset(v *allocSite) {
	hasDefaults := len(v.elements) == 0 && v.direct.has(defaulted, c.operandIs(v.typ))
	for _, f := range v.typ.fields {
		if !hasHarmfulDefault(f) {
			continue
		}
		startsAtDefault := hasDefaults || f.defaultExpr == ""
		if !startsAtDefault || v.sets(f) {
			continue
		}

		if harmful := harmfulDefaults[f.String()]; harmful.applies == nil || harmful.applies(c, v, f) {
			c.report(v.expr, ruleUnset, nil, "%s is never set: %s", f, harmful.advice)
		}
	}
}

// sendsNull reports whether v is encoded, and nil in f may become null instead of empty.
func (c *checker) sendsNull(v *allocSite, f *field) bool {
	if !f.hasMetadata || !f.nullable.ContainsAll(f.versions) {
		return false // Encode may write nil as empty
	}

	onMessage := c.operandContains(v.typ)
	isEncoded := v.possible.has(encoded, func(e event) bool { return onMessage(e) && !c.onlyMeasures(e) })
	isSent := isEncoded || v.possible.has(served, onMessage)
	return isSent && !c.mayBeChanged(v)
}

// sendsField reports whether v is clearly sent in a version that has f, which the latest one does.
// The version must be known, or else kapi must negotiate it.
func (c *checker) sendsField(v *allocSite, f *field) bool {
	if !f.hasMetadata || c.mayBeChanged(v) {
		return false
	}

	return v.direct.has(encoded, func(e event) bool {
		if !c.mayBe(e.typ, v.typ) || c.onlyMeasures(e) {
			return false
		}
		if c.negotiatesVersion(e) {
			return !c.mayLimitVersions()
		}

		version, isKnown := c.knownVersion(e.version)
		hasField := isKnown && f.versions.Contains(int16(version))
		return hasField && !c.mayBranchOnVersion(c.declaration(e.at))
	})
}

// mayLimitVersions reports whether the current package refers to the Limits of kapi.
func (c *checker) mayLimitVersions() bool {
	return c.packageUses(func(obj types.Object) bool {
		return obj.Name() == "Limits" && obj.Pkg().Path() == kapiPath
	})
}
