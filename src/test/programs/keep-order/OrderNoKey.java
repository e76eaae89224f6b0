import org.apache.kafka.clients.producer.ProducerRecord;

/// Wrong: the records have no key.
final class OrderNoKey {
    public static void main(String[] args) throws Exception {
        try (var producer = Clients.producer()) {
            for (String line : Clients.lines()) {
                producer.send(new ProducerRecord<>("orders", line));
            }
        }
    }
}
