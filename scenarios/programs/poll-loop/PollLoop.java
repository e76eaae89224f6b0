import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.StringDeserializer;

import java.time.Duration;
import java.util.List;
import java.util.Properties;

// Takes few records from each poll, so that it polls again in time.
// Ctrl+C stops it.
public class PollLoop {
    static final String BROKERS = "localhost:9092";

    public static void main(String[] args) {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "warn");
        var props = new Properties();
        props.put("bootstrap.servers", BROKERS);
        props.put("key.deserializer", StringDeserializer.class);
        props.put("value.deserializer", StringDeserializer.class);
        props.put("group.id", "my-bakery");
        props.put("auto.offset.reset", "earliest");
        // show
        props.put("enable.auto.commit", false);
        props.put("max.poll.records", 1); // stage: baker
        // hide
        var consumer = new KafkaConsumer<String, String>(props);
        consumer.subscribe(List.of("cakes"));
        stopOnCtrlC(consumer::wakeup);
        try (consumer) {
            // show
            while (true) {
                var records = consumer.poll(Duration.ofSeconds(1)); // stage: baker
                for (var record : records) {
                    bake(record.value()); // stage: cakes-0
                }
                try {
                    consumer.commitSync(); // stage: committed: bakery
                } catch (CommitFailedException e) {
                    // Too late. The group reads these records again.
                    System.out.println("Not committed.");
                }
            }
            // hide
        } catch (WakeupException e) {
            System.out.println("Stopped.");
        }
    }

    static void bake(String order) {
        System.out.println("baked " + order);
    }

    // Ctrl+C interrupts poll(), so that the consumer can close.
    static void stopOnCtrlC(Runnable wakeup) {
        Thread main = Thread.currentThread();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            wakeup.run();
            try {
                main.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }));
    }
}
