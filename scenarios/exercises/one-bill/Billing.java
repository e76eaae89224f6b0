import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import java.time.Duration;
import java.util.List;
import java.util.Properties;

// Writes a bill for each order.
// It does not pass all tests yet. "vitrine exercise one-bill" prints the task.
public class Billing {
    public static void main(String[] args) throws Exception {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "warn");
        String brokers = System.getenv().getOrDefault("KAFKA_BOOTSTRAP_SERVERS", "localhost:9092");

        Properties reading = new Properties();
        reading.put("bootstrap.servers", brokers);
        reading.put("group.id", "billing");
        reading.put("auto.offset.reset", "earliest");
        reading.put("enable.auto.commit", "false");

        Properties writing = new Properties();
        writing.put("bootstrap.servers", brokers);

        try (KafkaConsumer<String, String> consumer =
                        new KafkaConsumer<>(
                                reading, new StringDeserializer(), new StringDeserializer());
                KafkaProducer<String, String> producer =
                        new KafkaProducer<>(
                                writing, new StringSerializer(), new StringSerializer())) {
            consumer.subscribe(List.of("orders"));
            while (true) {
                ConsumerRecords<String, String> orders = consumer.poll(Duration.ofSeconds(1));
                for (ConsumerRecord<String, String> order : orders) {
                    producer.send(new ProducerRecord<>("bills", order.key(), order.value()));
                    System.out.println("billed " + order.key());
                }
                producer.flush();
                consumer.commitSync();
            }
        }
    }
}
