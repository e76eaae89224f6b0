import org.apache.kafka.clients.producer.ProducerRecord;

/// Wrong: the leader answers before its followers have the record.
final class SendAcksOne {
    public static void main(String[] args) throws Exception {
        try (var producer = Clients.producer("acks=1")) {
            for (String line : Clients.lines()) {
                producer.send(new ProducerRecord<>("orders", line));
            }
        }
    }
}
