package kreflect

import "slices"

// Four functions fill in a response by the rule in fail_match.go. This file has their differences:
//
//	                            Outline   OutlineAll  Fail      ErrorResponse
//	versions                    one       all         one       one
//	repeats requested values    yes       yes         no        no
//	empties records that are    nullable  so named    nullable  nullable
//	empties arrays that are     results   requested   results   results
//	makes Kafka's exceptions    no        no          no        yes
//
// Records count as nullable only if they are not tagged.

// A fillMode names one of these functions. Unlike a fillPolicy, it is cheap to compare, so
// plans are cached by mode.
type fillMode uint8

const (
	modeOutline fillMode = iota
	modeOutlineAll
	modeFail
	modeErrorResponse
)

// A fillPolicy holds the choices of a mode for one response.
type fillPolicy struct {
	versions Versions // whose fields are filled in
	succeeds bool     // results repeat requested values, not only what identifies an item

	// emptiesRecords reports whether a records field is empty instead of null, which some
	// clients reject. Kafka's responses encode alike under both rules, but a private one may
	// rely on either.
	emptiesRecords func(to *Field) bool
	// emptiesArray reports whether an array becomes an empty slice if its sources in the request
	// have no items. Otherwise it keeps its default, which callers can tell apart.
	emptiesArray func(to *Field, sources []itemSource) bool

	// setsConfigSource marks the settings that a result repeats as those of the topic. Java's
	// admin client fails on the default source, -1.
	setsConfigSource bool

	// These are Kafka's exceptions.
	codeReplacesItems  bool     // a result with its own error code lists no nested results
	emptiesNullStrings bool     // a null string is repeated as an empty one
	unknownFields      []string // the Go names of the fields that are -1 or null
}

// policyFor returns the policy for a version of the response with the given name.
func policyFor(mode fillMode, response string, version int16) fillPolicy {
	p := fillPolicy{ // that of Fail
		versions:       Versions{version, version},
		emptiesRecords: isNullableAndUntagged,
		emptiesArray:   isResultArray,
	}

	switch mode {
	case modeOutline:
		p.succeeds = true
	case modeOutlineAll:
		p.succeeds = true
		p.versions = allVersions
		p.emptiesRecords = isNamedRecords
		p.emptiesArray = isRequestedArray
	case modeErrorResponse:
		listing, isException := listsItemsDespiteCode[response]
		p.codeReplacesItems = !isException || !listing.overlaps(p.versions)
		p.emptiesNullStrings = slices.Contains(emptiesNullOnFailure, response)
		p.unknownFields = unknownOnFailure[response]
	}

	p.setsConfigSource = p.succeeds && response == "CreateTopicsResponse"
	return p
}

func isNullableAndUntagged(to *Field) bool { return !to.Nullable.Empty() && to.Tagged.Empty() }

func isNamedRecords(to *Field) bool { return to.GoName == "Records" }

func isResultArray(to *Field, _ []itemSource) bool { return to.holdsResults() }

// isRequestedArray keeps the promise of OutlineAll that arrays that are not about the request
// keep their defaults. So does optional data, such as the configuration of a new topic.
func isRequestedArray(to *Field, sources []itemSource) bool {
	isAboutRequest := len(sources) > 0
	isOptionalData := !to.holdsResults() && !to.Nullable.Empty()
	return isAboutRequest && !isOptionalData
}

// The tables below hold what Kafka's error responses do not derive from the
// schemas. conformance/clients checks them against Kafka's request classes.

// listsItemsDespiteCode has the versions in which a response lists the items of
// a failed request although it has an error code for the whole.
var listsItemsDespiteCode = map[string]Versions{
	"AlterPartitionReassignmentsResponse": allVersions,
	"ElectLeadersResponse":                allVersions,
	"FetchResponse":                       {0, 12},
	"MetadataResponse":                    allVersions,
}

// emptiesNullOnFailure has the responses that repeat a null string as an empty one,
// such as the name of a topic that was requested by ID.
var emptiesNullOnFailure = []string{"MetadataResponse"}

// unknownOnFailure has the fields, at any depth, that are -1 or null after a failure.
var unknownOnFailure = map[string][]string{
	"CreateDelegationTokenResponse": {"IssueTimestampMs", "ExpiryTimestampMs", "MaxTimestampMs"},
	"DeleteRecordsResponse":         {"LowWatermark"},
	"DescribeClientQuotasResponse":  {"Entries"},
	"FetchResponse":                 {"HighWatermark"},
	"FindCoordinatorResponse":       {"NodeId", "Port"},
	"InitProducerIdResponse":        {"ProducerEpoch"},
	"JoinGroupResponse":             {"ProtocolName"},
	"OffsetFetchResponse":           {"CommittedOffset"},
	"ProduceResponse":               {"BaseOffset"},
}
