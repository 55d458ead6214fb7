package proxies_test

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/neighbor"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

const refusedPrefix = "refused-"

// lastID numbers the worlds, and whatever else needs a new name.
var lastID atomic.Int64

// A world has an allowed and a refused name of each kind. Each topic has a record. Each group has commits for both
// topics. Each transactional ID has an open transaction, with the refused topic and the offsets of a group.
type world struct {
	suffix           string // of its names
	allowed, refused neighbor.Names
	refusedTopicID   kwire.UUID
	producerIDs      map[string]int64
	state            fields // at the start
}

// namedWorld returns a world that does not exist at the broker.
func namedWorld() *world {
	suffix := fmt.Sprintf(".%06d", lastID.Add(1))
	names := func(prefix string) neighbor.Names {
		return neighbor.Names{Topic: prefix + "topic" + suffix, Group: prefix + "group" + suffix, TransactionalID: prefix + "id" + suffix}
	}
	return &world{suffix: suffix, allowed: names("allowed-"), refused: names(refusedPrefix), producerIDs: map[string]int64{}}
}

// newWorld returns a world in which a request of an API has something to do.
func newWorld(admin *socket, key kafka.Key) *world {
	w := namedWorld()
	send := func(key kafka.Key, version int16, names ...neighbor.Names) kwire.Message {
		return admin.insist(w.request(key, version, names...), version)
	}

	if key != kafka.KeyCreateTopics {
		for _, topic := range send(kafka.KeyCreateTopics, 7, w.allowed, w.refused).(*kafka.CreateTopicsResponse).Topics {
			if topic.Name == w.refused.Topic {
				w.refusedTopicID = topic.TopicId
			}
		}
		for _, own := range []neighbor.Names{w.allowed, w.refused} {
			send(kafka.KeyProduce, 9, neighbor.Names{Topic: own.Topic})
			send(kafka.KeyFindCoordinator, 3, own)
			commit := w.request(kafka.KeyOffsetCommit, 8, w.allowed, w.refused).(*kafka.OffsetCommitRequest)
			commit.GroupId = own.Group
			commit.Topics[0].Partitions[0].CommittedOffset, commit.Topics[1].Partitions[0].CommittedOffset = 0, 0
			admin.insist(commit, 8)

			admin.insist(&kafka.FindCoordinatorRequest{Key: own.TransactionalID, KeyType: 1}, 3)
			w.producerIDs[own.TransactionalID] = send(kafka.KeyInitProducerId, 4, own).(*kafka.InitProducerIdResponse).ProducerId
			if key != kafka.KeyInitProducerId { // which would abort the transaction in the background
				send(kafka.KeyAddPartitionsToTxn, 3, w.with(own, kreflect.TopicName))
				send(kafka.KeyAddOffsetsToTxn, 3, own)
			}
		}
	}
	if key == kafka.KeyDescribeGroups || key == kafka.KeyConsumerGroupDescribe { // so that there is a member to describe
		w.join(admin, key)
	}
	w.state = w.describe(admin)
	return w
}

// join gives the allowed group a member that reads both topics.
func (w *world) join(admin *socket, key kafka.Key) {
	both := []neighbor.Names{w.allowed, w.with(w.allowed, kreflect.TopicName)}
	if key == kafka.KeyConsumerGroupDescribe {
		req := w.request(kafka.KeyConsumerGroupHeartbeat, 1, both...).(*kafka.ConsumerGroupHeartbeatRequest)
		for isAssigned := false; !isAssigned; time.Sleep(20 * time.Millisecond) {
			resp := admin.insist(req, 1).(*kafka.ConsumerGroupHeartbeatResponse)
			req.MemberEpoch, isAssigned = resp.MemberEpoch, resp.Assignment != nil && len(resp.Assignment.TopicPartitions) == 2
		}
		return
	}

	joined := admin.insist(w.request(kafka.KeyJoinGroup, 3, both...), 3).(*kafka.JoinGroupResponse)
	sync := w.request(kafka.KeySyncGroup, 2, both...).(*kafka.SyncGroupRequest)
	sync.GenerationId, sync.MemberId, sync.Assignments[0].MemberId = joined.GenerationId, joined.MemberId, joined.MemberId
	admin.insist(sync, 2)
}

