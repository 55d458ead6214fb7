import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Produces records with an idempotent producer, in batches so small that several are in flight. The keys
 * in each partition count from 0.
 *
 * <p>The arguments are ADDRESS TOPIC PARTITIONS RECORDS_PER_PARTITION.
 */
public final class SequenceTool {
    public static void main(String[] args) throws ExecutionException, InterruptedException {
        Properties config = new Properties();
        config.put("bootstrap.servers", args[0]);
        config.put("enable.idempotence", "true");
        config.put("batch.size", "1024");
        config.put("retry.backoff.ms", "1");
        int partitions = Integer.parseInt(args[2]);
        int perPartition = Integer.parseInt(args[3]);
        try (KafkaProducer<String, byte[]> producer = new KafkaProducer<>(config, new StringSerializer(), new ByteArraySerializer())) {
            List<Future<RecordMetadata>> results = new ArrayList<>();
            for (int key = 0; key < perPartition; key++) {
                for (int partition = 0; partition < partitions; partition++) {
                    results.add(producer.send(new ProducerRecord<>(args[1], partition, Integer.toString(key), new byte[100])));
                }
            }
            for (Future<RecordMetadata> result : results) {
                result.get();
            }
        }
    }
}
