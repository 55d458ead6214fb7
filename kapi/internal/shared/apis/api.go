package apis

import (
	"reflect"
	"strings"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/itemlist"
	"github.com/kgen-go/kgen/kwire"
)

// An API holds what clients and servers must know about a Kafka API beyond its
// schemas.
type API struct {
	// Routing.
	Target       Target
	Items        *itemlist.List // set if Ask routes and retries each item of a request separately
	Broadcast    bool           // Ask sends the request to every broker
	UniqueBy     string         // the path of the field that identifies duplicates in broadcast results
	Paged        bool           // Ask follows NextCursor
	FillNames    bool           // Ask restores the topic names that a response omits; itemlist.ByPartition needs no flag
	NeedsNode    bool           // the effect depends on the broker, which Ask cannot choose
	ListsBrokers bool           // the response has the addresses of all brokers

	// Retries; see retry.After.
	ReadOnly      bool                         // a request changes nothing
	Repeatable    func(req reflect.Value) bool // whether a change is harmless to repeat; nil means never
	AwaitsLeaders bool                         // a partition without a leader is retried briefly
	Periodic      bool                         // THROTTLING_QUOTA_EXCEEDED means to wait for the next interval
	StateDepth    int                          // if not 0, codes inside this many lists report the cluster's state

	// Timing.
	Lane         Lane
	Quota        Quota
	Wait         func(req reflect.Value) time.Duration // how long the broker may hold a request
	ThrottleFrom int16                                 // the first version in which the client waits (KIP-219)

	// Versions.
	LastTxnV1 int16 // if not 0, the highest version while transaction.version is below 2

	// Reads lists the fields of a request on which its route, retries or version depend, apart from
	// those that the entries above name or imply; see package binding.
	Reads []versionedField
}

// A versionedField is a field that a request has from some version on.
type versionedField struct {
	Path  string
	Since int16
}

// fieldsFrom describes fields that were added in a version.
func fieldsFrom(version int16, paths ...string) (fields []versionedField) {
	for _, path := range paths {
		fields = append(fields, versionedField{path, version})
	}
	return fields
}

// private describes any API that is not in the table.
var private API

// ByKey returns one of Kafka's APIs. All other keys share a value that has no properties.
func ByKey(key kafka.Key) *API {
	if key < 0 || int(key) >= len(table) || table[key] == nil {
		return &private
	}
	return table[key]
}

// Of returns the API of a request or response.
func Of(m kwire.Message) *API {
	key := kafka.Key(m.Info().APIKey)
	if !BelongsTo(m, key) {
		return &private
	}
	return ByKey(key)
}

// BelongsTo reports whether m is the request or response of a Kafka API. It checks
// the name too, because a private protocol may reuse Kafka's keys.
func BelongsTo(m kwire.Message, key kafka.Key) bool {
	info := m.Info()
	if kafka.Key(info.APIKey) != key {
		return false
	}
	kind, found := strings.CutPrefix(info.Name, key.String())
	return found && (kind == "Request" || kind == "Response")
}

// IsKafkas reports whether a is one of Kafka's APIs, rather than a private one.
func (a *API) IsKafkas() bool { return a != &private }

// PageLimitField names the field that limits the size of a page, in an API that is Paged.
const PageLimitField = "ResponsePartitionLimit"

// PrivateKey stands for an API that is not Kafka's, even if it reuses one of Kafka's keys.
const PrivateKey kafka.Key = -1
