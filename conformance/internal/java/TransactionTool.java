import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes a value to partition 0 of a topic in a transaction, and prints the committed values.
 *
 * <p>Usage: TransactionTool ADDRESS TOPIC VALUE
 */
public class TransactionTool {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    public static void main(String[] args) throws Exception {
        TopicPartition partition = new TopicPartition(args[1], 0);
        commit(args[0], partition, args[2]);
        printCommitted(args[0], partition);
    }

    private static void commit(String address, TopicPartition partition, String value) throws Exception {
        Map<String, Object> config = Map.of(
            "bootstrap.servers", address, "transactional.id", partition.topic(), "max.block.ms", PATIENCE.toMillis());
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), null, value)).get();
            producer.commitTransaction();
        }
    }

    private static void printCommitted(String address, TopicPartition partition) {
        Map<String, Object> config = Map.of(
            "bootstrap.servers", address, "isolation.level", "read_committed", "auto.offset.reset", "earliest");
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            ConsumerRecords<String, String> records = consumer.poll(PATIENCE);
            records.forEach(record -> System.out.println(record.value()));
        }
    }
}
