import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Uses the topics NAME-kept and NAME-lost as alice, prints "ready", and waits for the end of its standard input. By then,
 * it must have lost the second topic. It uses both again, and prints the results.
 *
 * <p>Its groups are NAME-classic and NAME-consumer, after their protocols, and NAME-rejoining. The member of the last
 * is a classic one that soon refreshes its metadata, and so must join again while it subscribes to the lost topic.
 *
 * <p>Usage: RevocationTool ADDRESS NAME RECORDS
 */
public final class RevocationTool {
    private static final Duration POLL = Duration.ofMillis(100);

    private final String address, name, kept, lost;
    private final TopicPartition keptPartition;

    private RevocationTool(String address, String name) {
        this.address = address;
        this.name = name;
        kept = name + "-kept";
        lost = name + "-lost";
        keptPartition = new TopicPartition(kept, 0);
    }

    public static void main(String[] args) throws Exception {
        new RevocationTool(args[0], args[1]).run(Integer.parseInt(args[2]));
    }

    private void run(int records) throws Exception {
        try (var producer = producer();
             var classic = consumer("classic", Map.of("group.protocol", "classic"));
             var modern = consumer("consumer", Map.of("group.protocol", "consumer"));
             var rejoining = consumer("rejoining", Map.of("group.protocol", "classic", "metadata.max.age.ms", 1000))) {
            List<KafkaConsumer<String, String>> consumers = List.of(classic, modern, rejoining);
            produce(producer, 1);
            for (var consumer : consumers) {
                for (int count = 0; count < 2; ) {
                    count += consumer.poll(POLL).count();
                }
            }
            rejoining.commitSync(Map.of(keptPartition, new OffsetAndMetadata(1))); // it resumes there after it has joined again
            System.out.println("ready");
            System.in.readAllBytes();

            consumers.forEach(this::awaitRefusal);
            while (!rejoining.assignment().equals(Set.of(keptPartition))) {
                pollKept(rejoining);
            }
            produce(producer, records).forEach((outcome, count) -> System.out.println(outcome + ": " + count));
            for (var consumer : consumers) {
                System.out.println("consumed: " + consume(consumer, records));
                System.out.println("commit: " + commit(consumer));
            }
        }
    }

    /** Sends both topics in one request, and counts the outcomes of the records. */
    private Map<String, Integer> produce(KafkaProducer<String, String> producer, int records) throws InterruptedException {
        List<Map.Entry<String, Future<?>>> sent = new ArrayList<>();
        for (int i = 0; i < records; i++) {
            sent.add(Map.entry("kept", producer.send(new ProducerRecord<>(kept, "a pear"))));
            sent.add(Map.entry("lost", producer.send(new ProducerRecord<>(lost, "a pear"))));
        }
        producer.flush();

        Map<String, Integer> outcomes = new TreeMap<>();
        for (var record : sent) {
            String outcome = "acknowledged";
            try {
                record.getValue().get();
            } catch (ExecutionException e) {
                outcome = e.getCause() instanceof TopicAuthorizationException ? "refused" : e.getCause().toString();
            }
            outcomes.merge(record.getKey() + " " + outcome, 1, Integer::sum);
        }
        return outcomes;
    }

    private void awaitRefusal(KafkaConsumer<String, String> consumer) {
        try {
            while (true) {
                consumer.poll(POLL);
            }
        } catch (TopicAuthorizationException e) {
            requireOnlyLost(e);
        }
    }

    private int consume(KafkaConsumer<String, String> consumer, int records) {
        int count = 0;
        while (count < records) {
            count += pollKept(consumer);
        }
        return count;
    }

    /** Returns the number of records from the kept topic. */
    private int pollKept(KafkaConsumer<String, String> consumer) {
        try {
            return consumer.poll(POLL).records(keptPartition).size();
        } catch (TopicAuthorizationException e) {
            requireOnlyLost(e);
            return 0;
        }
    }

    private String commit(KafkaConsumer<String, String> consumer) {
        try {
            consumer.commitSync(Map.of(
                keptPartition, new OffsetAndMetadata(consumer.position(keptPartition)),
                new TopicPartition(lost, 0), new OffsetAndMetadata(1)));
            return "acknowledged";
        } catch (TopicAuthorizationException e) {
            requireOnlyLost(e);
            return "refused";
        }
    }

    private void requireOnlyLost(TopicAuthorizationException e) {
        if (e.unauthorizedTopics().contains(kept)) {
            throw e;
        }
    }

    private KafkaProducer<String, String> producer() {
        Map<String, Object> config = config(Map.of("linger.ms", 600_000, "delivery.timeout.ms", 900_000));
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    private KafkaConsumer<String, String> consumer(String group, Map<String, Object> settings) {
        Map<String, Object> config = config(Map.of(
            "group.id", name + "-" + group,
            "auto.offset.reset", "earliest",
            "enable.auto.commit", false));
        config.putAll(settings);
        var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(kept, lost));
        return consumer;
    }

    private Map<String, Object> config(Map<String, Object> more) {
        Map<String, Object> config = new HashMap<>(more);
        config.put("bootstrap.servers", address);
        config.put("security.protocol", "SASL_PLAINTEXT");
        config.put("sasl.mechanism", "PLAIN");
        config.put("sasl.jaas.config", "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"alice\" password=\"secret\";");
        return config;
    }
}
