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
 * record. The keys count from 0, and the partitions take turns. It prints "ADDRESS KEY" for each record
 * that is acknowledged, and "ADDRESS KEY ERROR" for each that fails.
 *
 * <p>The arguments are TOPIC PARTITIONS RECORDS SIZE PAUSE_MS ADDRESS...
 */
public final class PacedTool {
    public static void main(String[] args) throws InterruptedException {
        String topic = args[0];
        int partitions = Integer.parseInt(args[1]);
        int records = Integer.parseInt(args[2]);
        int size = Integer.parseInt(args[3]);
        int pauseMs = Integer.parseInt(args[4]);

        Map<String, KafkaProducer<String, byte[]>> producers = new LinkedHashMap<>();
        for (String address : List.of(args).subList(5, args.length)) {
            producers.put(address, connect(address, topic));
        }

        for (int key = 0; key < records; key++) {
            var record = new ProducerRecord<>(topic, key % partitions, Integer.toString(key), new byte[size]);
            producers.forEach((address, producer) -> producer.send(record, (metadata, error) ->
                System.out.println(address + " " + record.key() + (error == null ? "" : " " + error))));
            Thread.sleep(pauseMs);
        }

        producers.values().forEach(KafkaProducer::flush);
        producers.values().forEach(KafkaProducer::close);
    }

    private static KafkaProducer<String, byte[]> connect(String address, String topic) {
        Properties config = new Properties();
        config.put("bootstrap.servers", address);
        config.put("enable.idempotence", "true");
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
