package policy

import (
	"reflect"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/gateway/names"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kapi/internal/shared/legacy"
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
	kafka.KeyOffsetFetch:          "Topics", // in each group, from version 8
}

func topicsFailAlone(key kafka.Key) bool { return key == kafka.KeyMetadata || resultLists[key] != "" }

// failDeniedTopics adds a failure for each partition of a denied topic to the client's copy of a response.
func (c *Call) failDeniedTopics(resp kwire.Message) (kwire.Message, error) {
	onlyDenied, err := names.Rename(c.req, c.req, c.Version, func(kind kreflect.Entity, name string) (renamed string, keep bool) {
		return name, kind != kreflect.TopicName || !c.Scope.has(kind, name)
	})
	if err != nil {
		return nil, err
	}

	// A handler's types may lack the current fields, but have those of the client's version. Rename has shown that both fit.
	onlyDenied, _ = legacy.OldForm(onlyDenied, c.Version)
	resp, _ = legacy.OldForm(resp, c.Version)
	failed := byname.NewLike(resp)
	kreflect.Fail(failed, onlyDenied, c.Version, kerror.TopicAuthorizationFailed)
	if c.Key == kafka.KeyOffsetFetch {
		markOffsetsUnknown(failed)
		addToGroups(resp, failed)
	}
	appendAll(byname.Field(resp, resultLists[c.Key]), byname.Field(failed, resultLists[c.Key]))
	legacy.NewForm(resp, c.Version)
	return resp, nil
}

// markOffsetsUnknown replaces the default, which would be a commit at offset 0.
func markOffsetsUnknown(failed kwire.Message) {
	for _, path := range []string{"Topics.Partitions", "Groups.Topics.Partitions"} {
		byname.ForEach(byname.Body(failed), path, func(p reflect.Value) { byname.SetInt(p.FieldByName("CommittedOffset"), -1) })
	}
}

// addToGroups adds the topics of each group in failed to that group in resp, unless the group itself has failed there.
func addToGroups(resp, failed kwire.Message) {
	failures := map[string][]reflect.Value{} // a request can repeat a group
	byname.ForEach(byname.Body(failed), "Groups", func(group reflect.Value) {
		id := byname.String(group.FieldByName("GroupId")).Value
		failures[id] = append(failures[id], group.FieldByName("Topics"))
	})

	byname.ForEach(byname.Body(resp), "Groups", func(group reflect.Value) {
		id := byname.String(group.FieldByName("GroupId")).Value
		queue := failures[id]
		if len(queue) == 0 {
			return
		}
		failures[id] = queue[1:]
		if !byname.IsSet(group.FieldByName("ErrorCode")) {
			appendAll(group.FieldByName("Topics"), queue[0])
		}
	})
}

func appendAll(results, failures reflect.Value) {
	if byname.Len(failures) > 0 {
		clipped := results.Slice3(0, results.Len(), results.Len()) // a handler may share the array of an empty list
		results.Set(reflect.AppendSlice(clipped, failures))
	}
}
