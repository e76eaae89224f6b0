import org.apache.kafka.clients.producer.ProducerRecord;

/// Wrong: it ends with records in its buffer.
final class SendNoFlush {
    public static void main(String[] args) throws Exception {
        var producer = Clients.producer();
        for (String line : Clients.lines()) {
            producer.send(new ProducerRecord<>("orders", line));
        }
    }
}
