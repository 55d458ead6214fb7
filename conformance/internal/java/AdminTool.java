import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Calls the admin client for the APIs of the fake broker, and prints a line for each result.
 *
 * <p>The arguments are ADDRESS TOPIC. Partition 0 of the topic must have three records.
 */
public final class AdminTool {
    public static void main(String[] args) throws InterruptedException {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", args[0]))) {
            print("describeCluster", admin.describeCluster().controller().thenApply(node -> node.id()));
            topics(admin, "payments");
            offsets(admin, "billing", new TopicPartition(args[1], 0));
        }
    }

    private static void topics(Admin admin, String name) throws InterruptedException {
        var topics = List.of(new NewTopic(name, 1, (short) 1).configs(Map.of("retention.ms", "5000")));
        print("createTopics", admin.createTopics(topics).config(name).thenApply(AdminTool::settings));
        print("createTopics again", admin.createTopics(topics).all());
        print("createPartitions", admin.createPartitions(Map.of(name, NewPartitions.increaseTo(2))).all());
        print("describeTopics", admin.describeTopics(List.of(name)).allTopicNames().thenApply(all -> all.get(name).partitions().size()));

        var resource = new ConfigResource(ConfigResource.Type.TOPIC, name);
        var changes = List.of(new AlterConfigOp(new ConfigEntry("retention.ms", "7000"), AlterConfigOp.OpType.SET));
        print("alterConfigs", admin.incrementalAlterConfigs(Map.of(resource, changes)).all());
        print("describeConfigs", admin.describeConfigs(List.of(resource)).values().get(resource).thenApply(AdminTool::settings));

        print("deleteTopics", admin.deleteTopics(List.of(name)).all());
        print("listTopics", admin.listTopics().names());
        print("alterConfigs again", admin.incrementalAlterConfigs(Map.of(resource, changes)).all());
        print("describeConfigs again", admin.describeConfigs(List.of(resource)).all());
    }

    private static void offsets(Admin admin, String group, TopicPartition p) throws InterruptedException {
        print("deleteRecords", admin.deleteRecords(Map.of(p, RecordsToDelete.beforeOffset(1))).all());
        print("listOffsets", admin.listOffsets(Map.of(p, OffsetSpec.earliest())).partitionResult(p).thenApply(info -> info.offset()));

        print("alterGroupOffsets", admin.alterConsumerGroupOffsets(group, Map.of(p, new OffsetAndMetadata(2))).all());
        print("listGroupOffsets", admin.listConsumerGroupOffsets(group).all().thenApply(all -> all.get(group).get(p).offset()));
        print("listGroups", admin.listGroups().all().thenApply(all -> all.stream().map(g -> g.groupId()).toList()));
        print("describeGroups", admin.describeConsumerGroups(List.of(group)).all().thenApply(all -> all.get(group).groupState()));
        print("deleteGroupOffsets", admin.deleteConsumerGroupOffsets(group, Set.of(p)).all());
    }

    private static List<String> settings(Config config) {
        return config.entries().stream().map(e -> e.name() + "=" + e.value() + " " + e.source()).toList();
    }

    private static void print(String call, KafkaFuture<?> future) throws InterruptedException {
        try {
            Object result = future.get();
            System.out.println(call + ": " + (result == null ? "done" : result));
        } catch (ExecutionException e) {
            System.out.println(call + ": " + e.getCause().getClass().getSimpleName());
        }
    }
}
