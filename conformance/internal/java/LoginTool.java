import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Authenticates a producer for each login, and prints "CLIENT_ID accepted" or "CLIENT_ID rejected". An accepted
 * producer sends records until it has renewed its session, and one more after that.
 *
 * <p>The arguments are ADDRESS TOPIC LOGIN..., where a login is CLIENT_ID,MECHANISM,USER,PASSWORD.
 * OAUTHBEARER sends an unsigned token for the user.
 */
public final class LoginTool {
    public static void main(String[] args) throws InterruptedException {
        List<Thread> threads = List.of(args).subList(2, args.length).stream()
            .map(login -> new Thread(() -> produce(args[0], args[1], login.split(","))))
            .toList();
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
    }

    private static void produce(String address, String topic, String[] login) {
        String outcome = "accepted";
        try (var producer = new KafkaProducer<>(config(address, login), new StringSerializer(), new StringSerializer())) {
            for (boolean renewed = false; !renewed; Thread.sleep(100)) {
                renewed = hasRenewed(producer);
                producer.send(new ProducerRecord<>(topic, "a pear")).get();
            }
        } catch (ExecutionException | InterruptedException e) {
            outcome = e.getCause() instanceof SaslAuthenticationException ? "rejected" : e.toString();
        }
        System.out.println(login[0] + " " + outcome);
    }

    private static boolean hasRenewed(KafkaProducer<?, ?> producer) {
        return producer.metrics().entrySet().stream().anyMatch(metric ->
            metric.getKey().name().equals("successful-reauthentication-total") && (double) metric.getValue().metricValue() > 0);
    }

    private static Properties config(String address, String[] login) {
        String credentials = " required username=\"" + login[2] + "\" password=\"" + login[3] + "\";";
        String module = switch (login[1]) {
            case "PLAIN" -> "plain.PlainLoginModule" + credentials;
            case "OAUTHBEARER" -> "oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub=\"" + login[2] + "\";";
            default -> "scram.ScramLoginModule" + credentials;
        };

        Properties config = new Properties();
        config.put("bootstrap.servers", address);
        config.put("client.id", login[0]);
        config.put("enable.idempotence", "false"); // otherwise a rejection can surface as another exception
        config.put("security.protocol", "SASL_PLAINTEXT");
        config.put("sasl.mechanism", login[1]);
        config.put("sasl.jaas.config", "org.apache.kafka.common.security." + module);
        return config;
    }
}
