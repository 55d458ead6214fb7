import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Sends the same records to several servers, with an idempotent producer for each, and pauses after each
 * record. The keys count from 0, and the partitions take turns. It prints "ADDRESS KEY OFFSET" for each
 * record that is acknowledged, and "ADDRESS KEY ERROR" for each that fails.
 *
 * <p>The arguments are TOPIC PARTITIONS RECORDS SIZE PAUSE_MS TIMEOUT_MS USER PASSWORD ADDRESS... TIMEOUT_MS is
 * that of a request. Unless USER is empty, the producers authenticate with SASL PLAIN.
 */
public final class PacedTool {
    public static void main(String[] args) throws InterruptedException {
        String topic = args[0];
        int partitions = Integer.parseInt(args[1]);
        int records = Integer.parseInt(args[2]);
        int size = Integer.parseInt(args[3]);
        int pauseMs = Integer.parseInt(args[4]);

        Map<String, KafkaProducer<String, byte[]>> producers = new LinkedHashMap<>();
        for (String address : List.of(args).subList(8, args.length)) {
            producers.put(address, connect(address, topic, args[5], args[6], args[7]));
        }

        for (int key = 0; key < records; key++) {
            var record = new ProducerRecord<>(topic, key % partitions, Integer.toString(key), new byte[size]);
            producers.forEach((address, producer) -> producer.send(record, (metadata, error) ->
                System.out.println(address + " " + record.key() + " " + (error == null ? metadata.offset() : error))));
            Thread.sleep(pauseMs);
        }

        producers.values().forEach(KafkaProducer::flush);
        producers.values().forEach(KafkaProducer::close);
    }

    private static KafkaProducer<String, byte[]> connect(String address, String topic, String timeoutMs, String user, String password) {
        Properties config = new Properties();
        config.put("bootstrap.servers", address);
        config.put("enable.idempotence", "true");
        config.put("request.timeout.ms", timeoutMs);
        if (!user.isEmpty()) {
            config.put("security.protocol", "SASL_PLAINTEXT");
            config.put("sasl.mechanism", "PLAIN");
            config.put("sasl.jaas.config", "org.apache.kafka.common.security.plain.PlainLoginModule required username=\""
                + user + "\" password=\"" + password + "\";");
        }
        // Long pauses after a failure would gather the records into few batches.
        config.put("retry.backoff.ms", "10");
        config.put("retry.backoff.max.ms", "10");
        config.put("reconnect.backoff.ms", "10");
        config.put("reconnect.backoff.max.ms", "10");

        var producer = new KafkaProducer<>(config, new StringSerializer(), new ByteArraySerializer());
        producer.partitionsFor(topic);
        return producer;
    }
}
