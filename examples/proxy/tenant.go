package proxy

import (
	"fmt"
	"strings"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kframe"
	"github.com/kgen-go/kgen/kreflect"
)

// ForTenant returns a proxy for one of the tenants that share a cluster. It adds a prefix
// to the tenant's topics, groups and transactional IDs, and hides the names without that
// prefix. The names of the tenant "red" start with "red." on the brokers. A tenant's name
// must not contain a period or an underscore. Leave the proxy's Prefix empty.
//
// The proxy fails closed: it advertises an allowlist of APIs and versions, and closes the
// connection on any other request. It separates only names; README.md lists what
// tenants still share.
func ForTenant(name string) (*Proxy, error) {
	// No prefix may start with another one, and Kafka treats '.' and '_' as colliding.
	if strings.ContainsAny(name, "._") {
		return nil, fmt.Errorf("invalid tenant name %q", name)
	}

	return &Proxy{
		onRequest:       func(f kframe.Frame) ([]byte, error) { return addPrefix(f, name+".") },
		onResponse:      func(f kframe.Frame) ([]byte, error) { return removePrefix(f, name+".") },
		onOtherProtocol: func(f kframe.Frame) ([]byte, error) { return addGroupPrefix(f, name+".") },
	}, nil
}

var (
	groupIDs = kframe.Must(kframe.Entity[string](kreflect.GroupID))
	names    = kframe.Join(
		kapi.TopicNames(),
		groupIDs,
		kframe.Must(kframe.Entity[string](kreflect.TransactionalID)),
		// Coordinator keys are group IDs or transactional IDs.
		kframe.Must(kframe.Fields[string](&kafka.FindCoordinatorRequest{}, "CoordinatorKeys")),
		kframe.Must(kframe.Fields[string](&kafka.FindCoordinatorResponse{}, "Coordinators.Key")),
	)
	coordinatorKey = kframe.Must(kframe.Fields[string](&kafka.FindCoordinatorRequest{}, "Key"))

	// kapi.TopicNames omits "*" for the sake of ACLs, but some brokers allow such a topic.
	starTopics = kframe.Join(
		kframe.Must(kframe.Entity[string](kreflect.TopicName)),
		kframe.Must(kframe.Entity[string](kreflect.TopicResource)),
	).Where(func(name *string) bool { return *name == "*" })

	nonTopicConfigs = kframe.Join(
		kframe.Must(kframe.Fields[int8](&kafka.DescribeConfigsRequest{}, "Resources.ResourceType")),
		kframe.Must(kframe.Fields[int8](&kafka.AlterConfigsRequest{}, "Resources.ResourceType")),
		kframe.Must(kframe.Fields[int8](&kafka.IncrementalAlterConfigsRequest{}, "Resources.ResourceType")),
	).Where(func(t *int8) bool { return *t != int8(kenum.ConfigResourceTypeTopic) })
)

// addPrefix returns a request as the broker must see it, or an error if it is not allowed.
func addPrefix(request kframe.Frame, prefix string) ([]byte, error) {
	if err := checkAllowed(request); err != nil {
		return nil, err
	}
	if err := checkSubscriptions(request); err != nil {
		return nil, err
	}

	key := kafka.Key(request.Message.Info().APIKey)
	_, isNonTopic, err := nonTopicConfigs.First(request)
	add := func(name *string) { *name = prefix + *name }
	switch {
	case err != nil:
		return nil, err
	case isNonTopic:
		return nil, fmt.Errorf("%v is only allowed for topics", key)
	case key == kafka.KeyApiVersions, key == kafka.KeyDescribeQuorum: // the latter names only __cluster_metadata
		return request.Content, nil
	case key == kafka.KeyFindCoordinator && request.Version < 4:
		return join(coordinatorKey.Replace(nil, request, add))
	}

	if request.Content, err = join(names.Replace(nil, request, add)); err != nil {
		return nil, err
	}
	return join(starTopics.Replace(nil, request, add))
}

// addGroupPrefix is like addPrefix, but changes only the group ID.
func addGroupPrefix(request kframe.Frame, prefix string) ([]byte, error) {
	if err := checkAllowed(request); err != nil {
		return nil, err
	}
	return join(groupIDs.Replace(nil, request, func(id *string) { *id = prefix + *id }))
}

// removePrefix returns a response as the tenant must see it.
func removePrefix(response kframe.Frame, prefix string) (content []byte, err error) {
	switch response.Message.(type) {
	case *kafka.ApiVersionsResponse:
		return join(apis.Filter(nil, response, limitToAllowed))
	case *kafka.DescribeQuorumResponse:
		return response.Content, nil
	case *kafka.DescribeTopicPartitionsResponse:
		response.Content, err = confineCursor(response, prefix)
		if err != nil {
			return nil, err
		}
	}

	if response.Content, err = join(starTopics.Filter(nil, response, func(*string) bool { return false })); err != nil {
		return nil, err
	}
	return join(names.Filter(nil, response, func(name *string) (isOwn bool) {
		*name, isOwn = strings.CutPrefix(*name, prefix)
		return isOwn
	}))
}

// confineCursor keeps pagination within the tenant's topics, which the broker sorts by name.
func confineCursor(response kframe.Frame, prefix string) ([]byte, error) {
	var resp kafka.DescribeTopicPartitionsResponse
	header, err := kafka.DecodeResponse(response.Content, &resp, response.Version)
	switch cursor := resp.NextCursor; {
	case err != nil, cursor == nil, strings.HasPrefix(cursor.TopicName, prefix):
		return response.Content, err
	case cursor.TopicName < prefix:
		cursor.TopicName, cursor.PartitionIndex = prefix, 0
	default:
		resp.NextCursor = nil
	}

	frame, err := kafka.AppendResponse(nil, header.CorrelationId, &resp, response.Version)
	if err != nil {
		return nil, err
	}
	return frame[4:], nil
}
