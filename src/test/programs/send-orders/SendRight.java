import org.apache.kafka.clients.producer.ProducerRecord;

/// Right: Kafka's defaults are acks=all and retries, and closing flushes.
final class SendRight {
    public static void main(String[] args) throws Exception {
        try (var producer = Clients.producer()) {
            for (String line : Clients.lines()) {
                producer.send(new ProducerRecord<>("orders", line));
            }
        }
    }
}
