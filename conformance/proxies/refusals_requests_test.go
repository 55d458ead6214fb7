package proxies_test

import (
	"reflect"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/neighbor"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// A variant is one request, for any world.
type variant struct {
	key     kafka.Key
	version int16
	name    string
	request func(*world) kwire.Message
}

var kindNames = map[kreflect.Entity]string{kreflect.TopicName: "topic", kreflect.GroupID: "group", kreflect.TransactionalID: "ID"}

// variantsOf returns requests with allowed names, with a refused name of each kind, with both, with refused names
// of all kinds, with null in place of the topics, and with the ID of the refused topic.
func variantsOf(key kafka.Key, version int16) (variants []variant) {
	add := func(name string, request func(*world) kwire.Message) {
		variants = append(variants, variant{key: key, version: version, name: name, request: request})
	}
	add("allowed", func(w *world) kwire.Message { return w.request(key, version, w.allowed) })

	sample, kinds := namedWorld(), 0
	for _, kind := range []kreflect.Entity{kreflect.TopicName, kreflect.GroupID, kreflect.TransactionalID} {
		alone := func(w *world) kwire.Message { return w.request(key, version, w.with(w.allowed, kind)) }
		both := func(w *world) kwire.Message { return w.request(key, version, w.allowed, w.with(w.allowed, kind)) }
		if hasRefused(alone(sample), version) {
			add("refused "+kindNames[kind], alone)
			kinds++
		}
		if hasRefused(both(sample), version) {
			add("both "+kindNames[kind]+"s", both)
		}
	}
	if kinds > 1 {
		add("all refused", func(w *world) kwire.Message { return w.request(key, version, w.refused) })
	}

	if withoutTopics(sample.request(key, version, sample.allowed), version) != nil {
		add("null topics", func(w *world) kwire.Message { return withoutTopics(w.request(key, version, w.allowed), version) })
	}
	if key == kafka.KeyOffsetFetch && version >= 2 {
		add("null topics, refused group", func(w *world) kwire.Message { return withoutTopics(w.request(key, version, w.refused), version) })
	}
	if key == kafka.KeyMetadata && version >= 12 {
		add("topic ID", func(w *world) kwire.Message {
			return &kafka.MetadataRequest{Topics: []kafka.MetadataRequestTopic{{TopicId: w.refusedTopicID}}}
		})
	}
	if key == kafka.KeyDeleteTopics && version >= 6 {
		add("topic ID", func(w *world) kwire.Message {
			return &kafka.DeleteTopicsRequest{Topics: []kafka.DeleteTopicsRequestDeleteTopicState{{TopicId: w.refusedTopicID}}, TimeoutMs: 120_000}
		})
	}
	return variants
}

func hasRefused(req kwire.Message, version int16) bool {
	for _, name := range kapi.Names(req, version) {
		if strings.HasPrefix(name, refusedPrefix) {
			return true
		}
	}
	return false
}

// withoutTopics returns nil if req cannot have null for its topics.
func withoutTopics(req kwire.Message, version int16) kwire.Message {
	for s := range neighbor.Slots(req, version) {
		if s.GoName == "Topics" && s.Nullable.Contains(version) {
			s.Value.SetZero()
			return req
		}
	}
	return nil
}

// with returns names with the refused name of one kind.
func (w *world) with(names neighbor.Names, kind kreflect.Entity) neighbor.Names {
	switch kind {
	case kreflect.TopicName:
		names.Topic = w.refused.Topic
	case kreflect.GroupID:
		names.Group = w.refused.Group
	case kreflect.TransactionalID:
		names.TransactionalID = w.refused.TransactionalID
	}
	return names
}

// request returns a request that a broker would execute. It has the first names, and the second wherever a list can hold them too.
func (w *world) request(key kafka.Key, version int16, names ...neighbor.Names) kwire.Message {
	if key == kafka.KeyFindCoordinator && version > 0 && names[len(names)-1] == w.with(w.allowed, kreflect.TransactionalID) {
		var keys []neighbor.Names // neighbor.Fill takes each key for a group
		for _, n := range names {
			keys = append(keys, neighbor.Names{Group: n.TransactionalID})
		}
		req := w.request(key, version, keys...).(*kafka.FindCoordinatorRequest)
		req.KeyType = 1
		return req
	}

	req := w.filled(key, version, names[0])
	if len(names) == 1 {
		return req
	}

	second := slices.Collect(neighbor.Slots(w.filled(key, version, names[1]), version))
	differs := func(f *kreflect.Field) bool { return f.Versions.Contains(version) && names[0].Of(f) != names[1].Of(f) }
	for i, s := range slices.Backward(slices.Collect(neighbor.Slots(req, version))) { // inner lists first
		if s.Array && (differs(s.Field) || s.Struct != nil && slices.ContainsFunc(s.Struct.Fields, differs)) {
			s.Value.Set(reflect.AppendSlice(s.Value, second[i].Value))
		}
	}
	if names[0].Topic != names[1].Topic {
		neighbor.SetMemberTopics(req, names[0].Topic, names[1].Topic)
	}
	return req
}

// values complete what neighbor.Fill sets, by the end of a field's path. nil stands for the zero value.
var values = map[string]any{
	"NumPartitions": 1, "ReplicationFactor": 1, "Count": 2, "Offset": 1, "CommittedOffset": 1, "Timestamp": -1, "ReplicaId": -1,
	"SessionTimeoutMs": 600_000, "RebalanceTimeoutMs": 600_000, "TransactionTimeoutMs": 900_000, "TimeoutMs": 120_000,
	"Configs.Name": "retention.ms", "Configs.Value": "77777777", "ConfigurationKeys": "retention.ms",
	"Protocols.Name": "range", "ProtocolName": "range", "RequireStable": true,
	"Topics.Assignments": nil, "Topics.Configs": nil, "ForgottenTopicsData": nil,
}

func (w *world) filled(key kafka.Key, version int16, names neighbor.Names) kwire.Message {
	req := neighbor.Fill(newRequest(key), version, names)
	for s := range neighbor.Slots(req, version) {
		for end, value := range values {
			if !strings.HasSuffix("."+s.Path, "."+end) {
				continue
			}
			switch value := value.(type) {
			case nil:
				s.Value.SetZero()
			case string:
				s.SetText(value)
			default:
				s.Value.Set(reflect.ValueOf(value).Convert(s.Value.Type()))
			}
		}
		if s.Entity == kreflect.ProducerID && !s.Array && key != kafka.KeyInitProducerId {
			s.Value.SetInt(w.producerIDs[names.TransactionalID])
		}
	}

	switch req := req.(type) {
	case *kafka.ConsumerGroupHeartbeatRequest:
		req.MemberId, req.TopicPartitions = "member", req.TopicPartitions[:0]
	case *kafka.ProduceRequest:
		req.TransactionalId = kwire.NullString{}
		if names.TransactionalID == w.refused.TransactionalID { // Kafka checks it only with such a batch
			options := &records.BuilderOptions{Transactional: true, Producer: &records.Producer{ID: w.producerIDs[names.TransactionalID]}}
			req.TransactionalId = kwire.StringOf(names.TransactionalID)
			req.TopicData[0].PartitionData[0].Records, _ = records.Build(options, records.Record{})
		}
	}
	return req
}
