import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Runs commands with Kafka's own clients, so that tests can compare the results with those of kapi.
 *
 * <p>The argument is a client properties file. Each input line is a command, optionally preceded by overrides such
 * as client.id=x. For each, the tool prints one line with the result or the exception's class name.
 */
public final class ClientTool {
    public static void main(String[] args) throws IOException {
        Properties config = new Properties();
        try (FileInputStream in = new FileInputStream(args[0])) {
            config.load(in);
        }
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in));
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            Properties changed = new Properties();
            changed.putAll(config);
            List<String> words = Arrays.asList(line.split(" "));
            for (; words.get(0).contains("="); words = words.subList(1, words.size())) {
                String[] setting = words.get(0).split("=", 2);
                changed.put(setting[0], setting[1]);
            }
            System.out.println(run(changed, words.get(0), words.subList(1, words.size())));
        }
    }

    private static String run(Properties config, String command, List<String> names) {
        if (command.equals("throttle")) {
            return throttled();
        }
        if (command.equals("fail")) {
            return failure(ApiKeys.forId(Integer.parseInt(names.get(0))), Short.parseShort(names.get(1)), names.size() > 2 ? names.get(2) : "");
        }
        if (command.equals("read")) {
            return read(config, names.get(0), Integer.parseInt(names.get(1)));
        }
        if (command.equals("join")) {
            return join(config, names.get(0));
        }
        if (command.equals("transaction")) {
            return transaction(config, names.get(0));
        }
        try (Admin admin = Admin.create(config)) {
            switch (command) {
                case "topics":
                    return new TreeSet<>(admin.listTopics().names().get()).toString();
                case "groups":
                    return admin.listGroups().all().get().stream().map(g -> g.groupId()).sorted().toList().toString();
                case "describe":
                    return results(admin.describeConsumerGroups(names).describedGroups(), g -> g.groupState().toString());
                case "create":
                    Collection<NewTopic> topics = names.stream().map(n -> new NewTopic(n, 10, (short) 1)).toList();
                    return results(admin.createTopics(topics).values(), none -> "created");
                case "delete":
                    return results(admin.deleteTopics(names).topicNameValues(), none -> "deleted");
                case "node":
                    List<ConfigResource> brokers = names.stream().map(n -> new ConfigResource(ConfigResource.Type.BROKER, n)).toList();
                    return admin.describeConfigs(brokers).all().get().entrySet().stream()
                        .map(e -> e.getKey().name() + "=" + e.getValue().get("node.id").value()).sorted().toList().toString();
                case "logdirs":
                    return new TreeMap<>(admin.describeLogDirs(names.stream().map(Integer::valueOf).toList()).allDescriptions().get())
                        .entrySet().stream().map(e -> e.getKey() + "=" + e.getValue().keySet()).toList().toString();
                case "partitions":
                    return results(admin.describeTopics(names).topicNameValues(), t -> Integer.toString(t.partitions().size()));
                case "offsets":
                    return results(byPartition(names, p -> admin.listOffsets(Map.of(p, OffsetSpec.latest())).partitionResult(p)),
                        r -> Long.toString(r.offset()));
                case "producers":
                    return results(byPartition(names, p -> admin.describeProducers(List.of(p)).partitionResult(p)),
                        r -> r.activeProducers().stream().map(p -> p.producerId()).toList().toString());
                case "truncate":
                    RecordsToDelete before = RecordsToDelete.beforeOffset(Long.parseLong(names.get(0)));
                    return results(byPartition(names.subList(1, names.size()), p -> admin.deleteRecords(Map.of(p, before)).lowWatermarks().get(p)),
                        r -> Long.toString(r.lowWatermark()));
                default:
                    return "unknown command " + command;
            }
        } catch (ExecutionException e) {
            return e.getCause().getClass().getSimpleName();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the UNSUPPORTED_VERSION error response to a request. Both are hex-encoded. */
    private static String failure(ApiKeys key, short version, String request) {
        ByteBuffer body = ByteBuffer.wrap(HexFormat.of().parseHex(request));
        try {
            AbstractResponse response = AbstractRequest.parseRequest(key, version, new ByteBufferAccessor(body)).request
                .getErrorResponse(new UnsupportedVersionException(""));
            ByteBuffer bytes = MessageUtil.toByteBufferAccessor(response.data(), version).buffer();
            byte[] content = new byte[bytes.remaining()];
            bytes.get(content);
            return HexFormat.of().formatHex(content);
        } catch (RuntimeException e) {
            return e.getClass().getSimpleName();
        }
    }

    /** Returns the first version of each API in which clients must wait after a throttled response. */
    private static String throttled() {
        Map<Short, String> all = new TreeMap<>();
        for (ApiKeys key : ApiKeys.values()) {
            for (short version = key.oldestVersion(); version <= key.latestVersion(true) && !all.containsKey(key.id); version++) {
                try {
                    Message empty = key.messageType.newResponse();
                    AbstractResponse response = AbstractResponse.parseResponse(key, MessageUtil.toByteBufferAccessor(empty, version), version);
                    if (response.shouldClientThrottle(version)) {
                        all.put(key.id, key.id + "=" + version);
                    }
                } catch (RuntimeException e) {
                    break; // no such version, or an empty response is invalid
                }
            }
        }
        return String.join(" ", all.values());
    }

    /** Starts a call for each of the first three partitions of the topics. */
    private static <T> Map<String, KafkaFuture<T>> byPartition(List<String> topics, Function<TopicPartition, KafkaFuture<T>> call) {
        Map<String, KafkaFuture<T>> futures = new TreeMap<>();
        for (String topic : topics) {
            for (int index = 0; index < 3; index++) {
                TopicPartition partition = new TopicPartition(topic, index);
                futures.put(partition.toString(), call.apply(partition));
            }
        }
        return futures;
    }

    private interface Text<T> {
        String of(T value);
    }

    /** Returns the result for each name as text. */
    private static <T> String results(Map<String, KafkaFuture<T>> futures, Text<T> text) throws InterruptedException {
        Map<String, String> all = new TreeMap<>();
        for (Map.Entry<String, KafkaFuture<T>> e : futures.entrySet()) {
            try {
                all.put(e.getKey(), text.of(e.getValue().get()));
            } catch (ExecutionException failed) {
                all.put(e.getKey(), failed.getCause().getClass().getSimpleName());
            }
        }
        return all.entrySet().stream().map(e -> e.getKey() + "=" + e.getValue()).collect(Collectors.joining(" "));
    }

    /** Consumes partition 0 until count records arrive or 30 seconds pass, and returns the number received. */
    private static String read(Properties config, String topic, int count) {
        int found = 0;
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            List<TopicPartition> partitions = List.of(new TopicPartition(topic, 0));
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            for (long end = System.nanoTime() + Duration.ofSeconds(30).toNanos(); found < count && System.nanoTime() < end;) {
                found += consumer.poll(Duration.ofMillis(500)).count();
            }
        }
        return Integer.toString(found);
    }

    /** Joins the configured group and returns this member's assignment, waiting up to 30 seconds for it. */
    private static String join(Properties config, String topic) {
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(topic));
            for (long end = System.nanoTime() + Duration.ofSeconds(30).toNanos(); consumer.assignment().isEmpty() && System.nanoTime() < end;) {
                consumer.poll(Duration.ofMillis(100));
            }
            return consumer.assignment().toString();
        }
    }

    /** Writes a record in a transaction. */
    private static String transaction(Properties config, String topic) {
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic, new byte[] {1}));
            producer.commitTransaction();
            return "committed";
        } catch (KafkaException e) {
            return e.getClass().getSimpleName();
        }
    }
}
