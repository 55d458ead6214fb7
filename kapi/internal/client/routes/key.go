package routes

import (
	"cmp"
	"fmt"
	"strconv"

	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kapi/internal/shared/fault"
	"github.com/kgen-go/kgen/kapi/internal/shared/itemlist"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kwire"
)

// This file decides which broker a request is for. The result is a Key, which
// lookup.go turns into an address. Some requests are sent whole, and others are split
// into items, such as partitions, that each have their own key:
//
//	                                    target            name      number
//	a Heartbeat for the group g         GroupCoordinator  "g"
//	partition orders-3 in ListOffsets   PartitionLeader   "orders"  3
//	the topic orders in CreateTopics    Controller
//	broker "2" in DescribeConfigs       ParticularBroker            2
//	a topic in DescribeConfigs          AnyBroker

// A Key names the broker that a request or an item must go to.
type Key struct {
	Target apis.Target
	Name   string // the group, transactional ID or topic
	Number int32  // the partition or node ID

	TopicID kwire.UUID // only for a partition whose topic has no name
}

// Bootstrap names the broker at the first bootstrap address.
var Bootstrap = Key{Target: apis.ParticularBroker, Name: "bootstrap"}

// LeaderKey names the leader of a partition.
func LeaderKey(topic string, partition int32) Key {
	return Key{Target: apis.PartitionLeader, Name: topic, Number: partition}
}

// LeaderKeyOf returns the key of a partition in a request.
func LeaderKeyOf(partition itemlist.Entry) Key {
	if partition.HasOnlyID() {
		return Key{Target: apis.PartitionLeader, TopicID: partition.Key().TopicID, Number: partition.Number()}
	}
	return Key{Target: apis.PartitionLeader, Name: partition.Name(), Number: partition.Number()}
}

// IsByTopicID reports whether k is for a partition whose topic has no name.
func (k Key) IsByTopicID() bool { return k.TopicID != kwire.UUID{} }

// Label identifies the partition of k in an error message.
func (k Key) Label() string {
	if k.IsByTopicID() {
		return fault.PartitionLabel(k.TopicID.String(), k.Number)
	}
	return fault.PartitionLabel(k.Name, k.Number)
}

// BrokerKey names the broker with a node ID.
func BrokerKey(node int32) Key { return Key{Target: apis.ParticularBroker, Number: node} }

// ForRequest returns the key of a request that is sent whole.
func ForRequest(a *apis.API, req kwire.Message) Key {
	var id string
	switch a.Target {
	case apis.GroupCoordinator:
		id = byname.String(byname.Field(req, "GroupId")).Value
	case apis.TransactionCoordinator:
		id = transactionalID(req)
	}

	// A request with a list of groups is sent whole only if that list is empty.
	listsGroups := a.Target == apis.GroupCoordinator && a.Items != nil
	if listsGroups && id == "" {
		return Key{Target: apis.AnyBroker}
	}
	return keyForID(a, id)
}

// transactionalID returns the transactional ID in req, or "". AddPartitionsToTxn has it in
// Transactions or in V3AndBelowTransactionalId, depending on the version.
func transactionalID(req kwire.Message) string {
	if list := byname.Field(req, "Transactions"); byname.IsSet(list) {
		return list.Index(0).FieldByName("TransactionalId").String()
	}

	id := byname.String(byname.Field(req, "TransactionalId"))
	legacyID := byname.String(byname.Field(req, "V3AndBelowTransactionalId"))
	return cmp.Or(id.Value, legacyID.Value)
}

// keyForID returns the key for the API's target. Only coordinators depend on id, which is a
// group or transactional ID. The empty string is a valid group ID, but any broker can serve a
// producer without a transactional ID.
func keyForID(a *apis.API, id string) Key {
	switch {
	case a.Target == apis.Controller:
		return Key{Target: apis.Controller}
	case a.Target == apis.GroupCoordinator || (a.Target == apis.TransactionCoordinator && id != ""):
		return Key{Target: a.Target, Name: id}
	}
	return Key{Target: apis.AnyBroker}
}

// ForItem returns the key of one item of a request, which has passed CheckItem.
func ForItem(a *apis.API, item itemlist.Entry) Key {
	switch {
	case a.Target == apis.PartitionLeader:
		return LeaderKeyOf(item)
	case isConfigOfOneBroker(item):
		node, _ := strconv.ParseInt(item.Name(), 10, 32)
		return BrokerKey(int32(node))
	}
	return keyForID(a, item.Name())
}

// CheckItem fails if an item of a request can have no key.
func CheckItem(a *apis.API, item itemlist.Entry) error {
	if a.Target == apis.PartitionLeader || !isConfigOfOneBroker(item) {
		return nil
	}
	if _, err := strconv.ParseInt(item.Name(), 10, 32); err != nil {
		return fmt.Errorf("invalid broker %q: want a node ID", item.Name())
	}
	return nil
}

// isConfigOfOneBroker reports whether item is a configuration resource that only its own broker
// can serve. The item must not be a partition; its number is then a resource type, or 0.
func isConfigOfOneBroker(item itemlist.Entry) bool {
	resource := kenum.ConfigResourceType(item.Number())
	isBroker := resource == kenum.ConfigResourceTypeBroker || resource == kenum.ConfigResourceTypeBrokerLogger
	return isBroker && item.Name() != "" // an empty name means the defaults for all brokers
}
