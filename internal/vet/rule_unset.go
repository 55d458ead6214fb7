package vet

import (
	"cmp"
	"go/types"
	"strings"

	"github.com/kgen-go/kgen/internal/kafkadata/defaults"
)

// A harmfulDefault is a default in Kafka's schemas that programs almost never want.
type harmfulDefault struct {
	defaultExpr string // as in field.defaultExpr; a fork with another default is not affected
	advice      string
	repaired    bool                                    // kapi.Ask sends another value
	applies     func(*checker, *allocSite, *field) bool // nil if the default is always harmful
}

const emptyString = `kwire.StringOf("")`

// harmfulOnlyIf has the conditions of the defaults that are not always harmful, by schema path.
var harmfulOnlyIf = map[string]func(*checker, *allocSite, *field) bool{
	"ApiVersionsRequest.ClientSoftwareName":           (*checker).sendsField,
	"ApiVersionsRequest.ClientSoftwareVersion":        (*checker).sendsField,
	"FetchResponse.Responses.Partitions.Records":      (*checker).sendsNull,
	"ShareFetchResponse.Responses.Partitions.Records": (*checker).sendsNull,
}

// nestedTypes has the Go names of the nested structs that the rule needs, by schema path.
// Vet reads no schemas, so it cannot derive them.
var nestedTypes = map[string]string{
	"CreatePartitionsRequest.Topics":             "CreatePartitionsRequestTopic",
	"CreatePartitionsRequest.Topics.Assignments": "CreatePartitionsRequestAssignment",
	"DeleteAclsRequest.Filters":                  "DeleteAclsRequestFilter",
	"FetchResponse.Responses.Partitions":         "FetchResponsePartitionData",
	"ShareFetchResponse.Responses.Partitions":    "ShareFetchResponsePartitionData",
}

// harmfulDefaults has the fields that the rule checks, by the result of [field.String].
var harmfulDefaults = vettedDefaults()

func vettedDefaults() map[string]harmfulDefault {
	vetted := map[string]harmfulDefault{}
	for _, row := range defaults.Table {
		if row.Vet == "" {
			continue
		}
		for _, f := range row.Fields {
			vetted[goFieldName(f.Path)] = harmfulDefault{
				defaultExpr: goDefaultExpr(f),
				advice:      row.Vet,
				repaired:    row.Client.Repairs,
				applies:     harmfulOnlyIf[f.Path],
			}
		}
	}
	return vetted
}

// goFieldName converts a schema path to the form "Type.Field".
func goFieldName(path string) string {
	dot := strings.LastIndex(path, ".")
	owner := path[:dot]
	return cmp.Or(nestedTypes[owner], owner) + path[dot:]
}

// goDefaultExpr returns the expression that SetDefaults assigns to f. It returns "" for the
// zero value, which is the default of every checked field that is not nullable.
func goDefaultExpr(f defaults.Field) string {
	switch {
	case f.Shape.Nullable && f.Shape.Default == defaults.EmptyString:
		return emptyString
	case f.Shape.Nullable && f.Shape.Default == defaults.EmptyArray:
		return "[]" + nestedTypes[f.Path] + "{}"
	default:
		return ""
	}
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

		harmful := harmfulDefaults[f.String()]
		if harmful.repaired && c.isOnlyAsked(v) {
			continue
		}
		if harmful.applies == nil || harmful.applies(c, v, f) {
			c.report(v.expr, ruleUnset, nil, "%s is never set: %s", f, harmful.advice)
		}
	}
}

// isOnlyAsked reports whether v may go to kapi.Ask, and is not clearly encoded in another way too.
func (c *checker) isOnlyAsked(v *allocSite) bool {
	onMessage := c.operandContains(v.typ)
	isAsked := v.possible.has(encoded, func(e event) bool { return onMessage(e) && c.asks(e) })
	isEncoded := v.direct.has(encoded, func(e event) bool { return onMessage(e) && !c.asks(e) && !c.onlyMeasures(e) })
	return isAsked && !isEncoded
}

// sendsNull reports whether v is encoded, and nil in f may become null instead of empty.
func (c *checker) sendsNull(v *allocSite, f *field) bool {
	if !f.inSchema() || !f.nullable.ContainsAll(f.versions) {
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
	if !f.inSchema() || c.mayBeChanged(v) {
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
