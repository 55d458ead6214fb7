import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
 * it must have lost the second topic. It uses both again, and prints the results. Its groups are NAME-PROTOCOL.
 *
 * <p>Usage: RevocationTool ADDRESS NAME RECORDS
 */
public final class RevocationTool {
    private static final Duration POLL = Duration.ofMillis(100);

    private final String address, name, kept, lost;

    private RevocationTool(String address, String name) {
        this.address = address;
        this.name = name;
        kept = name + "-kept";
        lost = name + "-lost";
    }

    public static void main(String[] args) throws Exception {
        new RevocationTool(args[0], args[1]).run(Integer.parseInt(args[2]));
    }

    private void run(int records) throws Exception {
        try (var producer = producer(); var classic = consumer("classic"); var modern = consumer("consumer")) {
            List<KafkaConsumer<String, String>> consumers = List.of(classic, modern);
            produce(producer, 1);
            for (var consumer : consumers) {
                for (int count = 0; count < 2; ) {
                    count += consumer.poll(POLL).count();
                }
            }
            System.out.println("ready");
            System.in.readAllBytes();

            consumers.forEach(this::awaitRefusal);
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
            try {
                count += consumer.poll(POLL).records(new TopicPartition(kept, 0)).size();
            } catch (TopicAuthorizationException e) {
                requireOnlyLost(e);
            }
        }
        return count;
    }

    private String commit(KafkaConsumer<String, String> consumer) {
        TopicPartition keptPartition = new TopicPartition(kept, 0);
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

    private KafkaConsumer<String, String> consumer(String protocol) {
        Map<String, Object> config = config(Map.of(
            "group.id", name + "-" + protocol,
            "group.protocol", protocol,
            "auto.offset.reset", "earliest",
            "enable.auto.commit", false));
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
