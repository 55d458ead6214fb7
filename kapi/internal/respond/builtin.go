package respond

import "github.com/kgen-go/kgen/gen/kafka"

// This file does the work of kreflect.OutlineAll for Produce and Fetch in package kafka, because
// they are most of a broker's traffic, and reflection takes several times as long. If you add a field
// to their schemas, TestBuiltInResultsMatchOutlineAll tells whether it must be copied here.

func outlineProduce(req *kafka.ProduceRequest) *kafka.ProduceResponse {
	resp := new(kafka.ProduceResponse)
	resp.SetDefaults()

	resp.Responses = make([]kafka.ProduceResponseTopicProduceResponse, len(req.TopicData))
	for i := range req.TopicData {
		topic, result := &req.TopicData[i], &resp.Responses[i]
		result.SetDefaults()
		result.Name, result.TopicId = topic.Name, topic.TopicId

		result.PartitionResponses = make([]kafka.ProduceResponsePartitionProduceResponse, len(topic.PartitionData))
		for j := range topic.PartitionData {
			p := &result.PartitionResponses[j]
			p.SetDefaults()
			p.Index = topic.PartitionData[j].Index
		}
	}
	return resp
}

func outlineFetch(req *kafka.FetchRequest) *kafka.FetchResponse {
	resp := new(kafka.FetchResponse)
	resp.SetDefaults()

	resp.Responses = make([]kafka.FetchResponseFetchableTopicResponse, len(req.Topics))
	for i := range req.Topics {
		topic, result := &req.Topics[i], &resp.Responses[i]
		result.SetDefaults()
		result.Topic, result.TopicId = topic.Topic, topic.TopicId

		result.Partitions = make([]kafka.FetchResponsePartitionData, len(topic.Partitions))
		for j := range topic.Partitions {
			p := &result.Partitions[j]
			p.SetDefaults()
			p.PartitionIndex, p.Records = topic.Partitions[j].Partition, []byte{}
		}
	}
	return resp
}

// outgrowsProduce reports whether resp has a list that is longer than outlineProduce has made it.
func outgrowsProduce(req *kafka.ProduceRequest, resp *kafka.ProduceResponse) bool {
	for i := range resp.Responses {
		if i == len(req.TopicData) || len(resp.Responses[i].PartitionResponses) > len(req.TopicData[i].PartitionData) {
			return true
		}
	}
	return false
}

// outgrowsFetch reports whether resp has a list that is longer than outlineFetch has made it.
func outgrowsFetch(req *kafka.FetchRequest, resp *kafka.FetchResponse) bool {
	for i := range resp.Responses {
		if i == len(req.Topics) || len(resp.Responses[i].Partitions) > len(req.Topics[i].Partitions) {
			return true
		}
	}
	return false
}
