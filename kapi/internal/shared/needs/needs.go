package needs

import (
	"cmp"
	"fmt"
	"reflect"
	"strings"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kapi/internal/shared/legacy"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kwire"
)

// A Versions is the range of versions that preserve the meaning of a request.
// Encode rejects fields that a version lacks, but it cannot catch ignorable fields or
// values that are newer than their field.
type Versions struct {
	apis.Range
	raisedBy, loweredBy string // what narrowed each end, for error messages
}

func (v Versions) atLeast(version int16, cause string) Versions {
	if version > v.Lowest {
		v.Lowest, v.raisedBy = version, cause
	}
	return v
}

// AtMost narrows v to the versions up to the given one. cause completes "... needs version 3 or lower".
func (v Versions) AtMost(version int16, cause string) Versions {
	if version < v.Highest {
		v.Highest, v.loweredBy = version, cause
	}
	return v
}

// IsNarrowed reports whether the values in the request rule out some of its versions.
func (v Versions) IsNarrowed() bool { return v.raisedBy != "" || v.loweredBy != "" }

// Reason explains why other versions cannot be used.
func (v Versions) Reason() string {
	var reasons []string
	if v.raisedBy != "" {
		reasons = append(reasons, fmt.Sprintf("%s needs version %d", v.raisedBy, v.Lowest))
	}
	if v.loweredBy != "" {
		reasons = append(reasons, fmt.Sprintf("%s needs version %d or lower", v.loweredBy, v.Highest))
	}
	return cmp.Or(strings.Join(reasons, ", and "), "the request has versions "+v.String())
}

// Of returns the stable versions in which a client can send req.
func Of(req kwire.Message) Versions {
	info, m := req.Info(), byname.Body(req)
	v := Versions{Range: apis.Range{Lowest: info.Lowest, Highest: info.HighestStable()}}
	if !m.IsValid() {
		m = reflect.ValueOf(struct{}{}) // a nil request has no values
	}

	if key := kafka.Key(info.APIKey); apis.BelongsTo(req, key) {
		v = needsOfAPI(key, m, v)
	}
	if legacy.IsNeeded(req) {
		replaced, listFrom := legacy.ReplacedField(req)
		v = v.AtMost(listFrom-1, replaced)
	}
	for _, list := range topicListsOf(req) {
		v = list.needs(m, v)
	}
	return v
}

// needsOfAPI narrows v to the versions that suit the values in a request of one of Kafka's APIs.
func needsOfAPI(key kafka.Key, req reflect.Value, v Versions) Versions {
	switch key {
	case kafka.KeyProduce:
		return produceNeeds(req, v)
	case kafka.KeyListOffsets:
		return listOffsetsNeeds(req, v)
	case kafka.KeyShareFetch:
		return shareFetchNeeds(req, v)
	case kafka.KeyAddPartitionsToTxn:
		return addPartitionsToTxnNeeds(req, v)
	case kafka.KeyCreateTopics:
		return createTopicsNeeds(req, v)
	case kafka.KeyUpdateFeatures:
		return validateOnlyNeeds(req, v)
	case kafka.KeyMetadata:
		return metadataNeeds(req, v)
	case kafka.KeyFindCoordinator:
		return findCoordinatorNeeds(req, v)
	case kafka.KeyListConfigResources:
		return listConfigResourcesNeeds(req, v)
	}
	return v
}

// metadataNeeds avoids versions 10 and 11 for topic IDs. They have the field, but
// brokers reject it. In later versions, one ID makes brokers ignore all names.
func metadataNeeds(req reflect.Value, v Versions) Versions {
	var someWithID, someWithoutID bool
	byname.ForEach(req, "Topics", func(topic reflect.Value) {
		if !byname.IsSet(topic.FieldByName("TopicId")) {
			someWithoutID = true
			return
		}
		someWithID = true
		if byname.String(topic.FieldByName("Name")).Value == "" {
			v = v.atLeast(12, "a topic without a name")
		}
	})

	if someWithID && someWithoutID {
		return v.AtMost(9, "a mix of topics with and without IDs")
	}
	return v
}

// produceNeeds matches the version to the record format, in packages that have the
// versions for message sets.
func produceNeeds(req reflect.Value, v Versions) Versions {
	const batchesFrom = 3
	if v.Lowest >= batchesFrom {
		return v
	}

	byname.ForEach(req, "TopicData.PartitionData", func(p reflect.Value) {
		const magicOffset = 16 // in all formats
		switch data := p.FieldByName("Records").Bytes(); {
		case len(data) <= magicOffset:
		case data[magicOffset] < 2:
			v = v.AtMost(batchesFrom-1, "a message set")
		default:
			v = v.atLeast(batchesFrom, "a record batch")
		}
	})
	return v
}

func addPartitionsToTxnNeeds(req reflect.Value, v Versions) Versions {
	if byname.IsSet(req.FieldByName("Transactions")) {
		return v
	}
	return v.AtMost(3, "a request without Transactions")
}

func listOffsetsNeeds(req reflect.Value, v Versions) Versions {
	timestamp := byname.Column{Name: "Timestamp"}
	byname.ForEach(req, "Topics.Partitions", func(p reflect.Value) {
		switch byname.Int(timestamp.Of(p)) {
		case -3:
			v = v.atLeast(7, "timestamp -3")
		case -4:
			v = v.atLeast(8, "timestamp -4")
		case -5:
			v = v.atLeast(9, "timestamp -5")
		case -6:
			v = v.atLeast(11, "timestamp -6")
		}
	})
	return v
}

func shareFetchNeeds(req reflect.Value, v Versions) Versions {
	if byname.IsSet(req.FieldByName("ShareAcquireMode")) {
		return v.atLeast(2, "ShareAcquireMode")
	}
	return v
}

func createTopicsNeeds(req reflect.Value, v Versions) Versions {
	byname.ForEach(req, "Topics", func(t reflect.Value) {
		usesDefault := byname.Int(t.FieldByName("NumPartitions")) == -1 ||
			byname.Int(t.FieldByName("ReplicationFactor")) == -1
		if usesDefault && !byname.IsSet(t.FieldByName("Assignments")) {
			v = v.atLeast(4, "a topic with the default number of partitions or replicas")
		}
	})
	return validateOnlyNeeds(req, v)
}

// validateOnlyNeeds keeps -omit-absent from turning a dry run into a real change.
func validateOnlyNeeds(req reflect.Value, v Versions) Versions {
	if byname.IsSet(req.FieldByName("ValidateOnly")) {
		return v.atLeast(1, "ValidateOnly")
	}
	return v
}

// listConfigResourcesNeeds avoids version 0, which lists only client metrics, for a request
// that asks for all types.
func listConfigResourcesNeeds(req reflect.Value, v Versions) Versions {
	if types := req.FieldByName("ResourceTypes"); types.IsValid() && types.Len() == 0 {
		return v.atLeast(1, "a request for all resource types")
	}
	return v
}

func findCoordinatorNeeds(req reflect.Value, v Versions) Versions {
	switch kenum.CoordinatorType(byname.Int(req.FieldByName("KeyType"))) {
	case kenum.CoordinatorTypeTransaction:
		return v.atLeast(1, "coordinator type TRANSACTION")
	case kenum.CoordinatorTypeShare:
		return v.atLeast(6, "coordinator type SHARE")
	}
	return v
}
