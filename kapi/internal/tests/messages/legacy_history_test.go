package messages_test

import (
	"bytes"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/history"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

func TestMetadataV0AllTopics(t *testing.T) {
	var s kapi.Server
	kapi.Handle(&s, func(_ *Header, req *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		if req.Topics == nil {
			resp.Topics = []kafka.MetadataResponseTopic{{Name: kwire.StringOf("t")}}
		}
		return nil
	})

	WantAnswer(t, &s, "0003 0000 00000007 ffff 00000000", "00000007 00000000 00000001 0000 000174 00000000")
	WantAnswer(t, &s, "0003 0001 00000007 ffff 00000000", "00000007 00000000 ffffffff 00000000")
}

func TestListOffsetsV0HasTheOffsetOfAnEmptyPartition(t *testing.T) {
	var s kapi.Server
	kapi.Handle(&s, func(_ *Header, _ *history.ListOffsetsRequest, resp *history.ListOffsetsResponse) error {
		resp.Topics[0].Partitions[0].Offset = 0
		return nil
	})

	WantAnswer(t, &s, "0002 0000 00000007 ffff ffffffff 00000001 000174 00000001 00000003 ffffffffffffffff 00000001",
		"00000007 00000001 000174 00000001 00000003 0000 00000001 0000000000000000")
}

func TestDescribeConfigsV0(t *testing.T) {
	configs := []history.DescribeConfigsResponseResourceResult{
		{Name: "a", ConfigSource: int8(kenum.ConfigSourceDefaultConfig)},
		{Name: "b", ConfigSource: int8(kenum.ConfigSourceDynamicTopicConfig)},
	}
	var s kapi.Server
	kapi.Handle(&s, func(_ *Header, _ *history.DescribeConfigsRequest, resp *history.DescribeConfigsResponse) error {
		resp.Results[0].Configs = configs
		return nil
	})

	WantAnswer(t, &s, "0020 0000 00000007 ffff 00000001 02 000174 ffffffff",
		"00000007 00000000 00000001 0000 0000 02 000174 00000002 000161 ffff 000100 000162 ffff 000000")
	if configs[0].IsDefault {
		t.Error("the server modified the handler's data")
	}

	conn := Serve(t, &s)
	conn.Limits = kapi.Versions{kafka.KeyDescribeConfigs: {}}
	req := &history.DescribeConfigsRequest{Resources: []history.DescribeConfigsRequestResource{{ResourceType: 2}}}
	got := Must(kapi.Call(conn, req)).Results[0].Configs
	if got[0].ConfigSource != configs[0].ConfigSource || got[1].ConfigSource != configs[1].ConfigSource {
		t.Errorf("got %+v, want the sources in %+v", got, configs)
	}

	req.Resources[0].ResourceType = int8(kenum.ConfigResourceTypeBroker)
	got = Must(kapi.Call(conn, req)).Results[0].Configs
	if source := kenum.ConfigSource(got[1].ConfigSource); source != kenum.ConfigSourceStaticBrokerConfig {
		t.Errorf("got source %v for a broker, want STATIC_BROKER_CONFIG", source)
	}
}

func TestMessageSets(t *testing.T) {
	var s kapi.Server
	stored := make(chan []byte, 1)
	kapi.Handle(&s, func(_ *Header, req *history.ProduceRequest, resp *history.ProduceResponse) error {
		resp.Responses[0].PartitionResponses[0].BaseOffset = 0
		stored <- req.TopicData[0].PartitionData[0].Records
		return nil
	})
	kapi.Handle(&s, func(_ *Header, _ *history.FetchRequest, resp *history.FetchResponse) error {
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
	conn := Serve(t, &s)

	if got := Must(conn.Version(produce(set))); got != 2 {
		t.Errorf("a message set is sent in v%d, want v2", got)
	}

	conn.Limits = kapi.Versions{kafka.KeyProduce: {}, kafka.KeyFetch: {}}
	Must(kapi.Call(conn, produce(set)))
	topics := []history.FetchRequestTopic{{Topic: "t", Partitions: make([]history.FetchRequestPartition, 1)}}
	resp := Must(kapi.Call(conn, &history.FetchRequest{ReplicaId: -1, Topics: topics}))
	if got := resp.Responses[0].Partitions[0].Records; !bytes.Equal(got, set) {
		t.Errorf("fetched %x, want %x", got, set)
	}

	batch := Must(records.Build(nil, records.Record{}))
	WantErrorText(t, ErrOf(kapi.Do(conn, produce(batch))), "a record batch needs version 3")
}
