import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Logs in with an unsigned token of OAUTHBEARER, and consumes a topic in a group until it has a record or its standard
 * input ends. It prints that record, commits it, and writes it to the topic again.
 *
 * <p>Usage: BearerTool ADDRESS USER TOPIC
 */
public final class BearerTool {
    public static void main(String[] args) throws Exception {
        String topic = args[2];
        Map<String, Object> config = Map.of(
            "bootstrap.servers", args[0],
            "group.id", topic,
            "auto.offset.reset", "earliest",
            "security.protocol", "SASL_PLAINTEXT",
            "sasl.mechanism", "OAUTHBEARER",
            "sasl.jaas.config", "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required "
                + "unsecuredLoginStringClaim_sub=\"" + args[1] + "\";");
        Thread input = Thread.ofVirtual().start(BearerTool::awaitEndOfInput);

        var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        while (input.isAlive()) {
            for (var record : consumer.poll(Duration.ofMillis(100))) {
                System.out.println("read " + record.value());
                consumer.commitSync();
                try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
                    System.out.println("wrote at " + producer.send(new ProducerRecord<>(topic, record.value())).get().offset());
                }
                System.exit(0);
            }
        }
        System.out.println("read nothing");
        System.exit(0); // closing the consumer would wait for a broker
    }

    private static void awaitEndOfInput() {
        try {
            System.in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
