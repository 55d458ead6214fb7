package examplebrokers_test

import (
	"context"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/conformance/internal/java"
	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/kwire/records"
)

// Java's admin client rejects defaults that other clients accept, such as that of ConfigSource.
func TestJavaAdmin(t *testing.T) {
	t.Parallel()
	const want = `describeCluster: 1
createTopics: [retention.ms=5000 DYNAMIC_TOPIC_CONFIG]
createTopics again: TopicExistsException
createPartitions: done
describeTopics: 2
alterConfigs: done
describeConfigs: [retention.ms=7000 DYNAMIC_TOPIC_CONFIG]
deleteTopics: done
listTopics: [orders]
alterConfigs again: UnknownTopicOrPartitionException
describeConfigs again: UnknownTopicOrPartitionException
deleteRecords: done
listOffsets: 1
alterGroupOffsets: done
listGroupOffsets: 2
listGroups: [billing]
describeGroups: Empty
deleteGroupOffsets: done
`
	_, err := java.Jars() // the first download does not count toward the time limit
	check(t, err)

	b := fakebroker.NewUnstarted()
	b.ServeAdmin()
	b.AddTopic(topic, 1)
	check(t, b.AddRecords(topic, 0, make([]records.Record, 3)...))
	check(t, b.Start("127.0.0.1:0"))
	defer b.Close()

	ctx, cancel := context.WithTimeout(t.Context(), cluster.Patience)
	defer cancel()
	out, err := java.Output(ctx, "128m", "AdminTool", b.Addr().String(), topic)
	check(t, err)

	if diff := cmp.Diff(want, string(out)); diff != "" {
		t.Errorf("results (-want +got):\n%s", diff)
	}
}
