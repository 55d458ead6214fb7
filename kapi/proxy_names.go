package kapi

import (
	"iter"

	"github.com/kgen-go/kgen/kapi/internal/gateway/names"
	"github.com/kgen-go/kgen/kapi/internal/shared/lazy"
	"github.com/kgen-go/kgen/kframe"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// Names iterates over the topics, groups and transactional IDs that a request or response names in a version. The
// kind is [kreflect.TopicName], [kreflect.GroupID] or [kreflect.TransactionalID]. A name can occur more than once.
//
// Unlike [kreflect.Visit], Names also finds those in configurations, ACLs, subscriptions and assignments, and the keys
// in FindCoordinator, which in a response all count as groups. It yields nothing for a topic ID, for a pattern, or for
// a null list that stands for everything. An ACL's name is yielded as it is, even if it is a prefix or "*".
//
// The kind of a field whose name starts with ResourceName comes from the ResourceType field beside
// it. But if your schema marks that field as a topic, a group or a transactional ID, the mark
// decides, also for [Gateway.Allow] and [Gateway.Tenant].
func Names(m kwire.Message, version int16) iter.Seq2[kreflect.Entity, string] {
	return func(yield func(kreflect.Entity, string) bool) {
		more := true
		names.Rename(m, m, version, func(kind kreflect.Entity, name string) (string, bool) {
			more = more && yield(kind, name)
			return name, true
		})
	}
}

// TopicNames returns a selection of all topic names in request and response frames. It
// includes the names in ACLs and configurations, but not the "*" for all topics. It also
// includes the names in the subscriptions and assignments that members of consumer groups
// exchange.
//
// It selects nothing, and reports no error, for a topic that is identified only by ID, as in Produce
// and Fetch from version 13, OffsetCommit and OffsetFetch from 10, TxnOffsetCommit from 6, and the APIs
// of share groups. DeleteTopics and Metadata accept either a name or an ID. So current clients get past a
// filter or an audit that relies on this selection. Use [Gateway.Allow] or [Gateway.Inspect] for those.
//
// Nor does it select patterns that match topic names. In a message that you generate, it finds a new
// field only if the schema gives that field "entityType": "topicName".
//
// A malformed subscription or assignment causes no error. The selection includes its topic names if
// all of them can be read, as in the incomplete subscriptions of kafka-go, and none of them otherwise.
// However, Filter fails if it must remove a topic whose entry is cut short.
func TopicNames() *kframe.Selection[string] { return topicNames.Get(selectTopicNames) }

var topicNames lazy.Value[*kframe.Selection[string]]

func selectTopicNames() *kframe.Selection[string] {
	marked := kframe.Join(
		kframe.Must(kframe.Entity[string](kreflect.TopicName)),
		kframe.Must(kframe.Entity[string](kreflect.TopicResource)),
	)
	return names.SelectInMembers(marked.Where(func(name *string) bool { return *name != "*" }))
}
