import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Runs a producer and a group consumer with default settings. The arguments are ADDRESS GROUP TOPIC...
 *
 * <p>It produces a record for each input line, "TOPIC KEY VALUE", and prints each value that it consumes.
 * An empty key is null. The program stops at the end of the input.
 */
public final class TrafficTool {
    public static void main(String[] args) {
        CompletableFuture<Void> producing = CompletableFuture.runAsync(() -> produce(args[0]));

        Map<String, Object> config = Map.of("bootstrap.servers", args[0], "group.id", args[1]);
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(args).subList(2, args.length));
            while (!producing.isDone()) {
                consumer.poll(Duration.ofMillis(100)).forEach(r -> System.out.println(r.value()));
            }
        }
        producing.join();
    }

    private static void produce(String address) {
        Map<String, Object> config = Map.of("bootstrap.servers", address);
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            in.lines().forEach(line -> {
                String[] fields = line.split(" ");
                String key = fields[1].isEmpty() ? null : fields[1];
                producer.send(new ProducerRecord<>(fields[0], key, fields[2]));
            });
        }
    }
}
