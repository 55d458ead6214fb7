package proxy

import (
	"bytes"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// tenantRequest returns what the broker receives when tenant red sends m.
func tenantRequest(m kwire.Message, version int16) ([]byte, error) {
	return addPrefix(must(kapi.RequestFrame(must(kafka.AppendRequest(nil, 1, "c", m, version))[4:])), "red.")
}

// tenantResponse replaces m with what tenant red receives.
func tenantResponse(m kwire.Message, version int16) {
	content := must(kafka.AppendResponse(nil, 1, m, version))[4:]
	content = must(removePrefix(must(kapi.ResponseFrame(content, kafka.Key(m.Info().APIKey), version)), "red."))
	must(kafka.DecodeResponse(content, m, version))
}

func TestTenantForwarding(t *testing.T) {
	p := must(ForTenant("red"))
	defer p.Close()
	testForwarding(t, p, true)
}

func TestTenantPrefixesCannotOverlap(t *testing.T) {
	for _, name := range []string{"red.x", "red_x"} {
		if _, err := ForTenant(name); err == nil {
			t.Errorf("ForTenant(%q) succeeded, want an error", name)
		}
	}
}

func TestTenantSeesOnlyAllowedVersions(t *testing.T) {
	b := must(fakebroker.New())
	defer b.Close()
	kapi.Handle(&b.Server, func(*kafka.RequestHeader, *kafka.DeleteAclsRequest, *kafka.DeleteAclsResponse) error {
		return nil
	})

	p := must(ForTenant("red"))
	defer p.Close()
	conn := must(kapi.Dial(t.Context(), must(p.Listen(b.Addr().String())).String(), "test"))
	defer conn.Close()

	versions := conn.Versions()
	if _, found := versions[kafka.KeyDeleteAcls]; found || versions[kafka.KeyFetch].Highest != 12 {
		t.Errorf("Versions() = %v, want Fetch up to v12 and no DeleteAcls", versions)
	}
}

// harmless lists the string and UUID fields that may pass unchanged because they give no
// access to a topic, group or transaction. An entry is Field, Parent.Field or API.Field.
var harmless = strings.Fields(`
	ClientSoftwareName ClientSoftwareVersion ClientId ClientHost ClusterId Host Rack RackId
	Mechanism Mechanisms ErrorMessage BatchIndexErrorMessage Reason
	MemberId GroupInstanceId InstanceId Leader ProtocolType ProtocolName ProtocolData ServerAssignor AssignorName
	GroupState GroupType StatesFilter TypesFilter StateFilters UnknownStateFilters TransactionState
	CommittedMetadata Metadata ConfigurationKeys Value Documentation
	Configs.Name Synonyms.Name Protocols.Name Listeners.Name SupportedFeatures.Name FinalizedFeatures.Name
	DescribeQuorum.TopicName DescribeQuorum.ReplicaDirectoryId ConsumerGroupDescribe.SubscribedTopicRegex
	Metadata.TopicId ConsumerGroupHeartbeat.TopicId ConsumerGroupDescribe.TopicId
	CreateTopics.TopicId DescribeTopicPartitions.TopicId
`)

// mayNameResource reports whether f is a string or a UUID that is not listed as harmless.
func mayNameResource(api kafka.Key, parent string, f *kreflect.Field) bool {
	isHarmless := slices.ContainsFunc(harmless, func(entry string) bool {
		return entry == f.GoName || entry == api.String()+"."+f.GoName || entry == parent+"."+f.GoName
	})
	return (f.Kind == kreflect.String || f.Kind == kreflect.UUID) && !isHarmless
}

// walk calls visit for each value of a version, with the name of the enclosing field. If
// grow is set, it first adds an element to each array and allocates each struct.
func walk(m kwire.Message, version int16, grow bool, visit func(parent string, f *kreflect.Field, v reflect.Value)) {
	var fields func(parent string, s *kreflect.Struct, v reflect.Value)
	fields = func(parent string, s *kreflect.Struct, v reflect.Value) {
		if grow {
			v.Addr().Interface().(interface{ SetDefaults() }).SetDefaults()
		}
		for _, f := range s.Fields {
			if !f.Versions.Contains(version) {
				continue
			}

			v := v.FieldByName(f.GoName)
			if grow && f.Array {
				v.Set(reflect.MakeSlice(v.Type(), 1, 1))
			} else if grow && v.Kind() == reflect.Pointer {
				v.Set(reflect.New(v.Type().Elem()))
			}
			if (f.Array && v.Len() == 0) || (v.Kind() == reflect.Pointer && v.IsNil()) {
				continue
			}

			if f.Array {
				v = v.Index(0)
			}
			if f.Struct != nil {
				fields(f.GoName, f.Struct, reflect.Indirect(v))
			} else {
				visit(parent, f, v)
			}
		}
	}

	fields("", must(kreflect.Of(m)).Body, reflect.ValueOf(m).Elem())
}

// fill sets every string to name, and every resource type to that of topics. It sets no
// pattern in a heartbeat, which TestTenantHeartbeat covers.
func fill(m kwire.Message, version int16, name string) kwire.Message {
	walk(m, version, true, func(_ string, f *kreflect.Field, v reflect.Value) {
		switch {
		case v.Kind() == reflect.String:
			v.SetString(name)
		case f.Kind == kreflect.String:
			v.Set(reflect.ValueOf(kwire.StringOf(name)))
		case f.GoName == "ResourceType":
			v.SetInt(2)
		}
	})

	if heartbeat, isHeartbeat := m.(*kafka.ConsumerGroupHeartbeatRequest); isHeartbeat {
		heartbeat.SubscribedTopicRegex = kwire.NullString{}
	}
	return m
}

// checkNames fails for each UUID, and each string other than want, unless it is harmless.
func checkNames(t *testing.T, m kwire.Message, version int16, want string) {
	walk(m, version, false, func(parent string, f *kreflect.Field, v reflect.Value) {
		isName := mayNameResource(kafka.Key(m.Info().APIKey), parent, f)
		got := v.Interface()
		isUnsetPattern := f.GoName == "SubscribedTopicRegex" && got == kwire.NullString{}
		if isName && !isUnsetPattern && got != want && got != kwire.StringOf(want) {
			t.Errorf("%s v%d: %s.%s = %v, want %q", m.Info().Name, version, parent, f.GoName, got, want)
		}
	})
}

// Every version of every API is either rejected or has all its names rewritten.
func TestTenantFailsClosed(t *testing.T) {
	for key, versions := range kapi.Ours() {
		for version := versions.Lowest; version <= versions.Highest; version++ {
			for _, name := range []string{"blue.x", "", "__consumer_offsets"} {
				content, err := tenantRequest(fill(must(kafka.NewRequest(key)), version, name), version)
				if highest, found := allowed[key]; (err == nil) != (found && version <= highest) {
					t.Errorf("%v v%d: got error %v", key, version, err)
				}
				if err != nil {
					continue
				}
				_, req, err := kafka.DecodeRequest(content)
				checkNames(t, must(req, err), version, "red."+name)

				own := fill(must(kafka.NewResponse(key)), version, "red."+name)
				tenantResponse(own, version)
				checkNames(t, own, version, name)

				foreign := fill(must(kafka.NewResponse(key)), version, "white."+name)
				tenantResponse(foreign, version)
				checkNames(t, foreign, version, "removed")
			}
		}
	}
}

func TestTenantRejects(t *testing.T) {
	const topic, broker, group = 2, 4, 32
	for _, m := range []kwire.Message{
		&kafka.DeleteAclsRequest{Filters: []kafka.DeleteAclsRequestFilter{{ResourceTypeFilter: topic}}},
		&kafka.DeleteTopicsRequest{Topics: []kafka.DeleteTopicsRequestDeleteTopicState{{TopicId: kwire.UUID{7}}}},
		&kafka.DeleteShareGroupStateRequest{GroupId: "g"},
		&kafka.ListTransactionsRequest{TransactionalIdPattern: kwire.StringOf(".*")},
		&kafka.DescribeConfigsRequest{Resources: []kafka.DescribeConfigsRequestResource{{ResourceType: broker}}},
		&kafka.AlterConfigsRequest{Resources: []kafka.AlterConfigsRequestResource{
			{ResourceType: topic}, {ResourceType: group},
		}},
		&kafka.IncrementalAlterConfigsRequest{Resources: []kafka.IncrementalAlterConfigsRequestAlterConfigsResource{
			{ResourceType: broker},
		}},
	} {
		if _, err := tenantRequest(m, m.Info().HighestStable()); err == nil {
			t.Errorf("%v reaches the broker", kreflect.Log(m))
		}
	}
}

// librdkafka sends no heartbeat unless version 1 is advertised, which can have a pattern.
func TestTenantHeartbeat(t *testing.T) {
	for name, test := range map[string]struct {
		pattern   kwire.NullString
		isAllowed bool
	}{
		"null pattern":            {kwire.NullString{}, true},
		"empty pattern":           {kwire.StringOf(""), true},
		"pattern":                 {kwire.StringOf(".*"), false},
		"pattern with the prefix": {kwire.StringOf(`red\..*`), false},
	} {
		t.Run(name, func(t *testing.T) {
			seen := make(chan *kafka.ConsumerGroupHeartbeatRequest, 1)
			conn := dialThrough(t, must(ForTenant("red")), brokerWithHeartbeats(t, seen))
			if got := conn.Versions()[kafka.KeyConsumerGroupHeartbeat]; got.Highest != 1 {
				t.Fatalf("the proxy advertises ConsumerGroupHeartbeat %v, want up to version 1", got)
			}

			req := kafka.NewConsumerGroupHeartbeatRequest()
			req.GroupId, req.MemberId = "g", "m"
			req.SubscribedTopicNames, req.SubscribedTopicRegex = []string{"orders"}, test.pattern
			_, err := kapi.DoContext(t.Context(), conn, req)

			if !test.isAllowed {
				if err == nil || len(seen) > 0 {
					t.Errorf("DoContext returned %v and the broker got %d heartbeats, want an error and none",
						err, len(seen))
				}
				return
			}

			if err != nil {
				t.Fatalf("DoContext: %v", err)
			}
			got := <-seen
			if got.GroupId != "red.g" ||
				!slices.Equal(got.SubscribedTopicNames, []string{"red.orders"}) ||
				got.SubscribedTopicRegex != test.pattern {
				t.Errorf("the broker got %v, want group red.g, topic red.orders and pattern %v",
					kreflect.Log(got), test.pattern)
			}
		})
	}
}

// brokerWithHeartbeats starts a broker that passes each ConsumerGroupHeartbeat request to seen.
func brokerWithHeartbeats(t *testing.T, seen chan<- *kafka.ConsumerGroupHeartbeatRequest) *fakebroker.Broker {
	b := fakebroker.NewUnstarted()
	kapi.Handle(&b.Server, func(
		_ *kafka.RequestHeader, req *kafka.ConsumerGroupHeartbeatRequest, _ *kafka.ConsumerGroupHeartbeatResponse,
	) error {
		seen <- req
		return nil
	})

	if err := b.Start("127.0.0.1:0"); err != nil {
		t.Fatalf("Start: %v", err)
	}
	t.Cleanup(func() { b.Close() })
	return b
}

func TestTenantCursor(t *testing.T) {
	type cursor = kafka.DescribeTopicPartitionsResponseCursor
	for name, want := range map[string]*cursor{
		"blue.x":  {},
		"red.x":   {TopicName: "x", PartitionIndex: 3},
		"white.x": nil,
	} {
		resp := &kafka.DescribeTopicPartitionsResponse{NextCursor: &cursor{TopicName: name, PartitionIndex: 3}}
		tenantResponse(resp, 0)
		if !reflect.DeepEqual(resp.NextCursor, want) {
			t.Errorf("cursor at %s: got %+v, want %+v", name, resp.NextCursor, want)
		}
	}
}

func TestTenantDescribesQuorum(t *testing.T) {
	content := must(tenantRequest(fill(&kafka.DescribeQuorumRequest{}, 2, "__cluster_metadata"), 2))
	resp := &kafka.DescribeQuorumResponse{}
	tenantResponse(fill(resp, 2, "__cluster_metadata"), 2)
	if bytes.Contains(content, []byte("red.")) || len(resp.Topics) != 1 {
		t.Errorf("the broker gets %q and the client %+v", content, resp)
	}
}
