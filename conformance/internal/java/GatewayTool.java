import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes to both partitions of TOPIC with Acks 0, in an aborted transaction and in a committed one. Prints
 * on one line what a group then reads. Afterward, writes to BUSY_TOPIC until its standard input is closed.
 *
 * <p>Usage: GatewayTool ADDRESS TOPIC BUSY_TOPIC
 */
public class GatewayTool {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final int PARTITIONS = 2;
    private static final int COMMITTED_RECORDS = 4;

    private static String address;

    public static void main(String[] args) throws Exception {
        address = args[0];
        produce(args[1]);
        System.out.println(String.join(" ", consume(args[1])));
        produceUntilEndOfInput(args[2]);
    }

    private static Map<String, Object> config(Map<String, Object> more) {
        Map<String, Object> config = new HashMap<>(more);
        config.putAll(Map.of(
            "bootstrap.servers", address, "client.id", "java", "reconnect.backoff.ms", 10, "reconnect.backoff.max.ms", 50));
        return config;
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> more) {
        return new KafkaProducer<>(config(more), new StringSerializer(), new StringSerializer());
    }

    private static void write(KafkaProducer<String, String> producer, String topic, String name) throws Exception {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            producer.send(new ProducerRecord<>(topic, partition, null, name + "-" + partition)).get();
        }
    }

    private static void produce(String topic) throws Exception {
        try (KafkaProducer<String, String> producer = producer(Map.of("acks", "0"))) {
            write(producer, topic, "acks0");
        }

        try (KafkaProducer<String, String> producer = producer(Map.of("transactional.id", topic))) {
            producer.initTransactions();
            producer.beginTransaction();
            write(producer, topic, "aborted");
            producer.abortTransaction();
            producer.beginTransaction();
            write(producer, topic, "committed");
            producer.commitTransaction();
        }
    }

    private static List<String> consume(String topic) {
        Map<String, Object> config = config(Map.of(
            "group.id", topic, "isolation.level", "read_committed", "auto.offset.reset", "earliest"));
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            while (values.size() < COMMITTED_RECORDS && System.nanoTime() < deadline) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
            }
            consumer.commitSync();
        }
        values.sort(null);
        return values;
    }

    private static void produceUntilEndOfInput(String topic) throws Exception {
        FutureTask<byte[]> input = new FutureTask<>(System.in::readAllBytes);
        CompletableFuture.runAsync(input);
        try (KafkaProducer<String, String> producer = producer(Map.of("linger.ms", 0))) {
            for (int i = 0; !input.isDone(); i++) {
                producer.send(new ProducerRecord<>(topic, "java-" + i));
                Thread.sleep(5);
            }
        }
    }
}
