import org.apache.kafka.clients.producer.ProducerRecord;

/// Right, on a slow laptop. If a test refuses its very first batch and the broker stores the second
/// one, the first is out of sequence for good.
final class SendSlowStart {
    private static final long START_MS = 9_000;

    /// Longer than linger.ms, so each record has its own batch.
    private static final long RECORD_MS = 10;

    public static void main(String[] args) throws Exception {
        Thread.sleep(START_MS);
        try (var producer = Clients.producer()) {
            for (String line : Clients.lines()) {
                producer.send(new ProducerRecord<>("orders", line));
                Thread.sleep(RECORD_MS);
            }
        }
    }
}
