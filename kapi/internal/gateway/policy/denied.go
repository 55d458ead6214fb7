package policy

import (
	"reflect"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/gateway/names"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// A client, and not its user, decides which topics share a request. So a denied one fails alone, as with Kafka's ACLs:
//
//	the client sends    Produce [orders secret]    the broker gets    [orders]
//	the broker sends    [orders: NONE]             the client gets    [orders: NONE, secret: TOPIC_AUTHORIZATION_FAILED]

// resultLists names the list of topics in the responses of those APIs. Metadata has rules of its own, in metadata.go.
var resultLists = map[kafka.Key]string{
	kafka.KeyProduce:              "Responses",
	kafka.KeyFetch:                "Responses",
	kafka.KeyListOffsets:          "Topics",
	kafka.KeyOffsetForLeaderEpoch: "Topics",
	kafka.KeyOffsetCommit:         "Topics",
}

func topicsFailAlone(key kafka.Key) bool { return key == kafka.KeyMetadata || resultLists[key] != "" }

// failDeniedTopics adds a failure for each partition of a denied topic to the client's copy of a response.
func (c *Call) failDeniedTopics(resp kwire.Message) error {
	onlyDenied, err := names.Rename(c.req, c.req, c.Version, func(kind kreflect.Entity, name string) (renamed string, keep bool) {
		return name, kind != kreflect.TopicName || !c.Scope.has(kind, name)
	})
	if err != nil {
		return err
	}
	failed := byname.NewLike(resp)
	kreflect.Fail(failed, onlyDenied, c.Version, kerror.TopicAuthorizationFailed)

	results, failures := byname.Field(resp, resultLists[c.Key]), byname.Field(failed, resultLists[c.Key])
	clipped := results.Slice3(0, results.Len(), results.Len()) // a handler may share the array of an empty list
	results.Set(reflect.AppendSlice(clipped, failures))
	return nil
}
