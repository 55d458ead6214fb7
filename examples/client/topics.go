package client

import (
	"errors"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// timeoutMs limits the time that the broker works on a request.
const timeoutMs = 20_000

var errMissing = errors.New("requested item missing from response")

// A Topic identifies a topic by name, for older request versions, and by ID,
// for newer ones. The client sets both, and Encode omits the one that the
// version lacks.
type Topic struct {
	Name string
	ID   kwire.UUID
}

// CreateTopic creates a topic with one partition.
func (c *Client) CreateTopic(name string) error {
	req := kafka.NewCreateTopicsRequest()
	req.TimeoutMs = timeoutMs
	t := kwire.Add(&req.Topics)
	t.Name, t.NumPartitions, t.ReplicationFactor = name, 1, 1

	resp := kafka.NewCreateTopicsResponse()
	if err := c.Do(req, resp); err != nil {
		return err
	}
	if len(resp.Topics) != 1 {
		return errMissing
	}
	return resp.Topics[0].ErrorCode.Err()
}

// Metadata returns the partitions of a topic, and the brokers. If the topic does not exist,
// the broker may create it, because AllowAutoTopicCreation defaults to true.
func (c *Client) Metadata(topic string) (*kafka.MetadataResponse, error) {
	req := kafka.NewMetadataRequest()
	kwire.Add(&req.Topics).Name = kwire.StringOf(topic)

	resp := kafka.NewMetadataResponse()
	if err := c.Do(req, resp); err != nil {
		return nil, err
	}
	if len(resp.Topics) != 1 {
		return nil, errMissing
	}
	return resp, resp.Topics[0].ErrorCode.Err()
}

// DescribeTopic returns the configuration of a topic.
func (c *Client) DescribeTopic(name string) (map[string]string, error) {
	const topicResource = 2
	req := kafka.NewDescribeConfigsRequest()
	resource := kwire.Add(&req.Resources)
	resource.ResourceType, resource.ResourceName = topicResource, name
	resource.ConfigurationKeys = nil // null means all keys

	resp := kafka.NewDescribeConfigsResponse()
	if err := c.Do(req, resp); err != nil {
		return nil, err
	}
	if len(resp.Results) != 1 {
		return nil, errMissing
	}

	configs := make(map[string]string)
	for _, config := range resp.Results[0].Configs {
		configs[config.Name] = config.Value.Value
	}
	return configs, resp.Results[0].ErrorCode.Err()
}

// DeleteRecords deletes the records of partition 0 before an offset, and returns the
// lowest offset that remains. The offset -1 deletes all records.
func (c *Client) DeleteRecords(topic string, offset int64) (lowWatermark int64, err error) {
	req := kafka.NewDeleteRecordsRequest()
	req.TimeoutMs = timeoutMs
	t := kwire.Add(&req.Topics)
	t.Name = topic
	kwire.Add(&t.Partitions).Offset = offset

	resp := kafka.NewDeleteRecordsResponse()
	if err := c.Do(req, resp); err != nil {
		return 0, err
	}
	if len(resp.Topics) != 1 || len(resp.Topics[0].Partitions) != 1 {
		return 0, errMissing
	}
	p := resp.Topics[0].Partitions[0]
	return p.LowWatermark, p.ErrorCode.Err()
}

// DeleteTopic deletes a topic.
func (c *Client) DeleteTopic(name string) error {
	req := kafka.NewDeleteTopicsRequest()
	req.TimeoutMs = timeoutMs
	version, err := c.Version(kafka.KeyDeleteTopics)
	if err != nil {
		return err
	}
	if version >= 6 {
		kwire.Add(&req.Topics).Name = kwire.StringOf(name)
	} else {
		req.TopicNames = []string{name}
	}

	resp := kafka.NewDeleteTopicsResponse()
	if err := c.Do(req, resp); err != nil {
		return err
	}
	if len(resp.Responses) != 1 || resp.Responses[0].Name.Value != name {
		return errMissing
	}
	return resp.Responses[0].ErrorCode.Err()
}
