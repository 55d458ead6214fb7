import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;

import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Produces three records and prints those that it consumes, with the default settings of both clients.
 *
 * <p>The arguments are ADDRESS TOPIC [GROUP]. Without a group, the consumer assigns itself partition 0.
 */
public final class RoundTripTool {
    private static final List<String> VALUES = List.of("apple", "pear", "plum");

    public static void main(String[] args) throws ExecutionException, InterruptedException {
        Properties config = new Properties();
        config.put("bootstrap.servers", args[0]);
        String topic = args[1];
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            for (String value : VALUES) {
                producer.send(new ProducerRecord<>(topic, value)).get();
            }
        }
        if (args.length > 2) {
            config.put("group.id", args[2]);
        }
        System.out.println(consume(config, topic));
    }

    private static List<String> consume(Properties config, String topic) {
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            if (config.containsKey("group.id")) {
                consumer.subscribe(List.of(topic));
            } else {
                consumer.assign(List.of(new TopicPartition(topic, 0)));
            }
            while (consumer.assignment().isEmpty()) {
                consumer.poll(Duration.ofMillis(100));
            }
            consumer.seekToBeginning(consumer.assignment()); // by default, it starts at the end
            List<String> consumed = new ArrayList<>();
            while (consumed.size() < VALUES.size()) {
                consumer.poll(Duration.ofMillis(100)).forEach(r -> consumed.add(r.offset() + ":" + r.value()));
            }
            return consumed;
        }
    }
}
