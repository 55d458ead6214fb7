package schemafacts

import "strings"

// No entity marks the topics in the messages about configurations and ACLs. Instead, a field beside the name has its type:
//
//	ResourceType int8 0+; ResourceName string 0+
//	ResourceTypeFilter int8 0+; ResourceNameFilter string 0+
//
// Whoever looks for topics must use this rule, or a proxy and a gateway's policy could disagree.

// TopicResourceType is the type of a resource that is a topic. Configurations and ACLs use the same number.
const TopicResourceType = 2

// ResourceTypeField takes the name and the type of a field. If that field holds the name of a resource,
// it returns the name of the field with the resource's type.
func ResourceTypeField(name, typ string) (typeField string, isResourceName bool) {
	suffix, found := strings.CutPrefix(name, "ResourceName")
	if !found || typ != "string" {
		return "", false
	}
	return "ResourceType" + suffix, true
}
