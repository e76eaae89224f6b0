import org.apache.kafka.clients.producer.ProducerRecord;

/// Right: the name is the key, and the producer is idempotent by default.
final class OrderRight {
    public static void main(String[] args) throws Exception {
        try (var producer = Clients.producer()) {
            for (String line : Clients.lines()) {
                producer.send(new ProducerRecord<>("orders", line.split(":", 2)[0], line));
            }
        }
    }
}
