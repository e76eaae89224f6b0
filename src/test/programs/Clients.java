import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.Scanner;

/// Kafka's clients with their defaults, as a student would make them.
final class Clients {
    static final Duration POLL = Duration.ofSeconds(1);

    private Clients() {}

    /// @param settings each as `name=value`
    static KafkaProducer<String, String> producer(String... settings) {
        return new KafkaProducer<>(
                properties(settings), new StringSerializer(), new StringSerializer());
    }

    /// It reads `orders`, and commits only when it is told to.
    static KafkaConsumer<String, String> consumer(String group) {
        KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(
                        properties("group.id=" + group, "enable.auto.commit=false"),
                        new StringDeserializer(),
                        new StringDeserializer());
        consumer.subscribe(List.of("orders"));
        return consumer;
    }

    static Iterable<String> lines() {
        return () -> new Scanner(System.in, StandardCharsets.UTF_8).useDelimiter("\n");
    }

    private static Properties properties(String... settings) {
        Properties all = new Properties();
        all.put("bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"));
        for (String setting : settings) {
            String[] parts = setting.split("=", 2);
            all.put(parts[0], parts[1]);
        }
        return all;
    }
}
