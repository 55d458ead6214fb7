package policy

import (
	"fmt"
	"math"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

type handled []kafka.Key

func (h handled) Handler(key kafka.Key) (kwire.Message, bool) {
	req, _ := kafka.NewRequest(key)
	return req, slices.Contains(h, key)
}

// reusedKey has a handler for each key, whose request is not Kafka's for that key.
type reusedKey struct{}

func (reusedKey) Handler(kafka.Key) (kwire.Message, bool) { return new(kafka.EnvelopeRequest), true }

func TestLastVersion(t *testing.T) {
	const all = math.MaxInt16
	keys := []kafka.Key{kafka.KeyProduce, kafka.KeyFetch, kafka.KeyShareFetch, kafka.KeyMetadata, kafka.KeyDescribeAcls, kafka.KeySaslHandshake}
	for name, test := range map[string]struct {
		policy Policy
		want   []int16 // for each of keys; ShareFetch starts at version 1
	}{
		"no policy":               {Policy{Handlers: handled{}}, []int16{all, all, all, all, all, all}},
		"a handler for Produce":   {Policy{Handlers: handled{kafka.KeyProduce}}, []int16{12, all, all, all, all, all}},
		"a handler for Fetch":     {Policy{Handlers: handled{kafka.KeyFetch}}, []int16{all, 12, 0, all, all, all}},
		"Inspect":                 {Policy{Inspects: true, Handlers: handled{}}, []int16{12, 12, 0, all, all, all}},
		"Inspect with TopicIDs":   {Policy{Inspects: true, TopicIDs: true, Handlers: handled{}}, []int16{all, all, all, all, all, all}},
		"Allow":                   {Policy{Confines: true, Handlers: handled{}}, []int16{12, 12, -1, 13, -1, all}},
		"Allow with private APIs": {Policy{Confines: true, Handlers: reusedKey{}}, []int16{all, all, all, all, all, all}},
	} {
		t.Run(name, func(t *testing.T) {
			var got []int16
			for _, key := range keys {
				last, _ := test.policy.LastVersion(key)
				got = append(got, last)
			}

			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("for %v (-want +got):\n%s", keys, diff)
			}
		})
	}
}

// A fork may rename a field, which changes no bytes.
func TestRenamedTopicIDIsFound(t *testing.T) {
	var renamed func(*kreflect.Struct) *kreflect.Struct
	renamed = func(s *kreflect.Struct) *kreflect.Struct {
		fork := new(kreflect.Struct)
		for _, original := range s.Fields {
			f := *original
			if f.Name += "2"; f.Struct != nil {
				f.Struct = renamed(f.Struct)
			}
			fork.Fields = append(fork.Fields, &f)
		}
		return fork
	}

	for key, want := range map[kafka.Key]int16{kafka.KeyOffsetCommit: 9, kafka.KeyOffsetFetch: 9, kafka.KeyTxnOffsetCommit: 5, kafka.KeyJoinGroup: math.MaxInt16} {
		req, _ := kafka.NewRequest(key)
		schema, err := kreflect.Of(req)
		if err != nil {
			t.Fatal(err)
		}
		if got := lastWithoutTopicID(renamed(schema.Body)); got != want {
			t.Errorf("%v has names up to version %d, want %d", key, got, want)
		}
	}
}

func TestCheckIDs(t *testing.T) {
	byName := kafka.DeleteTopicsRequestDeleteTopicState{Name: kwire.StringOf("orders")}
	byID := kafka.DeleteTopicsRequestDeleteTopicState{TopicId: kwire.UUID{1}}
	for name, test := range map[string]struct {
		inspects  bool
		req       kwire.Message
		isRefused bool
	}{
		"deletion by name":             {true, &kafka.DeleteTopicsRequest{Topics: []kafka.DeleteTopicsRequestDeleteTopicState{byName}}, false},
		"deletion by name and ID":      {true, &kafka.DeleteTopicsRequest{Topics: []kafka.DeleteTopicsRequestDeleteTopicState{byName, byID, byName}}, true},
		"share group":                  {true, new(kafka.ShareGroupHeartbeatRequest), true},
		"share group without a policy": {false, new(kafka.ShareGroupHeartbeatRequest), false},
	} {
		t.Run(name, func(t *testing.T) {
			err := Policy{Inspects: test.inspects, Handlers: handled{}}.CheckIDs(kafka.Key(test.req.Info().APIKey), test.req)

			if (err != nil) != test.isRefused {
				t.Errorf("got the error %v", err)
			}
		})
	}
}

func TestNarrow(t *testing.T) {
	upTo := func(key kafka.Key, highest int16) API {
		return API{Key: key, Versions: apis.Range{Lowest: 2, Highest: highest}}
	}
	own, private := upTo(kafka.KeyFetch, 9), upTo(kafka.KeyFetch, 9)
	own.IsOwn, private.IsPrivate = true, true

	for name, test := range map[string]struct {
		ours   API
		broker []int16 // the lowest and highest version, if it lists the API
		code   kerror.Code
		want   string // the range, and then the number of features
	}{
		"overlap":                       {upTo(kafka.KeyFetch, 9), []int16{0, 5}, kerror.None, "2-5 1"},
		"one version":                   {upTo(kafka.KeyFetch, 9), []int16{9, 12}, kerror.None, "9-9 1"},
		"none":                          {upTo(kafka.KeyFetch, 9), []int16{10, 12}, kerror.None, "1"},
		"unlisted":                      {upTo(kafka.KeyFetch, 9), nil, kerror.None, "1"},
		"the gateway's own":             {own, []int16{0, 5}, kerror.None, "2-9 1"},
		"not added to a rejection":      {own, nil, kerror.UnsupportedVersion, "1"},
		"private":                       {private, nil, kerror.None, "2-9 1"},
		"private, but listed":           {private, []int16{0, 5}, kerror.None, "2-5 1"},
		"Produce with new transactions": {upTo(kafka.KeyProduce, 12), []int16{0, 13}, kerror.None, "2-12 1"},
		"Produce without them":          {upTo(kafka.KeyProduce, 11), []int16{0, 13}, kerror.None, "2-11 0"},
	} {
		t.Run(name, func(t *testing.T) {
			resp := &kafka.ApiVersionsResponse{
				ErrorCode:         test.code,
				ApiKeys:           []kafka.ApiVersionsResponseApiVersion{{ApiKey: 999}},
				FinalizedFeatures: []kafka.ApiVersionsResponseFinalizedFeatureKey{{Name: "transaction.version"}},
			}
			if test.broker != nil {
				listed := kafka.ApiVersionsResponseApiVersion{ApiKey: int16(test.ours.Key), MinVersion: test.broker[0], MaxVersion: test.broker[1]}
				resp.ApiKeys = append(resp.ApiKeys, listed)
			}

			Narrow(resp, []API{test.ours}, func(kafka.Key, apis.Range) {})

			got := ""
			for _, api := range resp.ApiKeys {
				got += fmt.Sprintf("%d-%d ", api.MinVersion, api.MaxVersion)
			}
			if got += fmt.Sprint(len(resp.FinalizedFeatures)); got != test.want {
				t.Errorf("got %s, want %s", got, test.want)
			}
		})
	}
}