// describe returns what the broker tells about the world.
func (w *world) describe(admin *socket) fields {
	check(admin.t, cluster.Within(func() error { // EndTxn returns before the transaction has ended
		resp := admin.call(w.request(kafka.KeyDescribeTransactions, 0, w.allowed, w.refused), 0)
		if text := fmt.Sprint(resp); strings.Contains(text, "Prepare") {
			return errors.New(text)
		}
		return nil
	}))

	state := fields{}
	for _, api := range []struct {
		key     kafka.Key
		version int16
	}{
		{kafka.KeyMetadata, 9}, {kafka.KeyFetch, 12}, {kafka.KeyDescribeConfigs, 4}, {kafka.KeyOffsetFetch, 8},
		{kafka.KeyListGroups, 4}, {kafka.KeyDescribeTransactions, 0},
	} {
		resp := admin.call(w.request(api.key, api.version, w.allowed, w.refused), api.version)
		for path, value := range w.fieldsOf(resp, api.version) {
			state["afterward, "+api.key.String()+" has "+path] = value
		}
	}
	return state
}

// awaitMetadata returns once the broker knows all that the controller has done so far.
func (s *socket) awaitMetadata() {
	marker := namedWorld()
	s.insist(marker.request(kafka.KeyCreateTopics, 7, marker.allowed), 7)
	s.insist(marker.request(kafka.KeyMetadata, 9, marker.allowed), 9)
}

// fields has the values in a message by path. An element is known by its name, because clients ignore the order:
//
//	"Topics[refused-topic].Partitions[0].ErrorCode": "TOPIC_AUTHORIZATION_FAILED"
type fields map[string]string

// differences omits what follows from a different code: the other fields of its struct.
func (want fields) differences(got fields) (found []string) {
	paths := maps.Clone(want)
	maps.Copy(paths, got)
	maps.DeleteFunc(paths, func(path, _ string) bool { return want[path] == got[path] })

	for code := range maps.Clone(paths) {
		if parent, isCode := strings.CutSuffix(code, "ErrorCode"); isCode && want[code] != "" && got[code] != "" {
			maps.DeleteFunc(paths, func(path, _ string) bool { return path != code && strings.HasPrefix(path, parent) })
		}
	}
	for path := range paths {
		found = append(found, fmt.Sprintf("%s: %s, %s", path, cmp.Or(want[path], "absent"), cmp.Or(got[path], "absent")))
	}
	return found
}

// varying has the fields that depend on the world, the route or the time. They count only as zero, -1 or anything else.
var varying = []string{"TopicId", "ProducerId", "MemberId", "Leader", "Port", "SessionId", "Records", "TransactionStartTimeMs", "LastTimestamp", "Timestamp"}

var inAnotherWorld = regexp.MustCompile(`\.\d+]`)

func (w *world) fieldsOf(m kwire.Message, version int16) fields {
	all := fields{}
	var add func(path string, v reflect.Value, s *kreflect.Struct)
	add = func(path string, v reflect.Value, s *kreflect.Struct) {
		if v = reflect.Indirect(v); !v.IsValid() || inAnotherWorld.MatchString(path) {
			return
		}
		for _, f := range s.Fields {
			switch field := v.FieldByName(f.GoName); {
			case !f.Versions.Contains(version):
			case f.Struct == nil:
				all[path+f.GoName] = w.valueOf(f, field)
			case !f.Array:
				add(path+f.GoName+".", field, f.Struct)
			default:
				for i := range field.Len() {
					name := cmp.Or(w.nameOf(field.Index(i), f.Struct, version), fmt.Sprint(i))
					add(path+f.GoName+"["+name+"].", field.Index(i), f.Struct)
				}
			}
		}
	}
	schema, _ := kreflect.Of(m)
	add("", reflect.ValueOf(m), schema.Body)
	return all
}

func (w *world) nameOf(element reflect.Value, s *kreflect.Struct, version int16) string {
	for _, f := range s.Fields {
		if f.Versions.Contains(version) && (w.allowed.Of(f) != "" || f.GoName == "Name" && f.Kind == kreflect.String) {
			return strings.TrimSuffix(cmp.Or(neighbor.Slot{Value: element.FieldByName(f.GoName)}.Texts()...), w.suffix)
		}
	}
	return ""
}

func (w *world) valueOf(f *kreflect.Field, v reflect.Value) string {
	text := fmt.Sprint(v)
	switch value := v.Interface().(type) {
	case string, []byte:
		text = fmt.Sprintf("%q", value)
	case kwire.NullString:
		if text = "null"; value.Valid {
			text = fmt.Sprintf("%q", value.Value)
		}
	}
	if slices.Contains(varying, f.GoName) && !v.IsZero() && text != "-1" && text != `""` {
		return "set"
	}
	return strings.ReplaceAll(text, w.suffix, "")
}
