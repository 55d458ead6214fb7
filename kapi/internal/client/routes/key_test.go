package routes

import (
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kwire"
)

func TestKeyOfAWholeRequest(t *testing.T) {
	transaction := Key{Target: apis.TransactionCoordinator, Name: "x"}
	for name, test := range map[string]struct {
		req  kwire.Message
		want Key
	}{
		"any broker":               {new(kafka.MetadataRequest), Key{Target: apis.AnyBroker}},
		"the controller":           {new(kafka.ElectLeadersRequest), Key{Target: apis.Controller}},
		"a group":                  {&kafka.HeartbeatRequest{GroupId: "g"}, Key{Target: apis.GroupCoordinator, Name: "g"}},
		"a group with an empty ID": {new(kafka.HeartbeatRequest), Key{Target: apis.GroupCoordinator}},
		"an empty list of groups":  {new(kafka.DescribeGroupsRequest), Key{Target: apis.AnyBroker}},
		"a transaction":            {&kafka.InitProducerIdRequest{TransactionalId: kwire.StringOf("x")}, transaction},
		"a producer without one":   {new(kafka.InitProducerIdRequest), Key{Target: apis.AnyBroker}},
		"a legacy field":           {&kafka.AddPartitionsToTxnRequest{V3AndBelowTransactionalId: "x"}, transaction},
	} {
		if got := ForRequest(apis.Of(test.req), test.req); got != test.want {
			t.Errorf("%s: got %+v, want %+v", name, got, test.want)
		}
	}
}

func TestKeyOfAConfiguration(t *testing.T) {
	for _, test := range []struct {
		resource  kenum.ConfigResourceType
		name      string
		want      Key
		isInvalid bool
	}{
		{resource: kenum.ConfigResourceTypeTopic, name: "2", want: Key{Target: apis.AnyBroker}},
		{resource: kenum.ConfigResourceTypeBroker, name: "", want: Key{Target: apis.AnyBroker}},
		{resource: kenum.ConfigResourceTypeBroker, name: "2", want: BrokerKey(2)},
		{resource: kenum.ConfigResourceTypeBrokerLogger, name: "2", want: BrokerKey(2)},
		{resource: kenum.ConfigResourceTypeBroker, name: "two", isInvalid: true},
		{resource: kenum.ConfigResourceTypeBroker, name: "4294967298", isInvalid: true},
	} {
		req := kafka.NewDescribeConfigsRequest()
		req.Resources = []kafka.DescribeConfigsRequestResource{{ResourceType: int8(test.resource), ResourceName: test.name}}
		a := apis.Of(req)
		item := a.Items.Request.Entries(req)[0]

		err := CheckItem(a, item)

		if got := ForItem(a, item); (err != nil) != test.isInvalid || (err == nil && got != test.want) {
			t.Errorf("%+v: got %+v and %v", test, got, err)
		}
	}
}

func TestOnlyKnownIDsDiffer(t *testing.T) {
	for _, test := range []struct {
		a, b string
		want bool
	}{{"a", "b", true}, {"a", "a", false}, {"a", "", false}, {"", "b", false}, {"", "", false}} {
		var a, b kwire.UUID
		copy(a[:], test.a)
		copy(b[:], test.b)

		if AreDifferentTopics(a, b) != test.want || AreDifferentClusters(test.a, test.b) != test.want {
			t.Errorf("%q and %q: want %v for both topics and clusters", test.a, test.b, test.want)
		}
	}
}
