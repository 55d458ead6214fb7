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
	kafka.KeyOffsetFetch:          "Topics", // from version 8, each group has such a list
}

func topicsFailAlone(key kafka.Key) bool { return key == kafka.KeyMetadata || resultLists[key] != "" }

// failDeniedTopics returns the client's copy of a response with a failure for each partition of a denied topic. It may modify resp.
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
	markOffsetsUnknown(failed, c.Key)

	// Before version 8 of OffsetFetch, this adds them even if the broker has failed the group.
	// aiokafka ignores the group's code, and would otherwise skip the records of all topics.
	appendAll(byname.Field(resp, resultLists[c.Key]), byname.Field(failed, resultLists[c.Key]))
	if c.Key == kafka.KeyOffsetFetch {
		addToGroups(resp, failed)
	}
	legacy.NewForm(resp, c.Version)
	return resp, nil
}

// markOffsetsUnknown sets -1, as Kafka does, where the default would look like a batch or a commit at offset 0.
func markOffsetsUnknown(failed kwire.Message, key kafka.Key) {
	mark := func(partitions, offset string) {
		byname.ForEach(byname.Body(failed), partitions, func(p reflect.Value) { byname.SetInt(p.FieldByName(offset), -1) })
	}

	switch key {
	case kafka.KeyProduce:
		mark("Responses.PartitionResponses", "BaseOffset")
	case kafka.KeyOffsetFetch:
		mark("Topics.Partitions", "CommittedOffset")
		mark("Groups.Topics.Partitions", "CommittedOffset")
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
