import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Tries to use the topics "open" and "denied" through a gateway, and prints each step with "ok" or its exception.
 *
 * <p>Usage: PolicyTool BROKER GATEWAY
 */
public class PolicyTool {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    public static void main(String[] args) throws Exception {
        String broker = args[0], gateway = args[1];
        try (KafkaProducer<String, String> direct = producer(broker); KafkaProducer<String, String> producer = producer(gateway)) {
            for (String topic : List.of("denied", "open")) {
                direct.send(new ProducerRecord<>(topic, "direct")).get();
                step("write " + topic, () -> producer.send(new ProducerRecord<>(topic, "value")).get());
                step("read " + topic + " classic", () -> read(gateway, topic, "classic"));
                step("read " + topic + " consumer", () -> read(gateway, topic, "consumer"));
            }
        }
        step("share", () -> share(gateway));
        delete(broker, gateway);
    }

    private static void step(String name, Callable<?> action) {
        String result = "ok";
        try {
            action.call();
        } catch (Exception e) {
            result = (e instanceof ExecutionException ? e.getCause() : e).getClass().getSimpleName();
        }
        System.out.println(name + ": " + result);
    }

    private static Map<String, Object> config(String address, Map<String, Object> more) {
        Map<String, Object> config = new HashMap<>(more);
        config.put("bootstrap.servers", address);
        return config;
    }

    private static KafkaProducer<String, String> producer(String address) {
        return new KafkaProducer<>(config(address, Map.of()), new StringSerializer(), new StringSerializer());
    }

    private static int read(String address, String topic, String protocol) {
        Map<String, Object> config = config(address, Map.of(
            "group.id", Uuid.randomUuid().toString(), "group.protocol", protocol, "auto.offset.reset", "earliest"));
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            return awaitRecords(consumer::poll);
        }
    }

    private static int share(String address) {
        Map<String, Object> config = config(address, Map.of("group.id", "share"));
        try (KafkaShareConsumer<String, String> consumer = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("open"));
            return awaitRecords(consumer::poll);
        }
    }

    /** Polls briefly, because a share consumer can keep an error until the next poll. */
    private static int awaitRecords(Function<Duration, ConsumerRecords<String, String>> poll) {
        for (long deadline = System.nanoTime() + PATIENCE.toNanos(); System.nanoTime() < deadline; ) {
            int count = poll.apply(Duration.ofMillis(200)).count();
            if (count > 0) {
                return count;
            }
        }
        throw new IllegalStateException("neither records nor an error");
    }

    private static void delete(String broker, String gateway) throws Exception {
        List<String> names = List.of("denied");
        try (Admin direct = Admin.create(config(broker, Map.of())); Admin admin = Admin.create(config(gateway, Map.of()))) {
            Uuid id = direct.describeTopics(names).allTopicNames().get().get("denied").topicId();
            step("delete by name", () -> admin.deleteTopics(names).all().get());
            step("delete by ID", () -> admin.deleteTopics(TopicCollection.ofTopicIds(List.of(id))).all().get());
        }
    }
}
