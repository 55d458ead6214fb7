package proxy

import (
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kframe"
)

type api struct {
	ApiKey                 kafka.Key
	MinVersion, MaxVersion int16
}

var (
	apis     = kframe.Must(kframe.Fields[api](&kafka.ApiVersionsResponse{}, "ApiKeys"))
	features = kframe.Must(kframe.Fields[string](&kafka.ApiVersionsResponse{}, "FinalizedFeatures.Name"))
	known    = kapi.Ours()
)

// transactionsNeed has the versions that level 2 of transaction.version needs (KIP-890).
// At that level, Java's producer expects Produce v12 to add partitions to its transaction. With
// an earlier version nothing adds them, and send fails with TransactionAbortableException. If
// the feature is hidden, the producer uses the older protocol. The schemas of Kafka 3.9 and
// earlier lack Produce v12, so a proxy that is built on them has such a cap even if you set none.
var transactionsNeed = map[kafka.Key]int16{kafka.KeyProduce: 12, kafka.KeyTxnOffsetCommit: 5, kafka.KeyEndTxn: 5}

// withoutTopicIDs has the last versions that identify topics by name. Later ones need the
// IDs that clients learn from Metadata v10 and later.
var withoutTopicIDs = map[kafka.Key]int16{
	kafka.KeyProduce: 12, kafka.KeyFetch: 12,
	kafka.KeyOffsetCommit: 9, kafka.KeyOffsetFetch: 9, kafka.KeyTxnOffsetCommit: 5,
}

// needsTopicIDs has the APIs whose assignments identify topics only by ID. Without Metadata
// v10, a consumer would join its group and take partitions that it cannot read. If the API is
// hidden, Java's consumer reports that the cluster lacks the protocol, whereas librdkafka reports
// nothing and does not join.
var needsTopicIDs = map[kafka.Key]bool{kafka.KeyConsumerGroupHeartbeat: true, kafka.KeyShareGroupHeartbeat: true}

// limitVersions lowers the versions in an ApiVersions response, and hides the features
// that clients cannot use with the remaining ones.
func (p *Proxy) limitVersions(f kframe.Frame) (content []byte, err error) {
	hideFeature := false
	f.Content, err = join(apis.Filter(nil, f, func(a *api) bool {
		keep := p.advertise(a)
		if need, found := transactionsNeed[a.ApiKey]; found && a.MaxVersion < need {
			hideFeature = true
		}
		return keep
	}))
	if err != nil || !hideFeature {
		return f.Content, err
	}
	return join(features.Filter(nil, f, func(name *string) bool { return *name != "transaction.version" }))
}

// advertise narrows an API of the broker to the versions that the proxy can forward,
// and reports whether any remain.
func (p *Proxy) advertise(a *api) bool {
	if limit, found := p.MaxVersions[a.ApiKey]; found {
		a.MaxVersion = min(a.MaxVersion, limit)
	}

	// A page can end at a topic without the prefix. The client's next cursor would get the prefix, and
	// skip topics. Without this API, Java uses Metadata.
	if a.ApiKey == kafka.KeyDescribeTopicPartitions && p.Prefix != "" {
		return false
	}

	metadata, isCapped := p.MaxVersions[kafka.KeyMetadata]
	hidesTopicIDs := isCapped && metadata < 10
	if hidesTopicIDs && needsTopicIDs[a.ApiKey] {
		return false
	}
	if limit, found := withoutTopicIDs[a.ApiKey]; found && hidesTopicIDs {
		a.MaxVersion = min(a.MaxVersion, limit)
	}

	ours, found := known[a.ApiKey]
	if !found {
		return !p.mustRead() && a.MinVersion <= a.MaxVersion
	}
	// Newer versions might contain addresses that the proxy cannot find.
	a.MaxVersion = min(a.MaxVersion, ours.Highest)
	// Unless Produce v0 is advertised, librdkafka before 2.11.1 turns off gzip, snappy and LZ4.
	if p.mustRead() && a.ApiKey != kafka.KeyProduce {
		a.MinVersion = max(a.MinVersion, ours.Lowest)
	}
	return a.MinVersion <= a.MaxVersion
}
