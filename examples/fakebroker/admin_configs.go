package fakebroker

import (
	"slices"
	"strings"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

type (
	topicConfig  = kafka.CreateTopicsRequestCreatableTopicConfig
	configChange = kafka.IncrementalAlterConfigsRequestAlterableConfig
)

const cleanupPolicy = "cleanup.policy"

// listDefaults has the default of each topic configuration that is a list.
var listDefaults = map[string]string{
	cleanupPolicy:                             "delete",
	"leader.replication.throttled.replicas":   "",
	"follower.replication.throttled.replicas": "",
}

func (b *Broker) alterConfigs(
	_ *kafka.RequestHeader, req *kafka.IncrementalAlterConfigsRequest, resp *kafka.IncrementalAlterConfigsResponse,
) error {
	for i, asked := range req.Resources {
		t := b.topic(asked.ResourceName, kwire.UUID{})
		switch answer := &resp.Responses[i]; {
		case kenum.ConfigResourceType(asked.ResourceType) != kenum.ConfigResourceTypeTopic, repeatsName(asked.Configs):
			answer.ErrorCode = kerror.InvalidRequest
		case t == nil:
			answer.ErrorCode = kerror.UnknownTopicOrPartition
		default:
			configs, code := withChanges(t.configs, asked.Configs)
			answer.ErrorCode = code
			if code == kerror.None && !req.ValidateOnly {
				t.configs = configs
			}
		}
	}
	return nil
}

// repeatsName reports whether two changes concern the same configuration.
func repeatsName(changes []configChange) bool {
	names := map[string]bool{}
	for _, change := range changes {
		names[change.Name] = true
	}
	return len(names) < len(changes)
}

// withChanges returns a changed copy of configs, or the code for the first invalid change.
func withChanges(configs []topicConfig, changes []configChange) ([]topicConfig, kerror.Code) {
	configs = slices.Clone(configs)
	for _, change := range changes {
		value, code := changedValue(configs, change)
		if code != kerror.None {
			return nil, code
		}

		configs = slices.DeleteFunc(configs, func(c topicConfig) bool { return c.Name == change.Name })
		if value.Valid {
			configs = append(configs, topicConfig{Name: change.Name, Value: value})
		}
	}
	return configs, kerror.None
}

// changedValue returns the value of a configuration after a change, or null if that deletes it.
func changedValue(configs []topicConfig, change configChange) (kwire.NullString, kerror.Code) {
	operation := kenum.ConfigOperation(change.ConfigOperation)
	_, isList := listDefaults[change.Name]
	switch {
	case operation == kenum.ConfigOperationDelete:
		return kwire.NullString{}, kerror.None
	case !change.Value.Valid:
		return kwire.NullString{}, kerror.InvalidRequest
	case operation == kenum.ConfigOperationSet:
		return change.Value, kerror.None
	case operation != kenum.ConfigOperationAppend && operation != kenum.ConfigOperationSubtract:
		return kwire.NullString{}, kerror.UnknownServerError // as in Kafka
	case !isList:
		return kwire.NullString{}, kerror.InvalidConfig
	}

	list := listConfig(configs, change.Name)
	for _, item := range splitList(change.Value.Value) {
		if operation == kenum.ConfigOperationSubtract {
			list = slices.DeleteFunc(list, func(s string) bool { return s == item })
		} else if !slices.Contains(list, item) {
			list = append(list, item)
		}
	}
	return kwire.StringOf(strings.Join(list, ",")), kerror.None
}

// listConfig returns the items of a configuration, or of its default.
func listConfig(configs []topicConfig, name string) []string {
	for _, c := range configs {
		if c.Name == name {
			return splitList(c.Value.Value)
		}
	}
	return splitList(listDefaults[name])
}

func splitList(value string) []string {
	return strings.FieldsFunc(value, func(r rune) bool { return r == ',' || r == ' ' })
}
