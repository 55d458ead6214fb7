package defaults

import (
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

var configTrials = map[string]trial{
	"AlterConfigsRequest.Resources.Configs":                  {alterConfigs, `"-1"`, `"86400000"`},
	"AlterConfigsRequest.Resources.Configs.Value":            {replaceCleanupPolicy, `""`, `"compact"`},
	"CreateTopicsRequest.Topics.Configs.Value":               {createWithCleanupPolicy, `""`, `"compact"`},
	"IncrementalAlterConfigsRequest.Resources.Configs.Value": {alterCleanupPolicy, `""`, `"compact"`},

	"DescribeConfigsRequest.Resources.ResourceName":    omits(describeBroker),
	"DescribeClientQuotasRequest.Components.Match":     omits(quotaByName),
	"DescribeClientQuotasRequest.Components.MatchType": omits(quotaByType),

	"ApiVersionsRequest.ClientSoftwareName":    fails(kerror.InvalidRequest, nameSoftware),
	"ApiVersionsRequest.ClientSoftwareVersion": fails(kerror.InvalidRequest, versionSoftware),
}

var oneDayRetention = kafka.CreateTopicsRequestCreatableTopicConfig{Name: "retention.ms", Value: kwire.StringOf("86400000")}

// config returns a setting of a resource, or null if the response lacks it.
func (c *client) config(kind kenum.ConfigResourceType, resource, key string) kwire.NullString {
	c.t.Helper()
	req := kafka.NewDescribeConfigsRequest()
	entry := kwire.Add(&req.Resources)
	entry.ResourceType, entry.ResourceName = int8(kind), resource

	for _, config := range call(c, req).Results[0].Configs {
		if config.Name == key {
			return config.Value
		}
	}
	return kwire.NullString{}
}

// setConfig changes a setting. If value is "", the field Value keeps its default.
func (c *client) setConfig(kind kenum.ConfigResourceType, resource, key, value string) {
	c.t.Helper()
	req := kafka.NewIncrementalAlterConfigsRequest()
	entry := kwire.Add(&req.Resources)
	entry.ResourceType, entry.ResourceName = int8(kind), resource
	config := kwire.Add(&entry.Configs)
	config.Name = key
	if value != "" {
		config.Value = kwire.StringOf(value)
	}
	call(c, req)

	// The broker applies settings after it has started to lead new partitions, so
	// the first topic could still be in the same update.
	c.settle()
	c.settle()
}

func alterConfigs(c *client, set bool) string {
	tp := c.newTopic(oneDayRetention)
	req := kafka.NewAlterConfigsRequest()
	entry := kwire.Add(&req.Resources)
	entry.ResourceType, entry.ResourceName = int8(kenum.ConfigResourceTypeTopic), tp.name
	if set {
		config := kwire.Add(&entry.Configs)
		config.Name, config.Value = oneDayRetention.Name, oneDayRetention.Value
	}
	call(c, req)

	c.settle()
	return quoted(c.config(kenum.ConfigResourceTypeTopic, tp.name, oneDayRetention.Name))
}

func alterCleanupPolicy(c *client, set bool) string {
	tp := c.newTopic()
	value := ""
	if set {
		value = "compact"
	}
	c.setConfig(kenum.ConfigResourceTypeTopic, tp.name, "cleanup.policy", value)
	return quoted(c.config(kenum.ConfigResourceTypeTopic, tp.name, "cleanup.policy"))
}

func replaceCleanupPolicy(c *client, set bool) string {
	tp := c.newTopic()
	req := kafka.NewAlterConfigsRequest()
	entry := kwire.Add(&req.Resources)
	entry.ResourceType, entry.ResourceName = int8(kenum.ConfigResourceTypeTopic), tp.name
	config := kwire.Add(&entry.Configs)
	config.Name = "cleanup.policy"
	if set {
		config.Value = kwire.StringOf("compact")
	}
	call(c, req)

	c.settle()
	return quoted(c.config(kenum.ConfigResourceTypeTopic, tp.name, config.Name))
}

func createWithCleanupPolicy(c *client, set bool) string {
	config := kafka.NewCreateTopicsRequestCreatableTopicConfig()
	config.Name = "cleanup.policy"
	if set {
		config.Value = kwire.StringOf("compact")
	}
	return quoted(c.config(kenum.ConfigResourceTypeTopic, c.newTopic(*config).name, config.Name))
}

func describeBroker(c *client, set bool) bool {
	name := kafka.NewDescribeConfigsRequestResource().ResourceName
	if set {
		name = "1"
	}
	return c.config(kenum.ConfigResourceTypeBroker, name, "num.io.threads").Valid
}

// newQuota creates a quota for a client ID, and returns a request for the quotas of client
// IDs, in which MatchType and Match have their defaults.
func (c *client) newQuota() *kafka.DescribeClientQuotasRequest {
	c.t.Helper()
	alter := kafka.NewAlterClientQuotasRequest()
	entry := kwire.Add(&alter.Entries)
	entity := kwire.Add(&entry.Entity)
	entity.EntityType, entity.EntityName = "client-id", kwire.StringOf(c.name)
	op := kwire.Add(&entry.Ops)
	op.Key, op.Value = "producer_byte_rate", 1<<20
	call(c, alter)
	c.settle()

	req := kafka.NewDescribeClientQuotasRequest()
	kwire.Add(&req.Components).EntityType = entity.EntityType
	return req
}

func quotaByName(c *client, set bool) bool {
	req := c.newQuota()
	if set {
		req.Components[0].Match = kwire.StringOf(c.name)
	}
	return len(call(c, req).Entries) > 0
}

func quotaByType(c *client, set bool) bool {
	req := c.newQuota()
	if set {
		req.Components[0].MatchType, req.Components[0].Match = int8(kenum.QuotaMatchTypeSpecified), kwire.NullString{}
	}
	return len(call(c, req).Entries) > 0
}

func nameSoftware(c *client, set bool) kwire.Message {
	req := kafka.NewApiVersionsRequest()
	req.ClientSoftwareVersion = "1"
	if set {
		req.ClientSoftwareName = "test"
	}
	return send(c, req)
}

func versionSoftware(c *client, set bool) kwire.Message {
	req := kafka.NewApiVersionsRequest()
	req.ClientSoftwareName = "test"
	if set {
		req.ClientSoftwareVersion = "1"
	}
	return send(c, req)
}
