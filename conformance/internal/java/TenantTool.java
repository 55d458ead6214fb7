import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes transactions to both partitions of the topic orders, and aborts every third, until its standard input is
 * closed. The groups "classic" and "consumer" read them with the protocols of those names. Each line of the output has
 * a kind and a value: "acknowledged", "classic" or "consumer" with a record, and at the end "topic", "group" or
 * "transaction" with each name that the user can list.
 *
 * <p>Usage: TenantTool ADDRESS USER PASSWORD
 */
public class TenantTool {
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 2;
    private static final int PATIENCE_MS = 180_000;

    private static final Map<String, Object> common = new HashMap<>();

    public static void main(String[] args) throws Exception {
        Thread.setDefaultUncaughtExceptionHandler((thread, e) -> {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        String login = "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"%s\" password=\"%s\";";
        common.putAll(Map.of(
            "bootstrap.servers", args[0],
            "security.protocol", "SASL_PLAINTEXT",
            "sasl.mechanism", "PLAIN",
            "sasl.jaas.config", login.formatted(args[1], args[2]),
            "default.api.timeout.ms", PATIENCE_MS));

        CompletableFuture<Set<String>> written = new CompletableFuture<>();
        List<Thread> readers = List.of(new Thread(() -> consume("classic", written)), new Thread(() -> consume("consumer", written)));
        readers.forEach(Thread::start);
        written.complete(produce(args[1]));
        for (Thread reader : readers) {
            reader.join();
        }
        listNames();
    }

    private static Map<String, Object> config(Map<String, Object> more) {
        Map<String, Object> config = new HashMap<>(common);
        config.putAll(more);
        return config;
    }

    private static KafkaConsumer<String, String> consumer(String group, String protocol) {
        Map<String, Object> config = config(Map.of(
            "group.id", group, "group.protocol", protocol, "isolation.level", "read_committed", "auto.offset.reset", "earliest"));
        return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    }

    /** Returns the committed values. As before Kafka 4.0, the producer never returns to the bootstrap address. */
    private static Set<String> produce(String user) throws Exception {
        FutureTask<byte[]> input = new FutureTask<>(System.in::readAllBytes);
        new Thread(input).start();
        ConsumerGroupMetadata marks;
        try (KafkaConsumer<String, String> consumer = consumer("marks", "classic")) {
            marks = consumer.groupMetadata();
        }

        Set<String> committed = new HashSet<>();
        Map<String, Object> config = config(Map.of(
            "transactional.id", "writer",
            "metadata.recovery.strategy", "none",
            "transaction.timeout.ms", PATIENCE_MS,
            "max.block.ms", PATIENCE_MS));
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            for (int round = 0; !input.isDone(); round++) {
                producer.beginTransaction();
                List<String> values = List.of(user + "-" + round + "-0", user + "-" + round + "-1");
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    producer.send(new ProducerRecord<>(TOPIC, partition, null, values.get(partition)));
                }
                producer.flush();
                if (round % 3 == 2) {
                    producer.abortTransaction();
                    continue;
                }

                producer.sendOffsetsToTransaction(Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(round)), marks);
                producer.commitTransaction();
                committed.addAll(values);
                values.forEach(value -> System.out.println("acknowledged " + value));
            }
        }
        return committed;
    }

    private static void consume(String protocol, CompletableFuture<Set<String>> written) {
        Set<String> read = new HashSet<>();
        try (KafkaConsumer<String, String> consumer = consumer(protocol, protocol)) {
            consumer.subscribe(List.of(TOPIC));
            while (!written.isDone() || !read.containsAll(written.join())) {
                for (var record : consumer.poll(Duration.ofMillis(200))) {
                    read.add(record.value());
                    System.out.println(protocol + " " + record.value());
                }
            }
            consumer.commitSync();
        }
    }

    private static void listNames() throws Exception {
        try (Admin admin = Admin.create(common)) {
            admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get().forEach(name -> System.out.println("topic " + name));
            admin.listGroups().all().get().forEach(group -> System.out.println("group " + group.groupId()));
            admin.listTransactions().all().get().forEach(listed -> System.out.println("transaction " + listed.transactionalId()));
        }
    }
}
