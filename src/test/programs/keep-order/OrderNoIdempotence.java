import org.apache.kafka.clients.producer.ProducerRecord;

/// Wrong: it retries with several requests in flight, and without idempotence.
final class OrderNoIdempotence {
    public static void main(String[] args) throws Exception {
        try (var producer = Clients.producer("enable.idempotence=false")) {
            for (String line : Clients.lines()) {
                producer.send(new ProducerRecord<>("orders", line.split(":", 2)[0], line));
            }
        }
    }
}
