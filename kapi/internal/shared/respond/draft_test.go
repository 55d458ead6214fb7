package respond

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/internal/testing/randomvalue"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/someapis"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kapi/internal/shared/itemlist"
	"github.com/kgen-go/kgen/kapi/internal/shared/legacy"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// messagesOf returns a new request and response, or nil for an API without
// versions.
func messagesOf(t *testing.T, key kafka.Key) (req, resp kwire.Message) {
	t.Helper()
	req, err := kafka.NewRequest(key)
	if err != nil {
		return nil, nil
	}
	if resp, err = kafka.NewResponse(key); err != nil {
		t.Fatal(err)
	}
	return req, resp
}

// conformance/clients compares failed responses of all APIs with Kafka's. These have
// something special.
func TestFail(t *testing.T) {
	fetch := &kafka.FetchRequest{Topics: []kafka.FetchRequestTopic{
		{Topic: "t", Partitions: []kafka.FetchRequestPartition{{Partition: 3}}},
	}}
	features := &kafka.UpdateFeaturesRequest{FeatureUpdates: make([]kafka.UpdateFeaturesRequestFeatureUpdateKey, 1)}

	for _, c := range []struct {
		req, resp kwire.Message
		version   int16
		want      string
	}{
		{fetch, kafka.NewFetchResponse(), 12, `{ErrorCode: NOT_CONTROLLER, Responses: [{Topic: "t", Partitions: [` +
			`{PartitionIndex: 3, ErrorCode: NOT_CONTROLLER, HighWatermark: -1, Records: (0 bytes)}]}]}`},
		{fetch, kafka.NewFetchResponse(), 13, "{ErrorCode: NOT_CONTROLLER}"},
		{features, kafka.NewUpdateFeaturesResponse(), 0, "{ErrorCode: NOT_CONTROLLER}"},
		{
			kafka.NewDescribeClientQuotasRequest(),
			kafka.NewDescribeClientQuotasResponse(),
			1,
			"{ErrorCode: NOT_CONTROLLER, Entries: null}",
		},
	} {
		c.resp = ErrorResponse(c.resp, c.req, c.version, kerror.NotController)
		if got := kreflect.Log(c.resp).String(); got != c.resp.Info().Name+c.want {
			t.Errorf("v%d: got  %s\nwant %s", c.version, got, c.want)
		}
	}
}

// Ask must be able to match a result to each item, and to build one for a failed item.
func TestItemListsMatchResults(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for _, key := range kafka.Keys() {
		list := apis.ByKey(key).Items
		if list == nil {
			continue
		}

		req, resp := messagesOf(t, key)
		version := req.Info().Highest
		for len(list.Request.Entries(req)) < 2 {
			randomvalue.Fill(r, req, messages.Schema(req.Info().Name), version)
		}

		items := list.Request.Entries(req)
		results := list.Response.Entries(ErrorResponse(resp, req, version, kerror.NotController))
		if !slices.EqualFunc(items, results, func(a, b itemlist.Entry) bool { return a.Key() == b.Key() }) {
			t.Errorf("%s: got results %v for items %v", key, results, items)
		}
	}
}

// Servers must answer the same with a package that has fewer APIs and versions.
func TestResultsOfOtherPackages(t *testing.T) {
	r := rand.New(rand.NewPCG(9, 10))
	for _, key := range someapis.Keys() {
		req, resp := messagesOf(t, kafka.Key(key))
		lowest := max(legacy.ListFrom(req), req.Info().Lowest)
		for version := lowest; version <= req.Info().Highest; version++ {
			for _, code := range []kerror.Code{kerror.None, kerror.NotController} {
				randomvalue.Fill(r, req, messages.Schema(req.Info().Name), version)
				body, err := req.Encode(nil, version)
				if err != nil {
					t.Fatal(err)
				}
				resp = ErrorResponse(resp, req, version, code)

				otherReq, err := someapis.NewRequest(key)
				if err != nil {
					t.Fatal(err)
				}
				if err := otherReq.Decode(body, version); err != nil {
					t.Fatal(err)
				}
				otherResp, err := someapis.NewResponse(key)
				if err != nil {
					t.Fatal(err)
				}
				otherResp = ErrorResponse(otherResp, otherReq, version, code)

				if got, want := kreflect.Log(otherResp).String(), kreflect.Log(resp).String(); got != want {
					t.Errorf("%s v%d, %s: got  %s\nwant %s", key, version, code, got, want)
				}
			}
		}
	}
}

// Handlers must find the same results, whatever the version of the client.
func TestPrefilledResponseHasFieldsOfOtherVersions(t *testing.T) {
	for _, c := range []struct {
		req, resp kwire.Message
		version   int16
		want      string
	}{
		{
			&kafka.CreateTopicsRequest{Topics: []kafka.CreateTopicsRequestCreatableTopic{
				{Name: "t", NumPartitions: 3, ReplicationFactor: 2},
			}},
			kafka.NewCreateTopicsResponse(), 4, `{Topics: [{Name: "t", NumPartitions: 3, ReplicationFactor: 2}]}`,
		},
		{
			&kafka.UpdateFeaturesRequest{FeatureUpdates: []kafka.UpdateFeaturesRequestFeatureUpdateKey{{Feature: "f"}}},
			kafka.NewUpdateFeaturesResponse(), 2, `{Results: [{Feature: "f"}]}`,
		},
		{
			&kafka.FindCoordinatorRequest{CoordinatorKeys: []string{"g"}},
			kafka.NewFindCoordinatorResponse(), 0, `{Coordinators: [{Key: "g"}]}`,
		},
	} {
		h := NewRules(0, c.req, c.resp)
		if got := kreflect.Log(h.Start(c.req, c.version).Resp).String(); got != c.resp.Info().Name+c.want {
			t.Errorf("v%d: got  %s\nwant %s", c.version, got, c.want)
		}
	}
}

// Handlers can tell nil from empty, although both encode alike in these fields.
func TestPrefilledSlicesAreNilOrEmpty(t *testing.T) {
	shareFetch := kafka.NewShareFetchRequest()
	kwire.Add(&kwire.Add(&shareFetch.Topics).Partitions)

	for _, c := range []struct {
		req     kwire.Message
		path    []string // through the first element of each slice
		wantNil bool
	}{
		{&kafka.MetadataRequest{}, []string{"Topics"}, false},
		{&kafka.MetadataRequest{Topics: make([]kafka.MetadataRequestTopic, 1)}, []string{"Topics", "Partitions"}, true},
		{&kafka.DescribeLogDirsRequest{}, []string{"Results"}, true},
		{&kafka.OffsetFetchRequest{}, []string{"Topics"}, true},
		{
			&kafka.AlterClientQuotasRequest{Entries: make([]kafka.AlterClientQuotasRequestEntryData, 1)},
			[]string{"Entries", "Entity"},
			false,
		},
		{shareFetch, []string{"Responses", "Partitions", "Records"}, false},
	} {
		info := c.req.Info()
		_, resp := messagesOf(t, kafka.Key(info.APIKey))
		v := byname.Body(NewRules(kafka.Key(info.APIKey), c.req, resp).outline(c.req, info.Highest))

		for _, name := range c.path {
			if v.Kind() == reflect.Slice {
				v = v.Index(0)
			}
			v = v.FieldByName(name)
		}
		if v.IsNil() != c.wantNil {
			t.Errorf("%s: %v is %#v, want nil: %v", info.Name, c.path, v, c.wantNil)
		}
	}
}
