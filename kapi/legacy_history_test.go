package kapi_test

import (
	"bytes"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/history"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

func TestMetadataV0AllTopics(t *testing.T) {
	var s kapi.Server
	kapi.Handle(&s, func(_ *header, req *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		if req.Topics == nil {
			resp.Topics = []kafka.MetadataResponseTopic{{Name: kwire.StringOf("t")}}
		}
		return nil
	})

	wantAnswer(t, &s, "0003 0000 00000007 ffff 00000000", "00000007 00000000 00000001 0000 000174 00000000")
	wantAnswer(t, &s, "0003 0001 00000007 ffff 00000000", "00000007 00000000 ffffffff 00000000")
}

func TestListOffsetsV0(t *testing.T) {
	n := newNetwork()
	on(n, func(node int32, req *history.ListOffsetsRequest, resp *history.ListOffsetsResponse) error {
		if p := req.Topics[0].Partitions[0]; p.MaxNumOffsets == 1 && p.Timestamp == -1 {
			resp.Topics[0].Partitions[0].Offset = int64(40 + node)
		}
		return nil
	})

	const partition = "00000001 000174 00000001 00000000"
	wantAnswer(t, &n.brokers[0], "0002 0000 00000007 ffff ffffffff"+partition+"ffffffffffffffff 00000001",
		"00000007"+partition+"0000 00000001 0000000000000028")

	c := n.connect(t, 0)
	req := &history.ListOffsetsRequest{Topics: []history.ListOffsetsRequestTopic{{
		Name:       "t",
		Partitions: []history.ListOffsetsRequestPartition{{PartitionIndex: 1, Timestamp: -1}, {Timestamp: 5}},
	}}}

	for version := range int16(2) {
		c.Limits = kapi.Versions{kafka.KeyListOffsets: {Highest: version}}
		got := must(kapi.Ask(t.Context(), c, req)).Topics[0].Partitions
		if got[0].Offset != 41 || got[1].Offset != -1 || len(got[1].OldStyleOffsets) > 0 {
			t.Errorf("v%d: got %+v, want offset 41 and no offset", version, got)
		}
	}
}

func TestDescribeConfigsV0(t *testing.T) {
	configs := []history.DescribeConfigsResponseResourceResult{
		{Name: "a", ConfigSource: int8(kenum.ConfigSourceDefaultConfig)},
		{Name: "b", ConfigSource: int8(kenum.ConfigSourceDynamicTopicConfig)},
	}
	var s kapi.Server
	kapi.Handle(&s, func(_ *header, _ *history.DescribeConfigsRequest, resp *history.DescribeConfigsResponse) error {
		resp.Results[0].Configs = configs
		return nil
	})

	wantAnswer(t, &s, "0020 0000 00000007 ffff 00000001 02 000174 ffffffff",
		"00000007 00000000 00000001 0000 0000 02 000174 00000002 000161 ffff 000100 000162 ffff 000000")
	if configs[0].IsDefault {
		t.Error("the server modified the handler's data")
	}

	conn := serve(t, &s)
	conn.Limits = kapi.Versions{kafka.KeyDescribeConfigs: {}}
	req := &history.DescribeConfigsRequest{Resources: []history.DescribeConfigsRequestResource{{ResourceType: 2}}}
	got := must(kapi.Call(conn, req)).Results[0].Configs
	if got[0].ConfigSource != configs[0].ConfigSource || got[1].ConfigSource != configs[1].ConfigSource {
		t.Errorf("got %+v, want the sources in %+v", got, configs)
	}

	req.Resources[0].ResourceType = int8(kenum.ConfigResourceTypeBroker)
	got = must(kapi.Call(conn, req)).Results[0].Configs
	if source := kenum.ConfigSource(got[1].ConfigSource); source != kenum.ConfigSourceStaticBrokerConfig {
		t.Errorf("got source %v for a broker, want STATIC_BROKER_CONFIG", source)
	}
}

func TestMessageSets(t *testing.T) {
	var s kapi.Server
	stored := make(chan []byte, 1)
	kapi.Handle(&s, func(_ *header, req *history.ProduceRequest, _ *history.ProduceResponse) error {
		stored <- req.TopicData[0].PartitionData[0].Records
		return nil
	})
	kapi.Handle(&s, func(_ *header, _ *history.FetchRequest, resp *history.FetchResponse) error {
		resp.Responses[0].Partitions[0].Records = <-stored
		return nil
	})

	produce := func(data []byte) *history.ProduceRequest {
		return &history.ProduceRequest{Acks: 1, TopicData: []history.ProduceRequestTopicProduceData{{
			Name:          "t",
			PartitionData: []history.ProduceRequestPartitionProduceData{{Records: data}},
		}}}
	}
	set := hextest.Bytes(t, "0000000000000000 0000000e a7ec6803 00 00 ffffffff ffffffff")
	conn := serve(t, &s)

	if got := must(conn.Version(produce(set))); got != 2 {
		t.Errorf("a message set is sent in v%d, want v2", got)
	}

	conn.Limits = kapi.Versions{kafka.KeyProduce: {}, kafka.KeyFetch: {}}
	must(kapi.Call(conn, produce(set)))
	topics := []history.FetchRequestTopic{{Topic: "t", Partitions: make([]history.FetchRequestPartition, 1)}}
	resp := must(kapi.Call(conn, &history.FetchRequest{ReplicaId: -1, Topics: topics}))
	if got := resp.Responses[0].Partitions[0].Records; !bytes.Equal(got, set) {
		t.Errorf("fetched %x, want %x", got, set)
	}

	batch := must(records.Build(nil, records.Record{}))
	wantErrorText(t, errOf(kapi.Do(conn, produce(batch))), "a record batch needs version 3")
}

// With -omit-absent, Encode would drop these values without an error.
func TestOmitAbsentKeepsMeaning(t *testing.T) {
	n := newNetwork()
	on(n, func(int32, *history.CreateTopicsRequest, *history.CreateTopicsResponse) error { return nil })
	c := n.connect(t, 0)

	legacy := must(kapi.Ask(t.Context(), c, &history.FindCoordinatorRequest{Key: "g2"}))
	if legacy.Coordinators[0].Port != 2 {
		t.Errorf("legacy field: got %+v, want broker 2", legacy)
	}

	c.Limits = kapi.Versions{kafka.KeyFindCoordinator: {Highest: 3}, kafka.KeyCreateTopics: {}}
	two := &history.FindCoordinatorRequest{CoordinatorKeys: []string{"g1", "g2"}}
	wantError(t, errOf(kapi.Do(must(c.Any(t.Context())), two)), kwire.ErrFieldNotInVersion)
	got := must(kapi.Ask(t.Context(), c, two)).Coordinators
	if len(got) != 2 || got[1].Key != "g2" || got[1].Port != 2 {
		t.Errorf("two keys: got %+v", got)
	}

	_, err := kapi.Ask(t.Context(), c, &history.CreateTopicsRequest{ValidateOnly: true})
	wantErrorText(t, err, "ValidateOnly needs version 1")
}
